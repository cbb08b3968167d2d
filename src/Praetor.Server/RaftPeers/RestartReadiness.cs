using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// After a restart, reports no leader to the server's own agent until the server is a voter again. The readiness probe
/// of Consul's Helm chart then fails, so that Kubernetes does not stop the next server yet. Thread-safe.
/// </summary>
/// <remarks>Other agents still get the leader's address, because client agents have the same probe.</remarks>
public sealed class RestartReadiness(
    IServerLink inner,
    RaftOptions local,
    Func<RaftView> raft,
    string datacenter,
    TimeProvider time
) : IServerLink
{
    // Enough for gossip to accept a new address and for autopilot to promote the server. A server that is never
    // promoted must not hide the leader for ever.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(2);

    private long _began;
    private volatile bool _isWaiting;

    /// <summary>Call this after Raft has read its log, and before Raft runs.</summary>
    public void Start(bool isReadReplica)
    {
        _began = time.GetTimestamp();
        _isWaiting = !isReadReplica && raft().LastLog != default;
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        _isWaiting
        && ReferenceEquals(method, StatusMethods.Leader)
        && request is DCSpecificRequest { Datacenter: var target }
        && (target.Length == 0 || target == datacenter)
        && !TryEndWait()
            ? ValueTask.FromResult(RpcResult.Success((TReply)(object)""))
            : inner.CallAsync(method, request, cancellationToken);

    private bool TryEndWait()
    {
        if (IsCurrentVoter(raft()) || time.GetElapsedTime(_began) >= WaitMax)
        {
            _isWaiting = false;
        }

        return !_isWaiting;
    }

    /// <summary>
    /// A server that was removed while it was down is still a voter in its own log. Its configuration therefore counts
    /// only when the log has caught up with the current leader.
    /// </summary>
    private bool IsCurrentVoter(RaftView view) =>
        view.IsLeader
        || (
            view.HasMatchedLeader
            && view.LastLogTerm == view.Term
            && view.Commit >= view.ConfigurationIndex
            && view.Configuration.Find(local.LocalId) is { Suffrage: Suffrage.Voter } own
            && own.Address == local.LocalAddress
        );
}
