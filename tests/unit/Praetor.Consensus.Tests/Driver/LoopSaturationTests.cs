using Praetor.Consensus.Driver;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

public sealed class LoopSaturationTests
{
    [Fact]
    public void Saturation_is_reported_for_each_period_of_at_least_one_second()
    {
        var clock = new ManualClock();
        var reported = new List<double>();
        var saturation = new LoopSaturation(reported.Add, clock);

        foreach (var (idle, busy) in new[] { (400, 100), (450, 150), (0, 3000), (9900, 100) })
        {
            clock.Advance(TimeSpan.FromMilliseconds(idle + busy));
            saturation.Add(TimeSpan.FromMilliseconds(busy));
        }

        Assert.Equal([0.23, 1, 0.01], reported.Select(static it => Math.Round(it, 2)));
    }
}
