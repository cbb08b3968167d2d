using Praetor.Dns.Messages;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>What servers said about a name.</summary>
/// <param name="Code">Anything but <see cref="ResponseCode.NoError"/>: nothing was found, and why.</param>
/// <param name="Instances">The instances of a service.</param>
/// <param name="Node">A node.</param>
/// <param name="ServiceName">The service that has an address.</param>
/// <param name="Address">The virtual address of a service.</param>
/// <param name="Ttl">
/// How long the instances that a prepared query found are good for, seconds; null for those of a service.
/// </param>
/// <param name="Reply">The whole answer of a recursor, which is passed on.</param>
/// <param name="Hosts">
/// The records of the hosts that nodes and instances have for an address, by name; empty for hosts that are not known.
/// Null before anybody looked for them.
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
