using Microsoft.Extensions.Logging;
using Praetor.Gossip.Pool;
using Praetor.Links;
using Praetor.Server.Group;

namespace Praetor.Server.Takeover;

/// <summary>
/// The first half of a takeover: makes the leader remove the Consul server that ran on this data directory. It runs
/// before the server port opens, so nothing here can vote or acknowledge as the old server.
/// </summary>
/// <param name="observer">A member of the LAN pool that has no role, and the name <see cref="ObserverOf"/>.</param>
public sealed partial class OldServerRemoval(
    GossipPool observer,
    IRemoteServers remote,
    ServerSettings settings,
    TimeProvider time,
    ILogger<OldServerRemoval> logger
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Returns the observer's member name. Using the server's own name would keep the old server alive in gossip.
    /// </summary>
    public static string ObserverOf(string nodeName) => $"{nodeName}-takeover";

    /// <summary>Completes when Consul's files may be set aside. Without a leader, it waits indefinitely.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var survey = new TakeoverSurvey(remote, time);
        var join = new RepeatedJoin(observer);
        TakeoverStep? last = null;
        while (last is not TakeoverStep.Proceed)
        {
            await Task.Delay(Interval, time, cancellationToken);
            var servers = GroupMember
                .From(observer.View.Members, settings.Datacenter)
                .Where(static it => it.IsAlive)
                .Select(static it => it.Server.Address);
            var step = await survey.NextAsync(settings.NodeName, [.. servers], cancellationToken);
            if (step != last)
            {
                Log(step);
            }

            if (step is TakeoverStep.RemoveOldServer)
            {
                // A Consul or Praetor leader removes a member that has left from the Raft peers and from the catalog.
                await observer.ForceLeaveAsync(settings.NodeName, prune: false, cancellationToken);
            }
            else if (step is TakeoverStep.WaitForLeader)
            {
                await join.TryNextAsync(cancellationToken);
            }

            last = step;
        }
    }

    private void Log(TakeoverStep step)
    {
        switch (step)
        {
            case TakeoverStep.WaitForFailure:
                LogWaitingForFailure(logger, settings.NodeName);
                break;
            case TakeoverStep.WaitForLeader wait:
                LogWaitingForLeader(logger, wait.Reason);
                break;
            case TakeoverStep.RemoveOldServer removal:
                LogRemoving(logger, removal.UnconfirmedPeer);
                break;
            case TakeoverStep.Proceed:
                LogRemoved(logger);
                break;
        }
    }

    [LoggerMessage(
        EventId = 5471,
        Level = LogLevel.Information,
        Message = "Takeover: waiting until gossip reports that the Consul server {Name} has stopped. "
            + "If this takes more than a minute, check whether a server with that name is running on another host"
    )]
    private static partial void LogWaitingForFailure(ILogger logger, string name);

    [LoggerMessage(
        EventId = 5472,
        Level = LogLevel.Warning,
        Message = "Takeover: waiting until the other servers have a leader ({Reason}). Consul's Raft log is unchanged. "
            + "Start any other server that is down. If you have replaced several servers at once, start Consul again on "
            + "their data directories, and replace one server at a time. "
            + "For a cluster of one or two servers, see \"Migrate a single server\" in docs/howto/move-from-consul.md"
    )]
    private static partial void LogWaitingForLeader(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 5473,
        Level = LogLevel.Information,
        Message = "Takeover: removing the Consul server from the cluster, and waiting until the Raft peer {Peer} is "
            + "removed or confirms the removal. If this takes more than a minute and that peer is on another host, "
            + "start that peer, or remove it with `consul operator raft remove-peer` on a running server"
    )]
    private static partial void LogRemoving(ILogger logger, string peer);

    [LoggerMessage(
        EventId = 5474,
        Level = LogLevel.Information,
        Message = "Takeover: all Raft peers have confirmed that the Consul server is no longer a peer"
    )]
    private static partial void LogRemoved(ILogger logger);
}
