using Praetor.Dns.Messages;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>The result of looking up a DNS name.</summary>
/// <param name="Code">The DNS response code.</param>
/// <param name="Instances">The instances of a service.</param>
/// <param name="Node">A node.</param>
/// <param name="ServiceName">The service that a reverse lookup found.</param>
/// <param name="Address">The virtual address of a service.</param>
/// <param name="Ttl">The TTL of a prepared query's result, in seconds. Null for other lookups.</param>
/// <param name="Reply">A recursor's whole response, which is forwarded to the client.</param>
/// <param name="Hosts">
/// The records of each host name that a node or an instance uses as its address. The list is empty for an unknown host.
/// Null until the hosts have been looked up.
/// </param>
internal readonly record struct Found(
    ResponseCode Code,
    IReadOnlyList<CheckServiceNode>? Instances = null,
    Node? Node = null,
    string? ServiceName = null,
    CatalogAddress? Address = null,
    uint? Ttl = null,
    byte[]? Reply = null,
    IReadOnlyDictionary<string, IReadOnlyList<Record>>? Hosts = null
);
