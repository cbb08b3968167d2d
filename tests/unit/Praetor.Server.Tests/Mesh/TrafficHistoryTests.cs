using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Server.Mesh;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Mesh;

public sealed class TrafficHistoryTests
{
    private static readonly CallCount ToApi = new() { Service = "api", Outcome = CallOutcomes.Passed };
    private static readonly CallCount FromWeb = ToApi with { Service = "web", IsInbound = true };

    private readonly ManualClock _clock = new();
    private readonly SimulatedProxy _web;
    private readonly SimulatedProxy _api;
    private readonly List<SimulatedProxy> _reporting;
    private CallTotals _totals;

    public TrafficHistoryTests()
    {
        _clock.Advance(TimeSpan.FromDays(1));
        _totals = new CallTotals(memoryBytes: 1L << 30, _clock);
        _web = new SimulatedProxy("web", _clock);
        _api = new SimulatedProxy("api", _clock);
        _reporting = [_web, _api];
    }

    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(26)]
    public void Steady_traffic_has_a_steady_rate_for_an_hour_whenever_the_reports_arrive(int reportSeconds)
    {
        Run(4000, () => _web.Count(ToApi, 5, 50, 0), reportSeconds);

        var traffic = Read(delaySeconds: reportSeconds + 6);

        var samples = traffic.Samples ?? [];
        Assert.All(samples, static it => Assert.Equal(10, it.Rate));
        Assert.InRange(traffic.Time - traffic.KnownSince, 3600, 3720);
        Assert.Equal(samples.Select(static it => it.Time).SkipLast(1), samples.Skip(1).Select(GetStart));
        Assert.Equal((traffic.KnownSince, 60, 10), (GetStart(samples[0]), samples[0].Seconds, samples[^1].Seconds));
    }

    /// <summary>Bugs: denials made the service look faster, 1.3 s showed as 2.43 s, and the first minute disappeared.</summary>
    [Fact]
    public void Counted_traffic_keeps_its_calls_and_its_latencies_for_15_minutes()
    {
        var batch = new SimulatedProxy("batch", _clock) { AreRequestsRejected = true };
        _reporting.Add(batch);
        var times = new long[LatencyScale.BucketCount];
        times[LatencyScale.FindBucket(TimeSpan.FromMilliseconds(305))] = 9;
        times[LatencyScale.FindBucket(TimeSpan.FromMilliseconds(1300))] = 1;
        Run(20, static () => { });
        Run(
            90,
            () =>
            {
                _web.Count(ToApi, 5, times);
                _api.Count(FromWeb, 5, times);
                _web.Count(ToApi with { Outcome = CallOutcomes.Failed }, 5, 1);
                batch.Count(ToApi, 5, 40, 0);
                _api.Count(FromWeb with { Service = "batch", Outcome = CallOutcomes.Denied }, 5, 40);
            }
        );

        foreach (var pause in (int[])[30, 900])
        {
            Run(pause, static () => { });
            var samples = (Read().Samples ?? []).Where(static it => it.Rate > 0).ToList();
            Assert.Equal(18 * 51, samples.Sum(static it => it.Rate * it.Seconds), tolerance: 0.1);
            Assert.Equal(18 * 40, samples.Sum(static it => it.DeniedRate * it.Seconds), tolerance: 0.1);
            Assert.Equal(18, samples.Sum(static it => it.FailedRate * it.Seconds), tolerance: 0.1);
            Assert.All(samples, static it => Assert.InRange(it.P50Milliseconds / 305, 0.75, 1.25));
            Assert.All(samples, static it => Assert.InRange(it.P95Milliseconds / 1300, 0.75, 1.25));
        }
    }

    [Fact]
    public void Middle_of_a_bucket_is_within_a_fifth_of_every_time_from_1_ms_to_10_s()
    {
        for (var milliseconds = 1.0; milliseconds <= 10_000; milliseconds *= 1.003)
        {
            var bucket = LatencyScale.FindBucket(TimeSpan.FromMilliseconds(milliseconds));
            Assert.InRange(LatencyScale.GetMilliseconds(bucket) / milliseconds, 0.8, 1.2);
        }
    }

    [Fact]
    public void First_minute_after_memory_pressure_is_kept_when_it_has_aged()
    {
        Run(130, () => _web.Count(ToApi, 5, 50));
        _totals.History.Drop();
        Run(40, () => _web.Count(ToApi, 5, 50));
        var since = Read().KnownSince;

        Run(900, () => _web.Count(ToApi, 5, 50));

        Assert.Equal(since, Read().KnownSince);
        Assert.All(Read().Samples ?? [], static it => Assert.Equal(10, it.Rate));
    }

    [Fact]
    public void Call_that_both_proxies_count_is_one_call_and_a_denied_connection_is_no_failure()
    {
        Run(
            60,
            () =>
            {
                _web.Count(ToApi, 5, 20);
                _web.Count(ToApi with { Outcome = CallOutcomes.Failed }, 5, 30);
                _web.Count(ToApi with { Outcome = CallOutcomes.Cancelled }, 5, 100);
                _api.Count(FromWeb, 5, 20);
                _api.Count(FromWeb with { Outcome = CallOutcomes.Denied }, 5, 25);
            }
        );

        var last = ReadLast();

        Assert.Equal((10, 1, 5, 0), (last.Rate, last.FailedRate, last.DeniedRate, last.P95Milliseconds));
        Assert.Equal("tcp", Read().Protocol);
    }

    [Fact]
    public void Connections_count_after_a_service_has_changed_from_http_to_tcp()
    {
        Run(30, () => _web.Count(ToApi, 5, 50, 0));

        Run(30, () => _web.Count(ToApi, 5, 20));

        Assert.Equal((4, 0, "tcp"), (ReadLast().Rate, ReadLast().P50Milliseconds, Read().Protocol));
    }

    [Fact]
    public void Idle_proxies_give_zero_and_missing_reports_give_a_gap()
    {
        Run(60, () => _web.Count(ToApi, 5, 50));
        Run(60, static () => { });
        Assert.Equal(0, ReadLast().Rate);
        _clock.Advance(TimeSpan.FromSeconds(120));
        _web.Count(ToApi, 120, 1200);
        Run(60, () => _web.Count(ToApi, 5, 50));

        var traffic = Read();

        var rates = (traffic.Samples ?? []).ToDictionary(it => 300 - (traffic.Time - it.Time), static it => it.Rate);
        Assert.Equal((10, 10), (rates[60], rates[290]));
        Assert.DoesNotContain(rates.Keys, static it => it is > 120 and <= 240);
    }

    [Fact]
    public void Calls_after_a_long_pause_are_not_moved_into_the_pause()
    {
        Run(30, () => _web.Count(ToApi, 5, 50));
        Run(90, static () => { }, reportSeconds: 30);
        Run(30, () => _web.Count(ToApi, 5, 50));

        Assert.Equal([0, 10, 10], Read().Samples?.TakeLast(3).Select(static it => it.Rate));
    }

    [Fact]
    public void New_leader_has_no_sample_before_its_first_complete_step()
    {
        Run(600, () => _web.Count(ToApi, 5, 50));
        _totals = new CallTotals(memoryBytes: 1L << 30, _clock);

        Run(40, () => _web.Count(ToApi, 5, 50));

        Assert.Equal([10, 10], Read().Samples?.Select(static it => it.Rate));
    }

    [Theory]
    [InlineData("", "", "", 7, "cron web")]
    [InlineData("web", "", "", 3, "cron web")]
    [InlineData("", "v2", "", 2, "cron web")]
    [InlineData("", "", """service "cron" { policy = "deny" }""", 3, "web")]
    [InlineData("cron", "", """service "cron" { policy = "deny" }""", null, "web")]
    [InlineData("", "", """service "api" { policy = "read", intentions = "deny" }""", null, "")]
    public void Selection_and_permissions_decide_which_calls_count(
        string source,
        string subset,
        string policy,
        int? rate,
        string sources
    )
    {
        var cron = new SimulatedProxy("cron", _clock);
        var gateway = new SimulatedProxy("gateway", _clock) { Kind = ServiceKinds.MeshGateway };
        _reporting.AddRange(cron, gateway);
        Run(
            60,
            () =>
            {
                _web.Count(ToApi with { Subset = "v1" }, 5, 5);
                _web.Count(ToApi with { Subset = "v2" }, 5, 10);
                _api.Count(FromWeb, 5, 15);
                cron.Count(ToApi, 5, 20);
                gateway.Count(ToApi, 5, 20);
            }
        );

        var traffic = _totals.History.Read(
            new()
            {
                Service = "api",
                Source = source,
                Subset = subset,
            },
            TrafficSumsTests.CreatePermissions(policy),
            TimeSpan.FromSeconds(8)
        );

        Assert.Equal((double?)rate, traffic.Samples is [.., var last] ? last.Rate : null);
        Assert.Equal(sources, string.Join(' ', traffic.Sources ?? []));
    }

    [Fact]
    public void Service_that_invents_subsets_cannot_displace_others()
    {
        var liar = new SimulatedProxy("liar", _clock);
        _totals = new CallTotals(memoryBytes: 32L << 20, _clock);
        _clock.Advance(TimeSpan.FromSeconds(5));
        for (var subset = 0; subset < 5000; subset++)
        {
            liar.Count(ToApi with { Service = "db", Subset = $"s{subset}" }, 5, 1);
        }

        Assert.True(_totals.TryAdd("liar", [liar.Describe()]));
        Run(60, () => _web.Count(ToApi, 5, 50));

        Assert.Equal(10, ReadLast().Rate);
        Assert.True(Read().Truncated);
    }

    [Fact]
    public void History_starts_again_after_memory_pressure()
    {
        Run(120, () => _web.Count(ToApi, 5, 50));

        _totals.History.Drop();
        Run(40, () => _web.Count(ToApi, 5, 50));

        Assert.Equal([10, 10], Read().Samples?.Select(static it => it.Rate));
    }

    /// <summary>Bug: another spelling of a service had a topology, but no chart.</summary>
    [Theory]
    [InlineData("api", true)]
    [InlineData("API", false)]
    public void Any_spelling_finds_the_traffic_if_the_token_may_read_the_reported_spelling(string granted, bool isFound)
    {
        Run(120, () => _web.Count(ToApi, 5, 50));
        var rules = $$"""
            service_prefix "" { policy = "deny" }
            service "web" { policy = "read" }
            service "{{granted}}" { policy = "read" }
            """;

        var traffic = _totals.History.Read(
            new() { Service = "API", Source = "Web" },
            TrafficSumsTests.CreatePermissions(rules),
            TimeSpan.FromSeconds(8)
        );

        Assert.Equal(isFound, traffic.Samples is [.., { Rate: 10 }]);
    }

    private static long GetStart(TrafficSample sample) => sample.Time - sample.Seconds;

    /// <summary>Lets the proxies count every 5 seconds, and their agents report at another interval.</summary>
    private void Run(int seconds, Action count, int reportSeconds = 2)
    {
        for (var second = 1; second <= seconds; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            if (second % 5 == 0)
            {
                count();
            }

            if (second % reportSeconds == 0)
            {
                _reporting.ForEach(it => Assert.True(_totals.TryAdd(it.Service, [it.Describe()])));
            }
        }
    }

    private ServiceTraffic Read(int delaySeconds = 8) =>
        _totals.History.Read(
            new() { Service = "api" },
            TrafficSumsTests.CreatePermissions(""),
            TimeSpan.FromSeconds(delaySeconds)
        );

    private TrafficSample ReadLast() => (Read().Samples ?? [])[^1];
}
