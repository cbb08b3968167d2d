using Praetor.Server.Tests.Running;
using Praetor.TestKit.Metrics;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

public sealed class MemberMetricsTests
{
    /// <summary>Bug: a server with a statsd sink crashed if it needed more than a second to load its log.</summary>
    [Fact]
    public async Task Gauges_can_be_read_while_the_server_starts()
    {
        using var meters = new Measurements();

        await using var server = await RunningServer.StartAsync(
            meters,
            beforeStart: () => Assert.Empty(meters.Gauges("server.isLeader"))
        );

        Assert.True(meters.Has("server.isLeader"));
    }
}
