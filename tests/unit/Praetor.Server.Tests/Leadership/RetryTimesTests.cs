using Praetor.Server.Leadership;
using Xunit;

namespace Praetor.Server.Tests.Leadership;

public sealed class RetryTimesTests
{
    [Fact]
    public void Item_waits_twice_as_long_after_each_failure_up_to_a_minute()
    {
        var retries = new RetryTimes();
        var delays = new List<double>();
        for (var now = TimeSpan.Zero; delays.Count < 8; now += TimeSpan.FromSeconds(delays[^1]))
        {
            Assert.False(retries.IsWaiting("a", now));
            delays.Add(retries.Failed("a", now).TotalSeconds);
            Assert.True(retries.IsWaiting("a", now));
            Assert.Empty(retries.Due(now));
        }

        Assert.Equal([1, 2, 4, 8, 16, 32, 60, 60], delays);
    }

    [Fact]
    public void Item_that_succeeded_starts_with_the_shortest_delay_again()
    {
        var retries = new RetryTimes();
        retries.Failed("a", TimeSpan.Zero);
        retries.Failed("a", TimeSpan.FromSeconds(1));
        Assert.Equal(["a"], retries.Due(TimeSpan.FromSeconds(3)));

        retries.Remove("a");

        Assert.Empty(retries.Due(TimeSpan.FromSeconds(3)));
        Assert.Equal(TimeSpan.FromSeconds(1), retries.Failed("a", TimeSpan.FromSeconds(3)));
    }
}
