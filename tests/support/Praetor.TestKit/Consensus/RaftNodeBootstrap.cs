using Praetor.Consensus;
using Praetor.Consensus.Driver;

namespace Praetor.TestKit.Consensus;

/// <summary>Runs a Raft node as a server with <c>bootstrap = true</c> does.</summary>
public static class RaftNodeBootstrap
{
    /// <summary>The server <c>one</c> as the only voter.</summary>
    public static ServerConfiguration One { get; } = new([new(new ServerId("one"), "127.0.0.1:8300", Suffrage.Voter)]);

    /// <summary>Runs a started node until it stops. A node without a log first bootstraps a cluster.</summary>
    /// <param name="raftPeers">The initial configuration. The default is <see cref="One"/>.</param>
    public static async Task BootstrapAndRunAsync(
        this RaftNode node,
        CancellationToken stopping,
        ServerConfiguration? raftPeers = null
    )
    {
        var hasLog = node.View.LastLog != default;
        var running = node.RunAsync(stopping);
        if (!hasLog)
        {
            await node.BootstrapAsync(raftPeers ?? One, CancellationToken.None);
        }

        await running;
    }
}
