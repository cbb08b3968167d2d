using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Model.Tests.Checks;

public sealed class CheckScheduleTests
{
    private static readonly CheckType EveryTenSeconds = new() { Tcp = "h:1", Interval = GoDuration.FromSeconds(10) };
    private static readonly CheckType TenSecondsGood = new() { Ttl = GoDuration.FromSeconds(10) };
    private readonly CheckSchedule _schedule = new(new Random(7));

    [Fact]
    public void The_first_run_comes_at_random_within_the_interval()
    {
        for (var i = 0; i < 100; i++)
        {
            _schedule.Add("c" + i, 1, EveryTenSeconds, At(100));
        }

        Assert.Null(_schedule.TakeProbe(At(100)));
        var early = 0;
        while (_schedule.TakeProbe(At(105)) is not null)
        {
            early++;
        }

        Assert.InRange(early, 25, 75);
        Assert.True(_schedule.NextProbe <= At(110));
    }

    /// <summary>Bug: after a restart of the agent, a check was critical for up to its whole interval.</summary>
    [Theory]
    [InlineData(100, 1800, 5)]
    [InlineData(100, 2, 2)]
    [InlineData(2000, 1800, 20)]
    public void Probes_that_run_soon_are_spread_over_a_few_seconds(int count, int interval, int spread)
    {
        _schedule.Add("ttl", 1, TenSecondsGood, At(0));
        for (var i = 0; i < count; i++)
        {
            _schedule.Add("c" + i, 1, EveryTenSeconds with { Interval = GoDuration.FromSeconds(interval) }, At(0));
        }

        _schedule.RunSoon(At(0));

        var early = 0;
        while (_schedule.TakeProbe(At(spread) / 2) is not null)
        {
            early++;
        }

        while (_schedule.TakeProbe(At(spread)) is not null) { }

        Assert.InRange(early, count / 4, 3 * count / 4);
        Assert.Null(_schedule.NextProbe);
        Assert.Equal(At(10), _schedule.NextExpiry);
    }

    [Fact]
    public void Next_run_keeps_the_phase_of_the_interval_and_is_at_least_half_an_interval_away()
    {
        _schedule.Add("c", 1, EveryTenSeconds, At(0));
        var first = _schedule.NextProbe!.Value;
        Assert.NotNull(_schedule.TakeProbe(first));
        Assert.Null(_schedule.NextProbe);

        _schedule.Complete("c", 1, HealthStatus.Passing, first + At(3));
        Assert.Equal(first + At(10), _schedule.NextProbe);

        Assert.NotNull(_schedule.TakeProbe(first + At(10)));
        _schedule.Complete("c", 1, HealthStatus.Passing, first + At(16));
        Assert.Equal(first + At(30), _schedule.NextProbe);
    }

    /// <summary>Counted from the end of each run, all of them ran in the same second from then on.</summary>
    [Fact]
    public void Checks_stay_spread_over_the_interval_after_the_host_was_busy()
    {
        for (var i = 0; i < 1_000; i++)
        {
            _schedule.Add("c" + i, 1, EveryTenSeconds, At(0));
        }

        while (_schedule.TakeProbe(At(25)) is { } late)
        {
            _schedule.Complete(late.Id, 1, HealthStatus.Passing, At(25));
        }

        for (var second = 31; second <= 40; second++)
        {
            var runs = 0;
            while (_schedule.TakeProbe(At(second)) is not null)
            {
                runs++;
            }

            Assert.InRange(runs, 50, 200);
        }
    }

    [Fact]
    public void No_check_runs_more_often_than_each_second()
    {
        _schedule.Add("c", 1, EveryTenSeconds with { Interval = GoDuration.FromMilliseconds(1) }, At(0));
        var first = _schedule.NextProbe!.Value;
        Assert.NotNull(_schedule.TakeProbe(first));
        _schedule.Complete("c", 1, HealthStatus.Passing, first);
        Assert.Equal(first + At(1), _schedule.NextProbe);
    }

    [Fact]
    public void Result_of_an_earlier_registration_of_a_check_is_ignored()
    {
        _schedule.Add("c", 1, EveryTenSeconds, At(0));
        _schedule.TakeProbe(At(10));
        _schedule.Add("c", 2, EveryTenSeconds, At(10));

        Assert.Null(_schedule.Complete("c", 1, HealthStatus.Critical, At(11)));
        Assert.Equal(HealthStatus.Passing, _schedule.Complete("c", 2, HealthStatus.Passing, At(12)));
    }

    [Fact]
    public void Removed_check_is_never_due()
    {
        _schedule.Add("c", 1, EveryTenSeconds, At(0));
        _schedule.Remove("c");
        Assert.Null(_schedule.NextProbe);
        Assert.Null(_schedule.TakeProbe(At(1_000)));
    }

    [Fact]
    public void TTL_check_expires_once_and_quotes_its_last_output()
    {
        _schedule.Add("t", 1, TenSecondsGood, At(0));
        _schedule.TryRenew("t", "all fine", At(8));
        Assert.Null(_schedule.TakeExpired(At(17)));

        var due = _schedule.TakeExpired(At(18))!;
        Assert.Null(due.Probe);
        Assert.Equal("TTL expired (last output before timeout follows): all fine", due.Expiry);
        Assert.Null(_schedule.TakeExpired(At(1_000)));

        _schedule.TryRenew("t", "", At(1_000));
        Assert.Equal("TTL expired", _schedule.TakeExpired(At(1_010))!.Expiry);
    }

    [Fact]
    public void Renewing_many_times_leaves_one_deadline()
    {
        _schedule.Add("t", 1, TenSecondsGood, At(0));
        for (var i = 0; i < 100; i++)
        {
            _schedule.TryRenew("t", "", At(i));
        }

        // Bug: each report left 74 bytes behind until its TTL had passed.
        Assert.Equal(1, _schedule.DeadlineCount);
        Assert.Equal(At(109), _schedule.NextExpiry);
        Assert.NotNull(_schedule.TakeExpired(At(109)));
        Assert.Null(_schedule.TakeExpired(At(200)));
    }

    [Fact]
    public void Probes_that_wait_are_taken_in_the_order_in_which_they_came_due()
    {
        for (var i = 0; i < 50; i++)
        {
            _schedule.Add("c" + i, 1, EveryTenSeconds, At(0));
            Assert.NotNull(_schedule.TakeProbe(At(10)));
        }

        for (var i = 49; i >= 0; i--)
        {
            _schedule.Complete("c" + i, 1, HealthStatus.Passing, At(100 - (i / 2)));
        }

        var before = TimeSpan.Zero;
        for (var i = 0; i < 50; i++)
        {
            var due = _schedule.NextProbe!.Value;
            Assert.True(due >= before);
            Assert.NotNull(_schedule.TakeProbe(At(1_000)));
            before = due;
        }
    }

    [Fact]
    public void TTL_check_expires_even_if_an_earlier_probe_is_still_waiting()
    {
        _schedule.Add("c", 1, EveryTenSeconds, At(0));
        _schedule.Add("t", 1, TenSecondsGood, At(5));
        Assert.Equal("t", _schedule.TakeExpired(At(15))?.Id);
        Assert.Equal("c", _schedule.TakeProbe(At(15))?.Id);
    }

    private static TimeSpan At(double seconds) => TimeSpan.FromSeconds(seconds);
}
