using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Server.Requests;
using Praetor.Server.Versions;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Keeps the Raft peers in sync with gossip by applying a <see cref="RaftPeersPlan"/> on the leader. It reconciles a server
/// after a change, with retries, and all servers once a minute. Only <see cref="RaftPeersLoop"/> calls it.
/// </summary>
internal sealed partial class RaftPeersReconciler(
    RaftNode raft,
    ServerId local,
    NewcomerCheck newcomers,
    ServerDirectory directory,
    VersionChanges versions,
    Random random,
    ILogger<RaftPeersReconciler> logger
)
{
    // The same interval as in Consul.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(60);

    // A live server that was removed (`operator raft remove-peer`) is added again after this time. Gossip does not show
    // whether it has restarted meanwhile. The delay lets an operator remove a running server and then stop it.
    private static readonly TimeSpan ReturnDelay = TimeSpan.FromSeconds(10);

    // The retry delays after a failed change.
    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(4));

    // The Raft peers of the last round, and those that it has added, which may be removed again before the next round.
    private readonly List<ServerId> _knownPeers = [];

    private IReadOnlyList<GossipServer> _compared = [];
    private TimeSpan _next;
    private TimeSpan? _retryAt;
    private int _failures;

    /// <summary>The time of the next retry or full reconciliation, whichever is earlier.</summary>
    public TimeSpan NextDue => _retryAt is { } retry && retry < _next ? retry : _next;

    /// <summary>
    /// Called when the leadership ends, so that the first round of the next term compares all servers.
    /// </summary>
    public void Reset()
    {
        (_compared, _next, _retryAt, _failures) = ([], TimeSpan.Zero, null, 0);
        directory.ForgetRejections();
    }

    /// <summary>Makes the changes that are due.</summary>
    /// <param name="members">The servers of the datacenter.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancellationToken">Cancelled when the term ends.</param>
    public async ValueTask RoundAsync(
        IReadOnlyList<GossipServer> members,
        TimeSpan now,
        CancellationToken cancellationToken
    )
    {
        await raft.TryCreateClusterIdAsync(random, cancellationToken);
        foreach (
            var peer in members.Where(it => it.IsAlive && raft.View.Configuration.Find(it.Id)?.Address == it.Address)
        )
        {
            await versions.AdaptToAsync(peer.Server, cancellationToken);
        }

        var raftPeers = raft.View.Configuration;
        if (_knownPeers.Exists(id => raftPeers.Find(id) is null) && now + ReturnDelay < _next)
        {
            _next = now + ReturnDelay;
        }

        _knownPeers.Clear();
        _knownPeers.AddRange(raftPeers.Servers.Select(static it => it.Id));
        if (now >= _next)
        {
            (_compared, _next) = ([], now + Interval);
        }

        // A change of one member may end its conflict with another, such as a replacement at the same address.
        var changed = members.Except(_compared).ToList();
        IReadOnlyList<GossipServer> due =
        [
            .. members.Where(it => changed.Exists(other => other.Address == it.Address || other.Id == it.Id)),
        ];
        if (due.Count == 0)
        {
            // Forget the servers that have disappeared, so that their return counts as a change.
            (_compared, _retryAt) = (members, null);
            return;
        }

        if (now < _retryAt)
        {
            return;
        }

        LogOtherClusters(due);

        var plan = RaftPeersPlan.Compute(raft.View.Configuration, members, due, local);
        foreach (var conflict in plan.Conflicts)
        {
            LogConflict(logger, conflict);
        }

        var isComplete = await TryChangeAsync(plan.Changes, members, cancellationToken);
        // A server that a conflict keeps out may run a cluster of its own, above all in bootstrap mode.
        foreach (var member in due.Where(it => it.IsAlive && plan.Changes.All(change => change.Server.Id != it.Id)))
        {
            isComplete &=
                raft.View.Configuration.Find(member.Id) is not null
                || await EvaluateAsync(member, cancellationToken) is not null;
        }

        if (isComplete)
        {
            (_compared, _retryAt, _failures) = (members, null, 0);
        }
        else
        {
            _retryAt = now + Retries.After(++_failures);
        }
    }

    private void LogOtherClusters(IReadOnlyList<GossipServer> due)
    {
        foreach (
            var (server, _) in directory.Own().Where(it => it.IsAlive && due.Any(member => member.Server == it.Server))
        )
        {
            if (RaftClusterId.AreDifferent(server.RaftClusterId, raft.Identity.Id))
            {
                LogOtherRaftPeers(logger, server.Name, $"the ID {server.RaftClusterId}");
            }
        }
    }

    /// <returns>
    /// False if a change must be retried. An unresponsive server does not block the changes for other servers.
    /// </returns>
    private async ValueTask<bool> TryChangeAsync(
        IReadOnlyList<RaftPeerChange> changes,
        IReadOnlyList<GossipServer> members,
        CancellationToken cancellationToken
    )
    {
        var isComplete = true;
        foreach (var change in changes)
        {
            if (FindNewcomer(change, members) is { } newcomer)
            {
                isComplete &= await TryAdmitAsync(newcomer, change, cancellationToken);
            }
            else if (!await TryChangeAsync(change, cancellationToken))
            {
                return false; // This server has most likely lost its leadership.
            }
        }

        return isComplete;
    }

    /// <summary>Returns the server that a change adds. Returns null if the change concerns an existing peer.</summary>
    private GossipServer? FindNewcomer(RaftPeerChange change, IReadOnlyList<GossipServer> members) =>
        change.IsRemoval || raft.View.Configuration.Find(change.Server.Id) is not null
            ? null
            : members.First(it => it.IsAlive && it.Id == change.Server.Id);

    /// <returns>False if the admission must be retried.</returns>
    private async ValueTask<bool> TryAdmitAsync(
        GossipServer newcomer,
        RaftPeerChange change,
        CancellationToken cancellationToken
    )
    {
        var admission = await EvaluateAsync(newcomer, cancellationToken);
        return admission == PeerAdmission.Allowed
            ? await versions.TryAdmitAsync(
                newcomer.Server,
                () => TryChangeAsync(change, cancellationToken),
                cancellationToken
            )
            : admission == PeerAdmission.OtherCluster;
    }

    /// <summary>Decides and records whether a server may become a peer. Returns null if it does not respond.</summary>
    private async ValueTask<PeerAdmission?> EvaluateAsync(GossipServer newcomer, CancellationToken cancellationToken)
    {
        var server = newcomer.Server;
        if (!(await newcomers.FindOtherClusterAsync(server, cancellationToken)).TryGet(out var others, out var error))
        {
            LogNoResponse(logger, newcomer.Name, newcomer.Address, error.Text);
            return null;
        }

        var admission = PeerAdmission.OtherCluster;
        if (others.Length > 0)
        {
            LogOtherRaftPeers(logger, newcomer.Name, $"the servers {string.Join(", ", others)}");
        }
        else
        {
            admission = versions.CanAdmit(server) ? PeerAdmission.Allowed : PeerAdmission.TooOld;
        }

        directory.Record(server, admission);
        return admission;
    }

    private async ValueTask<bool> TryChangeAsync(RaftPeerChange change, CancellationToken cancellationToken)
    {
        var (id, address, _) = change.Server;
        if (change.IsRemoval)
        {
            LogRemoves(logger, id, address, change.Reason);
        }
        else
        {
            LogPuts(logger, id, address, change.Reason);
        }

        var status = change.IsRemoval
            ? await raft.RemoveServerAsync(id, cancellationToken)
            : await raft.PutServerAsync(change.Server, cancellationToken);
        if (status != ClusterChangeStatus.Done)
        {
            LogNotChanged(logger, id, address, status);
        }
        else if (!change.IsRemoval)
        {
            _knownPeers.Add(id);
        }

        return status == ClusterChangeStatus.Done;
    }

    [LoggerMessage(
        LogLevel.Error,
        "Server {Name} belongs to another Raft cluster, with {Peers}. It is not added as a Raft peer, "
            + "because its data would be lost. See \"Two clusters run in one datacenter\" "
            + "in docs/howto/recover-a-cluster.md"
    )]
    private static partial void LogOtherRaftPeers(ILogger logger, string name, string peers);

    [LoggerMessage(
        LogLevel.Information,
        "adding server to the Raft configuration, or changing its address: id={Id} address={Address} reason={Reason}"
    )]
    private static partial void LogPuts(ILogger logger, ServerId id, string address, string reason);

    [LoggerMessage(
        LogLevel.Information,
        "removing server from the Raft configuration: id={Id} address={Address} reason={Reason}"
    )]
    private static partial void LogRemoves(ILogger logger, ServerId id, string address, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "failed to change the Raft configuration, will retry: id={Id} address={Address} status={Status}"
    )]
    private static partial void LogNotChanged(ILogger logger, ServerId id, string address, ClusterChangeStatus status);

    [LoggerMessage(
        LogLevel.Warning,
        "Server {Name} at {Address} cannot be added to the Raft configuration until it responds, will retry: {Error}"
    )]
    private static partial void LogNoResponse(ILogger logger, string name, string address, string error);

    [LoggerMessage(
        LogLevel.Error,
        "{Conflict}. The Raft configuration is not changed for either server until you stop or reconfigure one of them"
    )]
    private static partial void LogConflict(ILogger logger, string conflict);
}
