using Praetor.Foundation.Text;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

public sealed class WaitSettingsTests
{
    [Theory]
    [InlineData(-1, 300)]
    [InlineData(0, 300)]
    [InlineData(1, 1)]
    [InlineData(601, 600)]
    public void Query_waits_as_requested_within_the_limits(int requested, int seconds)
    {
        var settings = new WaitSettings(Default: TimeSpan.FromSeconds(300), Max: TimeSpan.FromSeconds(600));
        Assert.Equal(TimeSpan.FromSeconds(seconds), settings.Limit(GoDuration.FromSeconds(requested)));
    }

    [Fact]
    public void Wait_of_one_nanosecond_does_not_select_the_default()
    {
        var settings = new WaitSettings(Default: TimeSpan.FromSeconds(300), Max: TimeSpan.FromSeconds(600));
        Assert.Equal(TimeSpan.FromTicks(1), settings.Limit(new GoDuration(1)));
    }

    [Theory]
    [InlineData(0, 32)]
    [InlineData(0.5, 33)]
    [InlineData(1, 34)]
    public void Jitter_adds_up_to_a_sixteenth(double share, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), WaitSettings.WithJitter(TimeSpan.FromSeconds(32), share));
}
