using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Services;

namespace Praetor.Model.Catalog;

/// <summary>The service mesh settings of an instance.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true, IgnoresUnknown = true)]
[FilterRecord]
public sealed partial record ServiceConnect
{
    /// <summary>
    /// Whether the application implements the service mesh's mutual TLS (mTLS) itself, without a proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool Native { get; init; }

    /// <summary>
    /// A sidecar proxy to register together with the service. An empty object uses the default settings. Only a
    /// registration with an agent can have this field.
    /// </summary>
    [JsonField(OmitEmpty = true, Aliases = ["sidecar_service"])]
    [FilterField(Ignore = true)]
    public ServiceDefinition? SidecarService { get; init; }

    /// <summary>Describes how proxies reach an instance that was imported from a cluster peer.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public PeeringServiceMeta? PeerMeta { get; init; }
}
