namespace Praetor.Packages.Generator;

/// <summary>
/// A property of <c>IPraetorClient</c>, with the paths below <c>/v1/</c> that belong to it. An area without a summary
/// is declared by hand.
/// </summary>
internal sealed record Area(string Property, string Class, string Prefixes, string? Summary = null)
{
    public static readonly Area[] All =
    [
        new("Acl", "AclClient", "acl/", "ACL tokens, policies, roles, auth methods and login."),
        new("Agent", "AgentClient", "agent/"),
        new("CA", "CAClient", "connect/ca/ agent/connect/ca/ praetor/ca/", "The certificate authority of the mesh."),
        new("Catalog", "CatalogClient", "catalog/ praetor/summary praetor/agent-command"),
        new("ConfigEntries", "ConfigEntryClient", "config"),
        new("Coordinates", "CoordinateClient", "coordinate/", "Network coordinates, which estimate round-trip times."),
        new("Diagnostics", "DiagnosticsClient", "praetor/", "The problems and the load of a Praetor cluster."),
        new("Events", "EventClient", "event/", "User events, which gossip delivers to the agents."),
        new("Health", "HealthClient", "health/"),
        new("Intentions", "IntentionClient", "connect/intentions agent/connect/authorize"),
        new("Journal", "JournalClient", "praetor/journal", "The history of changes in a Praetor cluster."),
        new("KeyValue", "KeyValueClient", "kv/ praetor/keys"),
        new(
            "Mesh",
            "MeshClient",
            "discovery-chain/ praetor/mesh/ praetor/proxies",
            "The discovery chains, proxies and topology of the service mesh."
        ),
        new("Operator", "OperatorClient", "operator/", "Raft peers, autopilot, gossip keys and usage."),
        new(
            "Peerings",
            "PeeringClient",
            "peering exported-services imported-services",
            "Cluster peerings and the services that they share."
        ),
        new("PreparedQueries", "PreparedQueryClient", "query"),
        new("Sessions", "SessionClient", "session/"),
        new("Snapshots", "SnapshotClient", "snapshot praetor/backup-plan", "Snapshots and scheduled backups."),
        new("Status", "StatusClient", "status/", "The addresses of the leader and of the other Raft peers."),
        new("", "PraetorClient", "txn"),
    ];

    /// <summary>The longest prefix decides.</summary>
    public static Area Of(string path) =>
        All.SelectMany(area => area.Prefixes.Split(' ').Select(prefix => (area, prefix)))
            .Where(it => path.StartsWith($"/v1/{it.prefix}", StringComparison.Ordinal))
            .OrderByDescending(it => it.prefix.Length)
            .Select(it => it.area)
            .FirstOrDefault()
        ?? throw new InvalidOperationException($"The path {path} belongs to no area. Add its prefix to Area.cs.");
}
