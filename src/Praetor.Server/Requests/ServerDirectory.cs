using System.Collections.Immutable;
using System.Net;
using Praetor.Consensus;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Network;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.State.Operations;

namespace Praetor.Server.Requests;

/// <summary>The servers that gossip knows, of this datacenter and of others. From any thread; never waits.</summary>
/// <param name="lan">The pool of this datacenter.</param>
/// <param name="wan">The pool of the servers of all datacenters; null where it is disabled.</param>
/// <param name="datacenter">This datacenter.</param>
/// <param name="usesGateways">
/// Whether other datacenters are reached by the names of their servers, so that their addresses may overlap.
/// </param>
internal sealed class ServerDirectory(GossipPool lan, GossipPool? wan, string datacenter, bool usesGateways = false)
    : IRaftPeers
{
    // Cached for each member list that the pool publishes, because Raft looks up a server for every message.
    private volatile OwnServers _own = new(default, []);

    // The leader's reasons for not adding servers, by node ID.
    private volatile ImmutableSortedDictionary<string, PeerAdmission> _rejected = ImmutableSortedDictionary.Create<
        string,
        PeerAdmission
    >(StringComparer.Ordinal);

    /// <summary>
    /// Returns the latest Raft configuration. It is a function because Raft is created after this directory.
    /// </summary>
    public Func<ServerConfiguration> RaftPeers { get; init; } = static () => ServerConfiguration.Empty;

    /// <summary>Returns the ID of this server's Raft cluster, or null while it has none.</summary>
    public Func<RaftClusterId?> ClusterId { get; init; } = static () => null;

    /// <summary>
    /// Returns the servers of this datacenter, with alive servers first. It includes failed servers until they are
    /// reaped, and the servers of other Raft clusters.
    /// </summary>
    public IReadOnlyList<KnownServer> Own()
    {
        var members = lan.View.Members;
        var own = _own;
        if (own.Members != members)
        {
            // After a server restarts under another name, two members share its ID until the failed member is reaped.
            own = new OwnServers(members, [.. ListServers(lan).OrderByDescending(static known => known.IsAlive)]);
            _own = own;
        }

        return own.Servers;
    }

    /// <summary>Lists the Raft peers, and the live servers that the leader has not rejected and may therefore add.</summary>
    public IEnumerable<KnownServer> ListPeersAndCandidates() =>
        Own()
            .Where(it =>
                !IsInOtherCluster(it.Server)
                && (IsPeer(it.Server) || (it.IsAlive && !_rejected.ContainsKey(it.Server.Id)))
            );

    /// <summary>Whether a server announces another Raft cluster ID, or the leader has found that it has another log.</summary>
    public bool IsInOtherCluster(ServerMember server) =>
        RaftClusterId.AreDifferent(server.RaftClusterId, ClusterId())
        || _rejected.GetValueOrDefault(server.Id) == PeerAdmission.OtherCluster;

    /// <summary>
    /// Whether a server is known to belong to this cluster. Until the cluster has an ID, every server counts.
    /// </summary>
    public bool IsInOwnCluster(ServerMember server) =>
        !IsInOtherCluster(server) && (ClusterId() is not { } own || server.IsAdmittedByTags(own) || IsPeer(server));

    /// <summary>Records the leader's decision about a server that is not a peer. Only one loop may call it.</summary>
    public void Record(ServerMember server, PeerAdmission admission)
    {
        var kept = _rejected.RemoveRange(_rejected.Keys.Except(Own().Select(static it => it.Server.Id)));
        _rejected = admission == PeerAdmission.Allowed ? kept.Remove(server.Id) : kept.SetItem(server.Id, admission);
    }

    /// <summary>Called when the leadership ends, because the next leader may add a rejected server.</summary>
    public void ForgetRejections() => _rejected = _rejected.Clear();

    /// <summary>
    /// Whether a server of this datacenter is too old for the <see cref="FeatureFlags"/>. Such a server would ignore
    /// them and diverge, or crash on their log entries if it is older than Consul 1.9.
    /// </summary>
    public bool HasServerWithoutFeatures() =>
        LogReaders().Any(static known => known.Server.Version is { } version && version < FeatureFlags.KnownSince);

    /// <summary>Why a setting cannot be stored in the system metadata now; null if it can.</summary>
    public RpcError? ValidateSettingsWrite() =>
        HasServerWithoutFeatures()
            ? RpcError.Invalid(
                $"the cluster cannot store this setting while it has a server older than Consul {FeatureFlags.KnownSince}. Upgrade that server, or use the configuration files"
            )
            : null;

    /// <summary>
    /// Lists the IP addresses of the Raft peers and of the live servers in both gossip pools. Gossip remembers a failed
    /// server for days, and another host may have its address by then.
    /// </summary>
    public IReadOnlyList<IPAddress> ListAddresses() =>
        [
            .. Own()
                .Concat(Others())
                .Where(static it => it.IsAlive)
                .Select(static it => it.Server.Address.Address)
                .Concat(RaftPeers().Servers.Select(static it => it.Address))
                .Select(static it => IPText.TryParseEndPoint(it, out var endpoint) ? endpoint.Address : null)
                .OfType<IPAddress>(),
        ];

    /// <summary>Finds the gossip member for a Raft peer. Returns null if gossip does not know the ID.</summary>
    public KnownServer? Find(RaftServer server) => Find(server.Id, server.Address);

    /// <summary>
    /// Returns the address of a Raft peer. Gossip is the first to learn an alive server's new address, but its address
    /// for a failed server may be outdated.
    /// </summary>
    public ServerAddress ChooseAddress(RaftServer server) =>
        Find(server) switch
        {
            { IsAlive: true } known => known.Server.Address,
            { } known => known.Server.Address with { Address = server.Address },
            null => new ServerAddress("", datacenter, server.Address, UsesTls: false),
        };

    RaftPeer? IRaftPeers.Find(ServerId server, string? address) =>
        Find(server, address) is { } known
            ? new RaftPeer(known.Server.Address.Address, known.IsAlive, known.Server.SupportsPreVote)
            : null;

    /// <summary>
    /// Returns the datacenters with at least one server that has not left. The local datacenter comes first, and the
    /// others are sorted by name.
    /// </summary>
    public IReadOnlyList<string> Datacenters() =>
        [
            datacenter,
            .. Others()
                .Select(static member => member.Server.Address.Datacenter)
                .Where(name => name != datacenter)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The servers of another datacenter that did not leave; empty if the datacenter is not known.</summary>
    public IReadOnlyList<KnownServer> GetServers(string name)
    {
        var all = Others().ToList();
        return
        [
            .. all.Where(it => it.Server.Address.Datacenter == name && (it.IsAlive || !IsTaken(it.Server.Address))),
        ];

        // Skip a failed server whose address was reused. If the new owner is in another datacenter, it would forward
        // the request to itself forever.
        bool IsTaken(ServerAddress failed) =>
            !usesGateways && all.Exists(it => it.IsAlive && it.Server.Address.Address == failed.Address);
    }

    /// <summary>
    /// Prefers an alive member at the address in the Raft configuration, because any agent can claim an ID in gossip.
    /// </summary>
    private KnownServer? Find(ServerId id, string? address)
    {
        KnownServer? first = null;
        foreach (var known in Own())
        {
            if (known.Server.Id != id.Value || IsInOtherCluster(known.Server))
            {
                continue;
            }

            if (known.IsAlive && known.Server.Address.Address == address)
            {
                return known;
            }

            first ??= known;
        }

        return first;
    }

    /// <summary>
    /// The servers that can receive a log entry which is proposed now. A server that has left the gossip pool still
    /// runs for a while, and the leader replicates to it until the leader has removed it from the Raft configuration.
    /// </summary>
    private IEnumerable<KnownServer> LogReaders() =>
        ListPeersAndCandidates().Concat(ListServers(lan, hasLeft: true).Where(known => IsPeer(known.Server)));

    private bool IsPeer(ServerMember server) => RaftPeers().Find(new ServerId(server.Id)) is not null;

    private IEnumerable<KnownServer> Others() => wan is null ? [] : ListServers(wan, isWan: true);

    private static IEnumerable<KnownServer> ListServers(GossipPool pool, bool hasLeft = false, bool isWan = false) =>
        from member in pool.View.Members
        where (member.Status == MemberStatus.Left) == hasLeft
        let server = ServerMember.From(member.Name, member.Address, member.Tags, isWan)
        where server is not null
        select new KnownServer(server, member.Status == MemberStatus.Alive);

    private sealed record OwnServers(ImmutableArray<SerfMember> Members, IReadOnlyList<KnownServer> Servers);
}

/// <summary>The leader's decision about a server that wants to become a Raft peer.</summary>
internal enum PeerAdmission
{
    Allowed,

    /// <summary>The server has the log of another Raft cluster.</summary>
    OtherCluster,

    /// <summary>The server cannot store some of the cluster's records.</summary>
    TooOld,
}

/// <summary>A server that gossip knows.</summary>
internal sealed record KnownServer(ServerMember Server, bool IsAlive);
