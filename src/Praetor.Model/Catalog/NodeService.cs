using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Catalog;

/// <summary>An instance of a service on a node, as the catalog keeps it.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record NodeService : IRaftIndexed
{
    /// <summary>
    /// The kind is empty for an ordinary service. The other kinds are <c>connect-proxy</c>, <c>mesh-gateway</c>,
    /// <c>terminating-gateway</c>, <c>ingress-gateway</c> and <c>api-gateway</c>.
    /// </summary>
    [JsonField(OmitEmpty = true, GoType = "structs.ServiceKind")]
    public string Kind { get; init; } = "";

    /// <summary>The ID of the service instance, which is unique on its node.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of the service, which all of its instances share.</summary>
    public string Service { get; init; } = "";

    /// <summary>The instance's tags, which queries can filter by.</summary>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>The address of the instance. If the address is empty, use the node's address.</summary>
    public string Address { get; init; } = "";

    /// <summary>Additional addresses of the instance, with keys such as <c>lan</c> and <c>wan</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ServiceAddress>? TaggedAddresses { get; init; }

    /// <summary>The instance's metadata, as key/value pairs that queries can filter by.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The port of the instance, or 0 if the instance has no port.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Value = "EffectivePort")]
    public int Port { get; init; }

    /// <summary>
    /// The named ports of an instance that has several. If you set this list, omit <c>Port</c>. Responses show the
    /// default port in <c>Port</c>, except for <c>/v1/catalog/node/</c> and <c>/v1/catalog/node-services/</c>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<NamedPort>? Ports { get; init; }

    /// <summary>The Unix socket on which the instance listens, instead of an address and port.</summary>
    [JsonField(OmitEmpty = true)]
    public string SocketPath { get; init; } = "";

    /// <summary>The weights of the instance for load balancing, for example in DNS SRV records.</summary>
    public Weights? Weights { get; init; }

    /// <summary>
    /// Whether the agent keeps changes that other clients make to the instance's tags in the catalog.
    /// </summary>
    public bool EnableTagOverride { get; init; }

    /// <summary>The region and zone in which the instance runs.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public Locality? Locality { get; init; }

    /// <summary>The proxy settings, if the instance is a sidecar proxy or a gateway.</summary>
    public ConnectProxyConfig Proxy { get; init; } = ConnectProxyConfig.Empty;

    /// <summary>Defines how the instance takes part in the service mesh.</summary>
    public ServiceConnect Connect { get; init; } = ServiceConnect.Empty;

    /// <summary>Whether it was registered as the sidecar of another service's registration.</summary>
    [JsonField(Ignore = true)]
    [FilterField(Ignore = true)]
    public bool LocallyRegisteredAsSidecar { get; init; }

    /// <inheritdoc cref="Node.PeerName"/>
    public string PeerName { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>The service to which this instance belongs.</summary>
    public ServiceKey Key => new(Service, PeerName);
}
