namespace Praetor.Packages.Generator;

/// <summary>
/// A property of <c>PraetorClient</c>, with the paths below <c>/v1/</c> that belong to it.
/// </summary>
internal sealed record Area(string Property, string Class, string Prefixes, string Summary)
{
    public static readonly Area[] All =
    [
        new("Acl", "AclClient", "praetor/team-tokens acl/", "ACL tokens, policies, roles, auth methods and login."),
        new(
            "Agent",
            "AgentClient",
            "agent/",
            "The services, checks and state of one agent. These calls do not fail over."
        ),
        new("CA", "CAClient", "connect/ca/ agent/connect/ca/ praetor/ca/", "The certificate authority of the mesh."),
        new("Catalog", "CatalogClient", "catalog/", "The nodes and services that the servers know."),
        new("ConfigEntries", "ConfigEntryClient", "config", "The config entries of the service mesh."),
        new("Coordinates", "CoordinateClient", "coordinate/", "Network coordinates, which estimate round-trip times."),
        new("Events", "EventClient", "event/", "User events, which gossip delivers to the agents."),
        new("Health", "HealthClient", "health/", "The instances of services, with the results of their checks."),
        new(
            "Intentions",
            "IntentionClient",
            "connect/intentions agent/connect/authorize",
            "Which service of the mesh may connect to which."
        ),
        new("Journal", "JournalClient", "praetor/journal", "The history of changes in a Praetor cluster."),
        new("KeyValue", "KeyValueClient", "kv/ praetor/watch", "The key/value (KV) store. A key has no leading slash."),
        new("Mesh", "MeshClient", "discovery-chain/ praetor/mesh/", "The discovery chains of the service mesh."),
        new(
            "Operator",
            "OperatorClient",
            "operator/ praetor/",
            "Raft peers, autopilot, gossip keys, usage and the cluster version."
        ),
        new(
            "Peerings",
            "PeeringClient",
            "peering exported-services imported-services",
            "Cluster peerings and the services that they share."
        ),
        new("PreparedQueries", "PreparedQueryClient", "query", "Stored searches for healthy instances."),
        new(
            "Sessions",
            "SessionClient",
            "session/",
            "Sessions, which hold locks. `LockClient` creates and renews its own."
        ),
        new("Snapshots", "SnapshotClient", "snapshot praetor/backup-plan", "Snapshots and scheduled backups."),
        new("Status", "StatusClient", "status/", "The addresses of the leader and of the other Raft peers."),
        new("", "PraetorClient", "txn", ""),
    ];

    /// <summary>The longest prefix decides.</summary>
    public static Area FindByPath(string path) =>
        All.SelectMany(area => area.Prefixes.Split(' ').Select(prefix => (area, prefix)))
            .Where(it => path.StartsWith($"/v1/{it.prefix}", StringComparison.Ordinal))
            .OrderByDescending(it => it.prefix.Length)
            .Select(it => it.area)
            .FirstOrDefault()
        ?? throw new InvalidOperationException($"The path {path} belongs to no area. Add its prefix to Area.cs.");
}
