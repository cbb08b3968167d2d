using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Xds.Tests;

public sealed class ProxyReporterTests
{
    private static readonly ProxyStatus Busy = new()
    {
        Traffic = [.. Enumerable.Repeat(new CallCount(), ProxyTraffic.CountsMax)],
    };

    [Theory]
    [InlineData(10, 2, "", true)]
    [InlineData(5000, 2, "", false)]
    [InlineData(5000, 26, "", true)]
    [InlineData(5000, 2, ProxyStatus.Rejecting, true)]
    public void In_a_large_datacenter_traffic_waits_and_a_state_does_not(
        int agents,
        int seconds,
        string state,
        bool isDue
    ) =>
        Assert.Equal(
            isDue,
            ProxyReporter.IsDue(([new()], TimeSpan.FromSeconds(seconds)), [Busy with { State = state }], agents)
        );

    [Fact]
    public void Traffic_is_bounded_in_sum_and_displaces_no_state()
    {
        var report = ProxyReporter.Shortened(Enumerable.Repeat(Busy, 100));

        Assert.Equal(100, report.Count);
        Assert.Equal(ProxyReport.SizeMax / Busy.Size(), report.Count(it => it.Traffic is not null));
    }
}
