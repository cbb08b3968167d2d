using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Gossip.Pool;
using Praetor.Links;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Server.Takeover;

/// <summary>
/// The second half of a takeover: reports no leader to the server's own agent until the server is a voter. The
/// readiness probe of Consul's Helm chart then fails, so that Kubernetes does not stop the next server yet.
/// </summary>
/// <remarks>Other agents still get the leader's address, because client agents have the same probe.</remarks>
/// <param name="inner">The link from the agent to its own server.</param>
public sealed partial class JoiningServer(
    IServerLink inner,
    TakeoverFiles files,
    GossipPool lan,
    Func<bool> hasJoined,
    TimeProvider time,
    ILogger<JoiningServer> logger
) : IServerLink
{
    // Five seconds, so that at least one announcement falls into autopilot's default stabilization time.
    private const int RoundsPerAnnouncement = 20;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private volatile bool _isReady;

    /// <summary>
    /// Whether this server's promotion to voter is applied, and therefore committed. A read replica only needs to be a
    /// Raft peer.
    /// </summary>
    public static bool HasJoined(RaftView raft, ServerId local, bool isReadReplica) =>
        raft.Applied >= raft.ConfigurationIndex
        && raft.Configuration.Find(local) is { } peer
        && (isReadReplica || peer.Suffrage == Suffrage.Voter);

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        !_isReady && ReferenceEquals(method, StatusMethods.Leader)
            ? ValueTask.FromResult(RpcResult.Success((TReply)(object)""))
            : inner.CallAsync(method, request, cancellationToken);

    public async Task RunAsync(CancellationToken stopping)
    {
        LogJoining(logger);
        var join = new RepeatedJoin(lan);
        for (var round = 1; !hasJoined(); round++)
        {
            await Task.Delay(Interval, time, stopping);
            if (round % RoundsPerAnnouncement == 0)
            {
                // Join again to broadcast a newer join intent. The old server's leave message has this server's name. A
                // Consul leader that receives the message late would list this server as leaving, and would not promote
                // it.
                await join.TryNextAsync(stopping);
            }
        }

        // The other agents would otherwise list the observer for up to three days.
        await lan.ForceLeaveAsync(OldServerRemoval.ObserverOf(lan.Name), prune: true, stopping);
        files.FinishJoining();
        _isReady = true;
        LogJoined(logger);
    }

    [LoggerMessage(
        EventId = 5475,
        Level = LogLevel.Information,
        Message = "Takeover: joining the cluster as a new server. "
            + "Until this server is a voter, it does not bootstrap, and /v1/status/leader is empty"
    )]
    private static partial void LogJoining(ILogger logger);

    [LoggerMessage(
        EventId = 5476,
        Level = LogLevel.Information,
        Message = "Takeover: complete. You can now replace the next server"
    )]
    private static partial void LogJoined(ILogger logger);
}
