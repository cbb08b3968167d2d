using System.Diagnostics.CodeAnalysis;

namespace Praetor.Foundation.Limits;

/// <summary>The fixed size limits that users can meet. No value depends on memory or load.</summary>
/// <remarks>
/// docs/reference/limits.md is generated from the summaries of the nested classes and their constants, so write those
/// for users. A new limit is Consul's own, or at least ten times the largest legitimate case. The name of a size in
/// bytes ends with <c>Bytes</c>.
/// </remarks>
public static class SizeLimits
{
    private const int KiB = 1024;
    private const int MiB = 1024 * KiB;

    /// <summary>Counts a rejection and returns its error text. Null means that nothing was rejected.</summary>
    [return: NotNullIfNotNull(nameof(error))]
    public static string? Reject(string? error)
    {
        if (error is not null)
        {
            Rejections.Count(RejectionReason.SizeLimit);
        }

        return error;
    }

    /// <summary>An HTTP request whose body is too large gets status 413.</summary>
    public static class Requests
    {
        /// <summary>
        /// The body of an HTTP request, unless the endpoint has a limit of its own. The name of a session or of a
        /// prepared query, and a single tag, have no smaller limit. The name of a KV key is part of the URL, which
        /// <c>http_config.max_header_bytes</c> limits to 1 MiB by default.
        /// </summary>
        public const int BodyBytes = 4 * MiB;

        /// <summary>
        /// The estimated memory of a decoded JSON body. Each object, list or <c>null</c> counts as 1 KiB.
        /// </summary>
        public const int DecodedBodyBytes = 256 * MiB;

        /// <summary>The header lines of a request to the HTTP API. A request with more lines gets status 431.</summary>
        public const int HeaderLines = 1000;

        /// <summary>
        /// The trailers of a request to the HTTP API, to a gRPC port, or over HTTP/1.1 to the built-in proxy. Larger
        /// trailers close the connection, in HTTP/1.1 after status 400.
        /// </summary>
        public const int TrailerBytes = 4 * KiB;

        /// <summary>A request from an agent to a server.</summary>
        public const int RpcBytes = 64 * MiB;

        /// <summary>What a client sends in a TLS handshake, including its certificates.</summary>
        public const int HandshakeBytes = 32 * KiB;

        /// <summary>The body of an ACL login or authorization request.</summary>
        public const int LoginBodyBytes = 256 * KiB;

        /// <summary>
        /// The value of a KV entry. As in Consul, <c>limits.kv_max_value_size</c> changes this limit.
        /// </summary>
        public const int KvValueBytes = 512 * KiB;

        /// <summary>
        /// The body of a transaction. As in Consul, <c>limits.txn_max_req_len</c> changes this limit.
        /// </summary>
        public const int TxnBodyBytes = 512 * KiB;

        /// <summary>The operations in a transaction. Consul has the same limit.</summary>
        public const int TxnOperations = 128;

        /// <summary>The <c>separator</c> parameter of a request that lists KV keys.</summary>
        public const int KvSeparatorBytes = 256;

        /// <summary>The characters in a filter expression.</summary>
        public const int FilterLength = 65_536;

        /// <summary>The nesting levels of parentheses and <c>not</c> in a filter expression.</summary>
        public const int FilterDepth = 100;

        /// <summary>The failover <c>Targets</c> of a prepared query.</summary>
        public const int QueryTargets = 64;
    }

    /// <summary>
    /// These limits apply to the files that you give to an agent or a command, and to standard input. Snapshots have no
    /// size limit.
    /// </summary>
    public static class Files
    {
        /// <summary>
        /// A file such as a configuration, a policy, a template, a certificate, or the value for <c>kv put</c>.
        /// </summary>
        public const int FileBytes = 64 * MiB;

        /// <summary>The input of <c>kv import</c>. To move more data, export each prefix separately.</summary>
        public const int ImportBytes = 512 * MiB;

        /// <summary>The line of standard input that contains a join token or a recovery key.</summary>
        public const int LineBytes = 64 * KiB;

        /// <summary>The nesting levels of blocks and lists in HCL.</summary>
        public const int HclDepth = 200;
    }

    /// <summary>
    /// These limits apply to every token. The leader checks each write, and an agent checks the services and checks
    /// that you register through its HTTP API. The number of instances of a service or of a node has no limit of its
    /// own.
    /// </summary>
    public static class Catalog
    {
        /// <summary>
        /// The name, ID or address of a node or service, the ID of a check, and the name of a config entry.
        /// </summary>
        public const int NameBytes = KiB;

        /// <summary>
        /// The metadata pairs of an agent, a service instance or a config entry. Consul has the same limit.
        /// </summary>
        public const int MetaPairs = 64;

        /// <summary>A metadata key. Consul has the same limit.</summary>
        public const int MetaKeyBytes = 128;

        /// <summary>A metadata value. Consul has the same limit.</summary>
        public const int MetaValueBytes = 512;

        /// <summary>
        /// A node with its addresses and metadata. The most metadata that an agent accepts takes about 40 KiB.
        /// </summary>
        public const int NodeBytes = 512 * KiB;

        /// <summary>
        /// The service instances in one request, as they are stored. This is enough for about 10,000 upstreams. A
        /// terminating gateway counts together with its config entry.
        /// </summary>
        public const int ServiceBytes = 4 * MiB;

        /// <summary>
        /// The names and tags that health checks repeat, summed over the checks of one instance, of one node itself, or
        /// of one request. For example, an instance with 500 bytes of names and tags can have about 10,000 checks.
        /// </summary>
        public const int RepeatedByChecksBytes = 8 * MiB;

        /// <summary>The checks of a session. Each check counts as 64 bytes plus the length of the node name.</summary>
        public const int SessionCheckBytes = 32 * KiB;
    }

    /// <summary>
    /// The leader checks these limits for tokens without <c>mesh:write</c>. To store a larger config entry, use a token
    /// with that permission.
    /// </summary>
    public static class ConfigEntries
    {
        /// <summary>A config entry as it is stored. This is enough for about 6,000 intention sources.</summary>
        public const int EntryBytes = MiB;

        /// <summary>The objects in a config entry. The HTTP API applies this limit to every token.</summary>
        public const int Objects = 25_000;

        /// <summary>
        /// The <c>JWT</c> and <c>Meta</c> fields of <c>service-intentions</c>, multiplied by the number of sources.
        /// </summary>
        public const int RepeatedBySourcesBytes = 2 * MiB;

        /// <summary>
        /// What <c>service-defaults</c> adds to each proxy. <c>UpstreamConfig.Defaults</c> counts again for each
        /// override, so about 400 overrides with full defaults fit.
        /// </summary>
        public const int PerProxyBytes = 256 * KiB;

        /// <summary>
        /// What <c>service-defaults</c> adds to each upstream: <c>UpstreamConfig.Defaults</c> and the largest override.
        /// </summary>
        public const int PerUpstreamBytes = KiB;

        /// <summary>
        /// The subsets of a resolver. A subset counts as 8 if its filter uses <c>matches</c> or has more than 1,024
        /// characters.
        /// </summary>
        public const int Subsets = 128;

        /// <summary>A discovery chain. This is enough for about 2,000 routes.</summary>
        public const int ChainBytes = 2 * MiB;

        /// <summary>
        /// All discovery chains of a datacenter, without the first 16 KiB of each chain. This is enough for 1,000
        /// routers with 50 routes each.
        /// </summary>
        public const int AllChainsBytes = 32 * MiB;
    }

    /// <summary>
    /// The leader checks these limits for every token. Config entries that a Consul leader has accepted are stored
    /// regardless, but reading a chain that exceeds a limit returns an error.
    /// </summary>
    public static class DiscoveryChains
    {
        /// <summary>
        /// A compiled discovery chain. A router with 1,000 routes to different services takes about 1 MiB. Nested
        /// splitters multiply their splits.
        /// </summary>
        public const int Bytes = 8 * MiB;

        /// <summary>The nesting levels of splitters.</summary>
        public const int SplitterDepth = 100;
    }

    /// <summary>
    /// These sizes result from many registrations and config entries, so they are checked when the configuration of a
    /// proxy is generated. The agent reports errors of xDS in its log and in <c>/v1/praetor/proxies</c>.
    /// </summary>
    public static class Proxies
    {
        /// <summary>The clusters, the routes, or one list of endpoints of one upstream.</summary>
        public const int UpstreamBytes = 4 * MiB;

        /// <summary>
        /// The routes of an ingress or API gateway to one service, counted for each port, match and host name.
        /// </summary>
        public const int GatewayRouteBytes = 8 * MiB;

        /// <summary>
        /// All clusters, listeners and routes of one proxy. This is enough for more than 5,000 typical services.
        /// </summary>
        public const int ConfigurationBytes = 128 * MiB;

        /// <summary>The settings that config entries add to all upstreams of one proxy.</summary>
        public const int CentralUpstreamBytes = 4 * MiB;

        /// <summary>
        /// The settings that config entries add to all proxies in one response with <c>?merge-central-config</c>.
        /// </summary>
        public const int CentralResponseBytes = 8 * MiB;
    }

    /// <summary>
    /// These limits apply to what one peered cluster sends. The leader rejects a resource that exceeds a limit and
    /// keeps its previous version. <c>praetor peering read</c> shows the error.
    /// </summary>
    public static class Peers
    {
        /// <summary>One message. Consul has the same limit. A larger message closes the stream.</summary>
        public const int MessageBytes = 8 * MiB;

        /// <summary>One service instance with its node and checks.</summary>
        public const int InstanceBytes = 256 * KiB;

        /// <summary>The instances of one service.</summary>
        public const int InstancesOfService = 50_000;

        /// <summary>
        /// The instances on one node. The node of a mesh gateway has one instance for each exported service.
        /// </summary>
        public const int InstancesOfNode = 10_000;

        /// <summary>The checks of one instance. Consul merges the checks of an exported instance into one.</summary>
        public const int ChecksOfInstance = 8;

        /// <summary>The exported services, and the virtual IP addresses that they use.</summary>
        public const int Names = 50_000;

        /// <summary>The names of all exported services together.</summary>
        public const int NamesBytes = 2 * MiB;

        /// <summary>The root certificates in the trust bundle.</summary>
        public const int Roots = 128;

        /// <summary>The addresses of the servers or mesh gateways.</summary>
        public const int Addresses = 1024;

        /// <summary>
        /// All imported instances, which is about 150,000 of typical size. The state quota can limit imports earlier.
        /// </summary>
        public const int StoredBytes = 256 * MiB;
    }
}
