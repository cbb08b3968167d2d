using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Identity;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Tests.Identity;

/// <summary>The codec and the sender check of a server whose configuration has the servers a, b and c.</summary>
internal sealed class CheckedServer : IRaftPeers
{
    public static readonly ServerConfiguration RaftPeers = new([
        .. "abc".Select(static it => new RaftServer(new($"{it}"), $"{it}:8300", Suffrage.Voter)),
    ]);

    /// <param name="cluster">The digit that the Raft cluster ID repeats, or an empty string for no ID.</param>
    public CheckedServer(string id, string address, string cluster = "", int version = 1)
    {
        var options = new RaftOptions
        {
            LocalId = new(id),
            LocalAddress = address,
            ClusterVersionMax = version,
        };
        Identity.Adopt(RaftClusterId.Parse(string.Concat(Enumerable.Repeat(cluster, RaftClusterId.Length))));
        Senders = new(options, Identity, BuildView, this, TimeProvider.System, NullLogger.Instance);
        Codec = new(options.LocalId, address, Senders);
    }

    public RaftIdentity Identity { get; } = new(new MemoryDisk(), "raft", TimeProvider.System, NullLogger.Instance);

    public SenderCheck Senders { get; }

    public MessageCodec Codec { get; }

    public bool HasLog { get; init; } = true;

    /// <summary>What gossip says about the peers. Null means that gossip does not know them.</summary>
    public bool? ArePeersPraetor { get; init; }

    RaftPeer? IRaftPeers.Find(ServerId server, string? address) =>
        ArePeersPraetor is { } isPraetor ? new(address ?? "", IsAlive: true, isPraetor) : null;

    private RaftView BuildView() =>
        new()
        {
            Term = default,
            Role = RaftRole.Follower,
            Leader = null,
            IsReadyLeader = false,
            Commit = default,
            Applied = default,
            LastLog = new(HasLog ? 9UL : 0),
            LastLogTerm = default,
            Stored = default,
            Snapshot = default,
            SnapshotTerm = default,
            LastContact = null,
            Configuration = HasLog ? RaftPeers : ServerConfiguration.Empty,
            ConfigurationIndex = default,
        };
}
