using System.Globalization;
using System.Net;
using Praetor.Foundation.Ids;
using Praetor.Model.Versions;

namespace Praetor.Model.Membership;

/// <summary>What a server says about itself in the tags of a gossip pool. The names of the tags are Consul's.</summary>
public sealed record ServerMember
{
    private const string True = "1";

    /// <summary>Its node name, without the datacenter that the WAN pool adds.</summary>
    public required string Name { get; init; }

    /// <summary>Its node ID, which is its ID in Raft.</summary>
    public required string Id { get; init; }

    public required ServerAddress Address { get; init; }

    /// <summary>Whether it was started with <c>bootstrap</c>.</summary>
    public required bool IsBootstrap { get; init; }

    /// <summary>
    /// How many servers it expects before it bootstraps the cluster, or 0 if it has no <c>bootstrap_expect</c>.
    /// </summary>
    public required int Expect { get; init; }

    /// <summary>Whether it never votes.</summary>
    public required bool IsReadReplica { get; init; }

    /// <summary>Whether it is a server of Praetor, not of Consul.</summary>
    public required bool IsPraetor { get; init; }

    /// <summary>Whether its configuration enables ACLs. Consul announces further modes than 1 during an upgrade.</summary>
    public bool HasAcls { get; init; }

    /// <summary>The replicated features that it supports.</summary>
    public FeatureLevel Level { get; init; }

    /// <summary>
    /// The ID of its Raft cluster. It is null in the WAN pool, for Consul's servers, and for a server that is starting
    /// or has not joined a cluster yet.
    /// </summary>
    public RaftClusterId? RaftClusterId { get; init; }

    /// <summary>The version of Consul that it announces; null if that cannot be read.</summary>
    public Version? Version { get; init; }

    /// <summary>
    /// Whether it can apply the log entries of federation states (the tag <c>ft_fs</c>, since Consul 1.8).
    /// </summary>
    public bool KnowsFederationStates { get; init; }

    /// <summary>
    /// Whether it responds to pre-votes. Praetor's servers do, whereas Consul 1.16 closes the connection.
    /// </summary>
    public bool SupportsPreVote => IsPraetor;

    /// <summary>
    /// Whether the tags alone show that the leader of a cluster admits this server. Otherwise, only the list of Raft
    /// peers can show that.
    /// </summary>
    public bool IsAdmittedByTags(RaftClusterId cluster) =>
        RaftClusterId == cluster && Level >= FeatureLevel.AllFeatures;

    /// <summary>
    /// Parses a gossip member's tags. Returns null if the member is not a server or has no valid port.
    /// </summary>
    /// <param name="name">The member's name.</param>
    /// <param name="address">The member's address.</param>
    /// <param name="tags">The member's tags.</param>
    /// <param name="isWan">Whether the member is in the WAN pool, which appends the datacenter to each name.</param>
    public static ServerMember? From(
        string name,
        IPAddress address,
        IReadOnlyDictionary<string, string> tags,
        bool isWan = false
    )
    {
        if (
            Tag("role") != MemberRoles.Server
            || !ushort.TryParse(Tag("port"), CultureInfo.InvariantCulture, out var port)
        )
        {
            return null;
        }

        var datacenter = Tag("dc");
        var suffix = "." + datacenter;
        var node = isWan && name.EndsWith(suffix, StringComparison.Ordinal) ? name[..^suffix.Length] : name;
        return new ServerMember
        {
            Name = node,
            Id = Tag("id"),
            Address = new ServerAddress(
                node,
                datacenter,
                new IPEndPoint(address, port).ToString(),
                Tag("use_tls") == True
            ),
            IsBootstrap = Tag("bootstrap") == True,
            Expect = int.TryParse(Tag("expect"), CultureInfo.InvariantCulture, out var expect) ? expect : 0,
            IsReadReplica = Tag("read_replica") == True || Tag("nonvoter") == True,
            IsPraetor = MemberVersion.IsPraetor(tags),
            HasAcls = Tag("acls") is not ("" or "0"),
            Level = MemberVersion.ReadLevel(tags),
            RaftClusterId = MemberVersion.FindRaftClusterId(tags),
            Version = MemberVersion.Parse(tags),
            KnowsFederationStates = Tag("ft_fs") == True,
        };

        string Tag(string key) => tags.TryGetValue(key, out var value) ? value : "";
    }
}
