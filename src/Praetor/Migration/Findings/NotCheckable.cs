namespace Praetor.Migration.Findings;

/// <summary>
/// A difference that can hurt a migration, and that neither the HTTP API nor the configuration files show.
/// </summary>
/// <param name="Subject">
/// The title of the difference. It is also the first cell of a row in the table of docs/howto/move-from-consul.md.
/// </param>
/// <param name="Page">The page in docs/compatibility that has the details.</param>
internal sealed record NotCheckable(string Subject, string Advice, string Page)
{
    public static IReadOnlyList<NotCheckable> All { get; } =
    [
        new(
            "Other agents and datacenters",
            "Run this command on each node with its configuration directory, and in each datacenter.",
            "configuration.md"
        ),
        new(
            "Raft data",
            "Move raft/ and node-id out of the data directory whenever a server goes back from Praetor to Consul.",
            "servers.md"
        ),
        new(
            "Health checks",
            "HTTP checks ignore proxy variables and fail on invalid response headers.",
            "services-and-checks.md"
        ),
        new(
            "Dashboards and alerts",
            "Go runtime metrics change or are missing, and followers report consul.autopilot.healthy as NaN.",
            "metrics.md"
        ),
        new(
            "Size and rate of requests",
            "Praetor limits requests where Consul does not. To check the quota of the state, add -server-memory-mb.",
            "http.md"
        ),
        new(
            "Clients and scripts",
            "Cross-origin writes from browsers and some malformed requests are rejected. Some commands and DNS responses differ.",
            "http.md"
        ),
        new(
            "Host names of the HTTP API",
            "Over plain HTTP on a loopback address, Praetor rejects a public DNS name in the Host header. If a local reverse proxy forwards such a name, list it in http_config.allowed_hosts.",
            "http.md"
        ),
        new(
            "Transactions and deletions",
            "An invalid cas fails its whole transaction, and a transaction cannot evade a lock delay. A deletion of exported-services must name the primary datacenter.",
            "servers.md"
        ),
        new(
            "The tokens that clients use",
            "Replacing a record needs permission for that record, and every request for a leaf certificate needs service:write. Reading an inline certificate needs more than operator:read.",
            "access-control.md"
        ),
        new(
            "External credentials",
            "Praetor skips Ed25519 keys of identity providers, and does not support AWS SSO profiles or exec in a kubeconfig.",
            "access-control.md"
        ),
        new(
            "Certificates from outside",
            "Server certificates must come from a CA in the agent's own files. Signing requests are validated more strictly.",
            "tls.md"
        ),
        new(
            "Generated proxy configuration",
            "Praetor blocks extensions that use a neighbour's port, and omits some header changes of exported services. After you have migrated an agent, read the notes in its /v1/praetor/proxies.",
            "xds.md"
        ),
        new(
            "Proxies and their wrappers",
            "The built-in proxy obeys config entries if the agent has a gRPC port. A wrapper for Envoy must pass on file descriptors.",
            "proxy.md"
        ),
        new("Cluster peers", "Praetor rejects invalid or oversized updates from a peer.", "peering.md"),
        new("Operating system", "Only Linux on x64 is fully tested.", "platforms.md"),
    ];
}
