using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Identity;

/// <summary>
/// Keeps the messages of other clusters and of unexpected servers away from the core, which would otherwise adopt their
/// terms and logs. docs/decisions/0022-a-raft-cluster-id.md explains the rules. Thread-safe.
/// </summary>
internal sealed partial class SenderCheck(
    RaftOptions options,
    RaftIdentity identity,
    Func<RaftView> view,
    IRaftPeers? gossip,
    TimeProvider time,
    ILogger logger
)
{
    // A rejected server tries again every second.
    private readonly RateLimitedLog _rejections = new(time, TimeSpan.FromMinutes(1));

    // Guards _withoutId, which lists the peers whose last reply showed that they support a cluster ID and have none.
    private readonly Lock _gate = new();
    private readonly HashSet<ServerId> _withoutId = [];

    // Only the newest leader matters, because each leader tries again.
    private readonly Channel<RaftServer> _rejectedLeaders = Channel.CreateBounded<RaftServer>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    private volatile string? _confirmedLeader;

    /// <summary>The leaders of other clusters that have contacted this server as one of their Raft peers.</summary>
    public ChannelReader<RaftServer> RejectedLeaders => _rejectedLeaders.Reader;

    /// <summary>The Raft cluster ID for this server's messages, or an empty string.</summary>
    public string ClusterId => identity.Id?.Text ?? "";

    /// <inheritdoc cref="RaftOptions.ClusterVersionMax"/>
    public int ClusterVersion => options.ClusterVersionMax;

    /// <inheritdoc cref="RaftNode.ConfirmLeader"/>
    public void ConfirmLeader(string? address) => _confirmedLeader = address;

    /// <summary>Whether every other peer has shown that it supports a Raft cluster ID and has none.</summary>
    public bool AreAllWithoutId(ServerConfiguration raftPeers)
    {
        lock (_gate)
        {
            return raftPeers.Servers.All(it => it.Id == options.LocalId || _withoutId.Contains(it.Id));
        }
    }

    /// <param name="sender">The sender's node ID. For an old Consul server, it is looked up by the address.</param>
    /// <param name="address">The Raft address that the sender announces.</param>
    /// <exception cref="WrongServerException">The sender may belong to another cluster.</exception>
    public void CheckRequest(RpcHeader request, ServerId sender, string address)
    {
        if (HasOwnId(request))
        {
            return;
        }

        var now = view();
        var isKnown = identity.Id is null
            ? IsKnownWithoutId(request, sender, now)
            : IsKnown(request, sender, address, now);
        // An empty server joins the cluster of the first leader that contacts it. A candidate must not claim it.
        if (isKnown && (now.LastLog.Value > 0 || request is AppendEntriesRequest or InstallSnapshotRequest))
        {
            identity.Adopt(RaftClusterId.Parse(request.RaftClusterId));
        }

        if (
            (ValidateCluster(request) ?? (isKnown ? null : "it is not known as a Raft peer of this cluster")) is
            { } reason
        )
        {
            if (_rejections.IsDue(out _))
            {
                LogRejected(logger, sender, address, reason);
            }

            if (request is AppendEntriesRequest or InstallSnapshotRequest)
            {
                _rejectedLeaders.Writer.TryWrite(new(sender, address, Suffrage.Voter));
            }

            throw new WrongServerException(reason);
        }
    }

    /// <summary>Checks that a reply counts for the server to which the request was sent.</summary>
    /// <exception cref="WrongServerException">The reply comes from another server or another cluster.</exception>
    public void CheckReply(RpcHeader reply, ServerId expected, ServerConfiguration raftPeers)
    {
        if ((ValidateCluster(reply) ?? ValidateResponder(reply, expected, raftPeers)) is { } reason)
        {
            throw new WrongServerException(reason);
        }

        if (identity.Id is not null)
        {
            return;
        }

        var isExpected = TextPool.Get(reply.Id) == expected.Value;
        identity.Adopt(isExpected ? RaftClusterId.Parse(reply.RaftClusterId) : null);
        lock (_gate)
        {
            _withoutId.Remove(expected);
            if (isExpected && reply is { ClusterVersion: > 0, RaftClusterId: "" })
            {
                _withoutId.Add(expected);
            }
        }
    }

    private bool HasOwnId(RpcHeader header) => header.RaftClusterId == identity.Id?.Text;

    private string? ValidateCluster(RpcHeader header) =>
        header.RaftClusterId.Length > 0 && identity.Id is { } own && !HasOwnId(header)
            ? $"it belongs to the Raft cluster {RaftClusterId.Parse(header.RaftClusterId)}, and this server belongs to {own}"
            : null;

    /// <summary>Evaluates a request without a Raft cluster ID, on a server that has one.</summary>
    private bool IsKnown(RpcHeader request, ServerId sender, string address, RaftView now)
    {
        if (address == _confirmedLeader)
        {
            return true;
        }

        if (request.Id is { Length: > 0 })
        {
            return now.Configuration.Find(sender) is not null || now.Leader?.Id == sender;
        }

        // An old Consul leader sends not even its address when it transfers the leadership.
        var claimed = request is TimeoutNowRequest ? now.Leader?.Id ?? sender : sender;
        return now.Configuration.Find(claimed) is null
            ? now.Leader?.Id == claimed
            : MayBeOldConsul(claimed, now.Configuration);
    }

    /// <summary>
    /// Evaluates a request on a server that has no Raft cluster ID. The sender may be a peer that was added while this
    /// server was down, so it is enough that the request names this server. Consul names no receiver.
    /// </summary>
    private bool IsKnownWithoutId(RpcHeader request, ServerId sender, RaftView now) =>
        now.LastLog == default
        || request.Receiver.Length == 0
        || request.Receiver == options.LocalId.Value
        || now.Leader?.Id == sender
        || (request.RaftClusterId.Length == 0 && now.Configuration.Find(sender) is not null);

    private string? ValidateResponder(RpcHeader reply, ServerId expected, ServerConfiguration raftPeers)
    {
        if (reply.Id is not { Length: > 0 })
        {
            return MayBeOldConsul(expected, raftPeers) ? null : "the server at that address sends no node ID";
        }

        var sender = new ServerId(TextPool.Get(reply.Id));
        return sender == expected || IsReplacement(reply, sender, expected, raftPeers)
            ? null
            : $"the server at that address has the ID {sender}";
    }

    /// <summary>
    /// Whether a server that has lost its data may count as its former self, which a cluster can need for a quorum.
    /// It must have checked the request, so that it brings no other log, and must understand every entry. It must also
    /// announce an address that only the expected server has, so that no process counts twice.
    /// </summary>
    private bool IsReplacement(RpcHeader reply, ServerId sender, ServerId expected, ServerConfiguration raftPeers)
    {
        var address = TextPool.Get(reply.Address);
        return reply.ClusterVersion >= Math.Max(1, ClusterVersion)
            && raftPeers.Find(sender) is null
            && raftPeers
                .Servers.Where(it => it.Address == address)
                .Select(static it => it.Id)
                .SequenceEqual([expected]);
    }

    /// <summary>
    /// Whether a peer may send no node ID. A cluster gets its ID only while it has no Consul server, so afterwards
    /// gossip must confirm that the peer runs Consul.
    /// </summary>
    private bool MayBeOldConsul(ServerId peer, ServerConfiguration raftPeers) =>
        gossip?.Find(peer, raftPeers.Find(peer)?.Address) is { } known ? !known.SupportsPreVote : identity.Id is null;

    [LoggerMessage(
        LogLevel.Warning,
        "Raft requests from server {Sender} at {Address} are rejected, because {Reason}. "
            + "If this continues, see \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md"
    )]
    private static partial void LogRejected(ILogger logger, ServerId sender, string address, string reason);
}
