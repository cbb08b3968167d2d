using Praetor.Server.Sessions;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

public sealed class SessionTimersTests
{
    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(10);

    private readonly SessionTimers _timers = new();

    [Fact]
    public void Session_is_due_after_twice_its_time_to_live_and_not_before()
    {
        _timers.Reset("a", Ttl, now: TimeSpan.Zero);

        Assert.Empty(ExpiredAt(seconds: 19.9));
        Assert.Equal(["a"], ExpiredAt(seconds: 20));
    }

    [Fact]
    public void Renewal_starts_the_time_again()
    {
        _timers.Reset("a", Ttl, now: TimeSpan.Zero);
        _timers.Reset("a", Ttl, now: TimeSpan.FromSeconds(15));

        Assert.Empty(ExpiredAt(seconds: 34.9));
        Assert.Equal(["a"], ExpiredAt(seconds: 35));
    }

    [Fact]
    public void Failed_destruction_of_a_session_is_retried_with_a_growing_delay()
    {
        _timers.Reset("a", Ttl, now: TimeSpan.Zero);

        var attempts = new List<double>();
        while (attempts.Count < 9)
        {
            var due = _timers.NextDue!.Value; // There is always another attempt.
            attempts.AddRange(ExpiredAt(due.TotalSeconds).Select(_ => due.TotalSeconds));
        }

        Assert.Equal([20, 30, 50, 90, 170, 330, 650, 970, 1290], attempts);
    }

    [Fact]
    public void Timers_match_the_sessions_that_exist()
    {
        _timers.Reset("gone", Ttl, now: TimeSpan.Zero);
        _timers.Reset("known", Ttl, now: TimeSpan.Zero);

        _timers.Match([("known", Ttl), ("new", Ttl)], now: TimeSpan.FromSeconds(5));

        Assert.Equal(2, _timers.Count);
        Assert.Equal(["known"], ExpiredAt(seconds: 20));
        Assert.Equal(["new"], ExpiredAt(seconds: 25));
    }

    [Fact]
    public void Many_renewals_keep_one_timer()
    {
        for (var second = 0; second < 10_000; second++)
        {
            _timers.Reset("a", Ttl, TimeSpan.FromSeconds(second));
        }

        Assert.Equal(1, _timers.Count);
        Assert.Empty(ExpiredAt(seconds: 10_018));
        Assert.Equal(["a"], ExpiredAt(seconds: 10_019));
    }

    [Fact]
    public void Sessions_above_the_batch_limit_stay_due()
    {
        _timers.Reset("late", Ttl, now: TimeSpan.FromSeconds(1));
        _timers.Reset("early", Ttl, now: TimeSpan.Zero);

        Assert.Equal(["early"], _timers.TakeExpired(TimeSpan.FromSeconds(25), countMax: 1));
        Assert.Equal(TimeSpan.FromSeconds(21), _timers.NextDue);
        Assert.Equal(["late"], ExpiredAt(seconds: 25));
    }

    private List<string> ExpiredAt(double seconds) => _timers.TakeExpired(TimeSpan.FromSeconds(seconds), int.MaxValue);
}
