using Praetor.Foundation.Logging;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Logging;

public sealed class RateLimitedLogTests
{
    [Fact]
    public void The_first_event_is_logged_and_then_one_per_interval_with_the_number_of_the_others()
    {
        var clock = new ManualClock();
        var log = new RateLimitedLog(clock, TimeSpan.FromSeconds(30));
        Assert.True(log.IsDue(out var suppressed));
        Assert.Equal(0, suppressed);
        Assert.False(log.IsDue(out _));
        clock.Advance(TimeSpan.FromSeconds(29));
        Assert.False(log.IsDue(out _));
        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(log.IsDue(out suppressed));
        Assert.Equal(2, suppressed);
        clock.Advance(TimeSpan.FromHours(1));
        Assert.True(log.IsDue(out suppressed));
        Assert.Equal(0, suppressed);
    }
}
