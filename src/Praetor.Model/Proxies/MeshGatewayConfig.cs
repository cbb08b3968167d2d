using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>How other datacenters are reached.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record MeshGatewayConfig
{
    /// <summary>
    /// With <c>local</c>, traffic leaves through a mesh gateway of the source's datacenter. With <c>remote</c>, traffic
    /// goes to a mesh gateway of the destination's datacenter. With <c>none</c>, traffic goes directly to the
    /// instances.
    /// </summary>
    [JsonField(OmitEmpty = true, GoType = "structs.MeshGatewayMode")]
    public string Mode { get; init; } = "";
}
