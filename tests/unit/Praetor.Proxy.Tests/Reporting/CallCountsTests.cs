using Praetor.Model.Proxies;
using Praetor.Proxy.Reporting;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Proxy.Tests.Reporting;

public sealed class CallCountsTests
{
    [Fact]
    public void Proxy_reports_its_calls_and_then_one_empty_report_and_nothing_while_idle()
    {
        var reports = CollectReports([], ["web", "web"], [], ["web"]).Select(it => Assert.Single(it));

        Assert.Equal(
            [(2, 0.4, 125), (2, 0, 125), (3, 0.2, 245), (3, 0, 245)],
            reports.Select(it => (it.Total, Math.Round(it.Rate, 1), it.LastSeconds))
        );
    }

    [Fact]
    public void A_report_has_the_mean_duration_of_its_own_interval() =>
        Assert.Equal([8, 0, 8, 0], CollectReports(["web", "web"], ["web"]).Select(it => it[0].Milliseconds));

    [Fact]
    public void A_counter_keeps_its_start_time_and_accumulates_its_histogram()
    {
        var reports = CollectReports(["web", "web"], ["web"]);
        var (first, last) = (reports[0][0], reports[^1][0]);

        Assert.Equal([0, 3, .. new long[9]], last.Buckets);
        Assert.Equal([.. new long[LatencyScale.FindBucket(TimeSpan.FromMilliseconds(8))], 3], last.SuccessBuckets);
        Assert.Equal((24_000, first.SinceMilliseconds), (last.TotalMicroseconds, last.SinceMilliseconds));
    }

    [Fact]
    public void Slow_requests_count_for_longer_than_one_interval_and_then_fade()
    {
        var counts = CollectReports(["slow", "slow"], ["slow"]).ConvertAll(it => it[0]);

        Assert.Equal([2, 1.7, 1.3, 1.1], counts.Select(it => Math.Round(it.RecentSlowRequests, 1)));
        Assert.All(counts, it => Assert.Equal(it.RecentRequests, it.RecentSlowRequests));
        Assert.Equal(0, CollectReports(["web"])[0][0].RecentSlowRequests);
    }

    /// <summary>Bug: <c>status</c> was green while one request in 14 hung until its timeout.</summary>
    [Fact]
    public void Requests_that_time_out_count_as_slow() =>
        Assert.Equal(2, CollectReports(["hung", "hung"])[0][0].RecentSlowRequests);

    [Fact]
    public void The_largest_report_is_accepted_and_old_series_make_room_for_new_ones()
    {
        string[] many = [.. Enumerable.Range(0, 2000).Select(it => $"{it}".PadRight(ProxyTraffic.NamesLengthMax))];

        var reports = CollectReports(many, ["late"]);

        Assert.Equal(ProxyTraffic.CountsMax, reports[0].Count);
        Assert.Equal("late", reports[^1][0].Service);
    }

    [Fact]
    public void An_agent_takes_no_report_that_is_malformed_or_too_large()
    {
        string[] texts =
        [
            "?",
            "AAAA",
            new ProxyTraffic { Counts = [.. Enumerable.Repeat(new CallCount(), ProxyTraffic.CountsMax + 1)] }.ToText(),
            new ProxyTraffic { Counts = [new() { Service = new string('x', 300_000) }] }.ToText(),
        ];

        Assert.All(texts, it => Assert.Null(ProxyTraffic.FromText(it)));
    }

    [Fact]
    public void An_idle_proxy_reports_each_change_of_its_listen_error()
    {
        var (world, counts, reported) = (new SimWorld(1), new CallCounts(), new List<string?>());
        world.Run(
            async () =>
            {
                var reporting = counts.ReportAsync(KeepAsync, world, CancellationToken.None);
                foreach (var error in (string[])["in use", "in use", ""])
                {
                    counts.ListenError = () => error;
                    counts.Wake();
                    await Task.Delay(TimeSpan.FromMinutes(1), world, CancellationToken.None);
                }

                Assert.False(reporting.IsCompleted);
            },
            TimeSpan.FromHours(1)
        );

        Assert.Equal(["", "in use", ""], reported);

        Task KeepAsync(ProxyTraffic traffic)
        {
            reported.Add(ProxyTraffic.FromText(traffic.ToText())?.ListenError);
            return Task.CompletedTask;
        }
    }

    [Fact]
    public void An_idle_proxy_reports_each_change_of_its_open_calls_and_nothing_in_between()
    {
        var (world, counts, reported) = (new SimWorld(1), new CallCounts(), new List<(bool?, int?)>());
        world.Run(
            async () =>
            {
                var reporting = counts.ReportAsync(KeepAsync, world, CancellationToken.None);
                foreach (var change in (int[])[1, 1, -1, -1])
                {
                    await Task.Delay(TimeSpan.FromMinutes(1), world, CancellationToken.None);
                    counts.ChangeOpen(change);
                }

                await Task.Delay(TimeSpan.FromSeconds(6), world, CancellationToken.None);
                Assert.False(reporting.IsCompleted);
            },
            TimeSpan.FromHours(1)
        );

        Assert.Equal([(true, 0), (true, 1), (true, 2), (true, 1), (true, 0)], reported);

        Task KeepAsync(ProxyTraffic sent)
        {
            var traffic = ProxyTraffic.FromText(sent.ToText());
            reported.Add((traffic?.CountsOpen, traffic?.OpenInbound));
            return Task.CompletedTask;
        }
    }

    /// <summary>What an agent reads if each group of callers calls a minute after the previous one.</summary>
    private static List<IReadOnlyList<CallCount>> CollectReports(params string[][] minutes)
    {
        var (world, counts, reports) = (new SimWorld(1), new CallCounts(), new List<IReadOnlyList<CallCount>>());
        world.Run(
            async () =>
            {
                var reporting = counts.ReportAsync(KeepAsync, world, CancellationToken.None);
                foreach (var callers in minutes.Append([]))
                {
                    await Task.Delay(TimeSpan.FromMinutes(1), world, CancellationToken.None);
                    Array.ForEach(
                        callers,
                        it =>
                            counts.Count(
                                new(
                                    IsInbound: true,
                                    (it, ""),
                                    it == "hung" ? CallOutcomes.Timeout : CallOutcomes.Passed
                                ),
                                TimeSpan.FromMilliseconds(8),
                                isSlow: it is "slow" or "hung"
                            )
                    );
                }

                Assert.False(reporting.IsCompleted);
            },
            TimeSpan.FromHours(1)
        );

        // The first report only says that the proxy counts its open calls.
        return reports[1..];

        Task KeepAsync(ProxyTraffic traffic)
        {
            reports.Add(ProxyTraffic.FromText(traffic.ToText())?.Counts ?? []);
            return Task.CompletedTask;
        }
    }
}
