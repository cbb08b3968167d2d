using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;

namespace Praetor.Migration.Findings;

/// <summary>
/// The data that was read from the HTTP API of one Consul agent. If a request failed, the corresponding properties are
/// empty or null, and <see cref="Unread"/> lists the failure.
/// </summary>
internal sealed record ClusterInventory
{
    /// <summary>The members of the LAN gossip pool that have not left.</summary>
    public required IReadOnlyList<Member> Members { get; init; }

    /// <summary>Null if the token may not read the agent's settings.</summary>
    public required AgentInventory? Agent { get; init; }

    public required bool HasAcls { get; init; }

    /// <summary>Null if ACLs are disabled, or if the token may not read all tokens, roles and policies.</summary>
    public required AclInventory? Acls { get; init; }

    public required IReadOnlyList<AclAuthMethod> AuthMethods { get; init; }

    public required IReadOnlyList<AclBindingRule> BindingRules { get; init; }

    /// <summary>The nodes in the catalog, without those that were imported from cluster peers.</summary>
    public required IReadOnlyList<NodeInventory> Nodes { get; init; }

    public IEnumerable<NodeService> Services => Nodes.SelectMany(static it => it.Services);

    /// <summary>The prepared queries that are templates, without their tokens.</summary>
    public required IReadOnlyList<PreparedQuery> QueryTemplates { get; init; }

    /// <summary>The config entries that Praetor can decode, except for <c>service-intentions</c>.</summary>
    public required IReadOnlyList<ConfigEntry> Entries { get; init; }

    public required IReadOnlyList<UndecodableEntry> UndecodableEntries { get; init; }

    public required IReadOnlyList<Intention> Intentions { get; init; }

    /// <summary>Null if the service mesh is disabled, or if the token may not read the configuration.</summary>
    public required CAConfiguration? CA { get; init; }

    /// <summary>A finding for each request that failed, or whose results were filtered by ACLs.</summary>
    public required IReadOnlyList<Finding> Unread { get; init; }

    /// <summary>Indexes <see cref="Entries"/>. Call it once for many lookups.</summary>
    public EntrySet IndexEntries()
    {
        var byName = Entries.Select(ProxyProtocol.Filled).ToLookup(static it => (it.Kind, NameCase.Lower(it.Name)));
        return new EntrySet(
            (kind, name) => byName[(kind, NameCase.Lower(name))].FirstOrDefault(),
            kind => Entries.Where(it => it.Kind == kind)
        );
    }
}

internal sealed record NodeInventory(
    string Name,
    IReadOnlyList<NodeService> Services,
    IReadOnlyList<HealthCheck> Checks
);

internal sealed record Member(string Name, IReadOnlyDictionary<string, string> Tags)
{
    public bool IsServer => Tags.GetValueOrDefault("role") == "consul";
}

/// <summary>The settings of the agent that received the requests.</summary>
/// <param name="AllowsByDefault">Whether <c>acl.default_policy</c> is <c>allow</c>.</param>
/// <param name="AllowsWithoutIntention">Whether proxies allow a connection that no intention matches.</param>
/// <param name="JoinEntries">
/// The entries of <c>retry_join</c> and <c>retry_join_wan</c>, in which Consul has hidden some values.
/// </param>
internal sealed record AgentInventory(
    string Name,
    bool AllowsByDefault,
    bool AllowsWithoutIntention,
    IReadOnlyList<string> JoinEntries
);

/// <summary>All ACL objects that give permissions. The tokens have no secret IDs.</summary>
/// <param name="Own">The token with which the command runs.</param>
/// <param name="LegacyTokens">
/// The tokens from the legacy ACL API, which are not included in <paramref name="Tokens"/>.
/// </param>
internal sealed record AclInventory(
    AclToken Own,
    IReadOnlyList<AclToken> Tokens,
    IReadOnlyList<AclToken> LegacyTokens,
    IReadOnlyList<AclRole> Roles,
    IReadOnlyList<AclPolicy> Policies
);

/// <param name="Fault">The error that Praetor returns to a client that writes this config entry.</param>
internal sealed record UndecodableEntry(string Kind, string Name, string Fault);
