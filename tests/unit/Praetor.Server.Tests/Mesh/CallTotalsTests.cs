using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Server.Mesh;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Mesh;

public sealed class CallTotalsTests
{
    private readonly ManualClock _clock = new();
    private readonly CallTotals _totals;

    public CallTotalsTests()
    {
        _clock.Advance(TimeSpan.FromDays(1));
        _totals = new CallTotals(memoryBytes: 1L << 30, _clock);
        _clock.Advance(TimeSpan.FromSeconds(10));
    }

    [Theory]
    [InlineData(5, 1003)]
    [InlineData(15, 3)]
    [InlineData(3600, 3)]
    public void New_leader_counts_no_call_from_before_its_term(int ageSeconds, double expected)
    {
        var count = CreateCount(TimeSpan.FromSeconds(ageSeconds)) with { Total = 1000 };

        Report(count);
        Report(count with { Total = 1003 });
        Report(count with { Total = 1003 });

        Assert.Equal(expected, ReadPassed());
    }

    [Fact]
    public void Totals_continue_when_a_new_process_takes_over_a_proxy()
    {
        var old = CreateCount(TimeSpan.FromSeconds(1)) with { Total = 100 };
        var next = CreateCount(TimeSpan.Zero) with { Total = 2 };

        Report(old);
        Report(old with { Total = 101 }, next);
        Report(next with { Total = 5 });
        Report();

        Assert.Equal(106, ReadPassed());
    }

    [Fact]
    public void Proxy_that_reconnects_does_not_count_its_calls_again()
    {
        var count = CreateCount(TimeSpan.Zero) with { Total = 100 };
        Report(count);
        Report();
        _clock.Advance(TimeSpan.FromMinutes(1));

        Report(count);

        Assert.Equal(100, ReadPassed());
    }

    [Fact]
    public void Counter_that_a_report_repeats_is_counted_once()
    {
        var count = CreateCount(TimeSpan.Zero);

        Report(count with { Total = 1 }, count with { Total = 5 });

        Assert.Equal(5, ReadPassed());
    }

    [Fact]
    public void Histogram_grows_by_the_difference_between_reports()
    {
        var count = CreateCount(TimeSpan.FromHours(1));

        Report(count with { Total = 9, Buckets = [9, .. new long[10]], TotalMicroseconds = 9_000 });
        Report(count with { Total = 12, Buckets = [10, 2, .. new long[9]], TotalMicroseconds = 59_000 });

        var total = Assert.Single(List(""));
        Assert.Equal([1, 2, .. new double[9]], total.Buckets);
        Assert.Equal(0.05, total.Seconds);
    }

    [Fact]
    public void Service_that_invents_names_cannot_displace_others_and_its_rows_expire()
    {
        var count = CreateCount(TimeSpan.Zero);
        Report([.. Enumerable.Range(0, 5000).Select(it => count with { Service = $"s{it}" })]);
        Report(count with { IsInbound = true, LinkedService = "db" });

        Assert.Equal(2 * ProxyTraffic.CountsMax + 1, List("").Count);

        _clock.Advance(TimeSpan.FromMinutes(11));
        Report(count);

        Assert.Equal("api", Assert.Single(List("")).Destination);
    }

    [Fact]
    public void Size_limit_of_the_reply_keeps_the_pair_with_failing_calls()
    {
        var count = CreateCount(TimeSpan.Zero) with { IsInbound = true };
        Report([.. Enumerable.Range(0, 4000).Select(it => count with { LinkedService = $"s{it}" })]);
        Report(count with { LinkedService = "db", Outcome = CallOutcomes.Failed, Failure = CallOutcomes.Timeout });

        var reply = _totals.List(TrafficSumsTests.CreatePermissions(""));

        Assert.Equal(("db", 1), (reply.Totals?[0].Destination, reply.Omitted));
        Assert.Equal(1, reply.Totals?[0].Outcomes?[CallOutcomes.All.IndexOf(CallOutcomes.Timeout)]);
    }

    [Theory]
    [InlineData("""service "web" { policy = "deny" }""")]
    [InlineData("""service "api" { policy = "deny", intentions = "read" }""")]
    [InlineData("""service "api" { policy = "read", intentions = "deny" }""")]
    public void Reading_totals_needs_read_permission_on_both_services_and_on_the_intentions(string policy)
    {
        Report(CreateCount(TimeSpan.Zero));

        Assert.Single(List(""));
        Assert.Empty(List(policy));
    }

    private CallCount CreateCount(TimeSpan age) =>
        new()
        {
            Service = "api",
            Outcome = CallOutcomes.Passed,
            SinceMilliseconds = (_clock.GetUtcNow() - age).ToUnixTimeMilliseconds(),
            Total = 1,
        };

    private void Report(params CallCount[] counts)
    {
        var proxy = new ProxyStatus
        {
            Service = "web",
            Traffic = counts,
            ReportedAt = GoTime.From(_clock.GetUtcNow()),
        };
        Assert.True(_totals.TryAdd("agent", [proxy]));
    }

    private IReadOnlyList<CallTotal> List(string policy) =>
        _totals.List(TrafficSumsTests.CreatePermissions(policy)).Totals ?? [];

    private double? ReadPassed() => Assert.Single(List("")).Outcomes?[0];
}
