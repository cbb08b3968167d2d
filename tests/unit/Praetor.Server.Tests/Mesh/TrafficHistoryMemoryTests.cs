using Praetor.Foundation.Limits;
using Praetor.Model.Proxies;
using Praetor.Server.Mesh;
using Praetor.TestKit;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Mesh;

public sealed class TrafficHistoryMemoryTests(ITestOutputHelper output)
{
    // The interval in which each of 5,000 agents reports.
    private const int ReportSeconds = 25;

    /// <summary>CI checks a fiftieth of the proxies against a fiftieth of the memory.</summary>
    [Fact]
    public void Hour_of_5000_proxies_takes_at_most_64_MiB()
    {
        var proxies = Effort.IsFull ? 5000 : 100;

        var (bytes, seconds) = SimulateHour(proxies, memoryBytes: 4L << 30);

        Assert.InRange(bytes, 1, (64L << 20) * proxies / 5000);
        Assert.InRange(seconds, 3500, 3720);
    }

    [Fact]
    public void History_gets_shorter_on_a_server_with_little_memory()
    {
        const long MemoryBytes = 16L << 20;

        var (bytes, seconds) = SimulateHour(proxyCount: 100, MemoryBytes);

        Assert.InRange(bytes, 1, MemoryShares.Ceilings.TrafficHistory.ToBytes(MemoryBytes));
        Assert.InRange(seconds, 60, 1800);
    }

    /// <summary>
    /// Every proxy has its own service, which is worse for the history than many instances of few services. Each service
    /// calls two others without a pause, and the calls fill three buckets of the histogram.
    /// </summary>
    /// <returns>The bytes that dropping the history frees, and the seconds that its samples cover.</returns>
    private (long Bytes, int Seconds) SimulateHour(int proxyCount, long memoryBytes)
    {
        var clock = new ManualClock();
        clock.Advance(TimeSpan.FromDays(1));
        var totals = new CallTotals(memoryBytes, clock);
        var proxies = Enumerable.Range(0, proxyCount).Select(it => new SimulatedProxy($"service-{it}", clock)).ToList();
        for (var second = 0; second <= 3600; second += ReportSeconds)
        {
            clock.Advance(TimeSpan.FromSeconds(ReportSeconds));
            for (var at = 0; at < proxyCount; at++)
            {
                foreach (var distance in (int[])[-2, -1, 1, 2])
                {
                    var labels = new CallCount
                    {
                        IsInbound = distance < 0,
                        Service = proxies[(at + distance + proxyCount) % proxyCount].Service,
                        Outcome = CallOutcomes.Passed,
                    };
                    proxies[at].Count(labels, ReportSeconds, 400, 75, 25);
                }

                Assert.True(totals.TryAdd(proxies[at].Service, [proxies[at].Describe()]));
            }
        }

        var permissions = TrafficSumsTests.CreatePermissions("");
        var samples = totals.History.Read(new() { Service = "service-7" }, permissions, TimeSpan.Zero).Samples ?? [];
        Assert.All(samples, static it => Assert.Equal(40, it.Rate));
        var seconds = samples.Sum(static it => it.Seconds);
        var before = ObjectGraph.MeasureBytes(totals);
        totals.History.Drop();
        var bytes = before - ObjectGraph.MeasureBytes(totals);
        output.WriteLine($"The history of {proxyCount} proxies covers {seconds} seconds in {bytes} bytes.");
        return (bytes, seconds);
    }
}
