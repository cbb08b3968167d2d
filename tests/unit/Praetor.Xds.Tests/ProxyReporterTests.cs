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
    public void Large_datacenter_delays_traffic_reports_but_not_state_reports(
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
    public void Traffic_reports_have_a_total_limit_and_displace_no_state_report()
    {
        var report = ProxyReporter.Shortened(Enumerable.Repeat(Busy, 100));

        Assert.Equal(100, report.Count);
        Assert.Equal(ProxyReport.SizeMax / Busy.Size(), report.Count(it => it.Traffic is not null));
    }
}
