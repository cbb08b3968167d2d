using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Catalog;

/// <summary>An instance together with its node, as catalog reads of one service return it.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record ServiceNode : IRaftIndexed
{
    /// <inheritdoc cref="Node.ID"/>
    [JsonField(GoType = "types.NodeID")]
    public string ID { get; init; } = "";

    /// <inheritdoc cref="Node.Name"/>
    public string Node { get; init; } = "";

    /// <inheritdoc cref="Node.Address"/>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="Node.Datacenter"/>
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="Node.TaggedAddresses"/>
    public IReadOnlyDictionary<string, string>? TaggedAddresses { get; init; }

    /// <inheritdoc cref="Node.Meta"/>
    public IReadOnlyDictionary<string, string>? NodeMeta { get; init; }

    /// <inheritdoc cref="NodeService.Kind"/>
    public string ServiceKind { get; init; } = "";

    /// <inheritdoc cref="NodeService.ID"/>
    public string ServiceID { get; init; } = "";

    /// <inheritdoc cref="NodeService.Service"/>
    public string ServiceName { get; init; } = "";

    /// <inheritdoc cref="NodeService.Tags"/>
    public IReadOnlyList<string>? ServiceTags { get; init; }

    /// <inheritdoc cref="NodeService.Address"/>
    public string ServiceAddress { get; init; } = "";

    /// <inheritdoc cref="NodeService.TaggedAddresses"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ServiceAddress>? ServiceTaggedAddresses { get; init; }

    /// <inheritdoc cref="NodeService.Weights"/>
    public Weights ServiceWeights { get; init; } = Weights.Empty;

    /// <inheritdoc cref="NodeService.Meta"/>
    public IReadOnlyDictionary<string, string>? ServiceMeta { get; init; }

    /// <inheritdoc cref="NodeService.Port"/>
    [FilterField(Value = "EffectiveServicePort")]
    public int ServicePort { get; init; }

    /// <inheritdoc cref="NodeService.Ports"/>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<NamedPort>? ServicePorts { get; init; }

    /// <inheritdoc cref="NodeService.SocketPath"/>
    public string ServiceSocketPath { get; init; } = "";

    /// <inheritdoc cref="NodeService.EnableTagOverride"/>
    public bool ServiceEnableTagOverride { get; init; }

    /// <inheritdoc cref="NodeService.Proxy"/>
    public ConnectProxyConfig ServiceProxy { get; init; } = ConnectProxyConfig.Empty;

    /// <inheritdoc cref="NodeService.Connect"/>
    public ServiceConnect ServiceConnect { get; init; } = ServiceConnect.Empty;

    /// <inheritdoc cref="NodeService.Locality"/>
    [FilterField(Ignore = true)]
    public Locality? ServiceLocality { get; init; }

    /// <inheritdoc cref="Node.PeerName"/>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
