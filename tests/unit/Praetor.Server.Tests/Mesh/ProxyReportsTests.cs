using Praetor.Model.Proxies;
using Praetor.Server.Mesh;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Mesh;

public sealed class ProxyReportsTests
{
    [Fact]
    public void Reports_are_bounded_each_and_in_total_and_expire()
    {
        var clock = new ManualClock();
        var reports = ProxyReportHandlers.NewReports(clock);
        var large = new ProxyStatus { Notes = [new string('x', ProxyReport.SizeMax - 1000)] };

        Assert.False(reports.TryReplace("a", [large, large]));
        Assert.Equal(16, Enumerable.Range(1, 20).Count(it => reports.TryReplace(new string('a', it), [large])));
        Assert.True(reports.TryReplace("a", [large]));

        clock.Advance(3 * ProxyReport.RepeatInterval);

        Assert.True(reports.TryReplace("b", [large]));
        Assert.Equal("b", Assert.Single(reports.All()).Agent);
    }
}
