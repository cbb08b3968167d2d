using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Assigns additional virtual IP addresses to a service (<c>Internal.AssignManualServiceVIPs</c>).</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ManualVirtualIPsRequest : IServerRequest
{
    [JsonField(Ignore = true)]
    public string Datacenter { get; init; } = "";

    [JsonField(Ignore = true)]
    public string Token { get; init; } = "";

    public string Service { get; init; } = "";

    /// <summary>IPv4 addresses, which replace those that the service was given before.</summary>
    public IReadOnlyList<string>? ManualVIPs { get; init; }
}

/// <summary>The reply of <c>Internal.AssignManualServiceVIPs</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ManualVirtualIPsReply
{
    /// <summary>False if the service has no virtual address of its own; nothing has changed then.</summary>
    public bool Found { get; init; }

    /// <summary>The services that had one of the addresses.</summary>
    public IReadOnlyList<PeeredServiceName>? UnassignedFrom { get; init; }
}
