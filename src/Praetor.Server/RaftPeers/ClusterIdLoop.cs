using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Saves the Raft cluster ID and announces it in gossip. It then helps Raft to recognize a leader that runs Consul, and
/// that was added while this server was down. Such a leader has neither the cluster ID nor a known node ID.
/// </summary>
internal sealed partial class ClusterIdLoop(
    RaftNode raft,
    ServerDirectory directory,
    ServerSeams seams,
    ILogger<ClusterIdLoop> logger
)
{
    // A server that needs the confirmation has no leader for at most this long.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public async Task RunAsync(CancellationToken stopping)
    {
        var id = await raft.Identity.SaveAsync(stopping);
        if (
            await seams.Lan.ChangeTagAsync("build", build => MemberVersion.AddRaftClusterId(build, id), stopping) is
            { } error
        )
        {
            LogNotAnnounced(logger, error);
        }

        while (true)
        {
            await Task.Delay(Interval, seams.Time, stopping);
            var needsHelp =
                !raft.KnowsLeader
                && directory.Own().Any(static it => it is { IsAlive: true, Server.RaftClusterId: null });
            raft.ConfirmLeader(needsHelp ? await FindLeaderAsync(stopping) : null);
        }
    }

    /// <summary>Returns the address of the leader that another server of this cluster follows, or null.</summary>
    private async ValueTask<string?> FindLeaderAsync(CancellationToken stopping)
    {
        foreach (
            var (server, _) in directory
                .Own()
                .Where(it => it.IsAlive && it.Server.Name != seams.Lan.Name && directory.IsInOwnCluster(it.Server))
        )
        {
            var result = await CallDeadline.RunAsync(
                ended => seams.Remote.CallAsync(server.Address, StatusMethods.Leader, new(), ended),
                Interval,
                seams.Time,
                stopping
            );
            // A server that announces the cluster ID also sends it. A request without the ID from its address is not its own.
            if (
                result.TryGet(out var leader, out _)
                && directory.Own().Where(it => it.Server.Address.Address == leader).ToList()
                    is [{ IsAlive: true }, ..] there
                && there.TrueForAll(static it => it.Server.RaftClusterId is null)
            )
            {
                return leader;
            }
        }

        return null;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The Raft cluster ID could not be announced in gossip, so agents cannot tell this cluster from others: {Error}"
    )]
    private static partial void LogNotAnnounced(ILogger logger, string error);
}
