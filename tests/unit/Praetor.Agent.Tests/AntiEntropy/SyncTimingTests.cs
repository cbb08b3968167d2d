using Praetor.Agent.AntiEntropy;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class SyncTimingTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(128, 1)]
    [InlineData(129, 2)]
    [InlineData(256, 2)]
    [InlineData(257, 3)]
    [InlineData(512, 3)]
    [InlineData(513, 4)]
    public void Sync_interval_grows_each_time_the_cluster_doubles_beyond_128_members(int members, int scale) =>
        Assert.Equal(scale, SyncTiming.ComputeScale(members));

    [Fact]
    public void Backoff_without_a_leader_grows_up_to_the_usual_retry_interval()
    {
        var usual = TimeSpan.FromSeconds(20);
        Assert.True(SyncTiming.RetryWithoutLeader(0, usual) <= TimeSpan.FromMilliseconds(100));
        Assert.Equal(usual, SyncTiming.RetryWithoutLeader(30, usual));
    }
}
