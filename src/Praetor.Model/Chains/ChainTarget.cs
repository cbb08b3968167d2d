using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Proxies;

namespace Praetor.Model.Chains;

/// <summary>A set of instances at which a discovery chain ends, and how a proxy connects to them.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainTarget
{
    /// <inheritdoc cref="ServiceResolver.ConnectTimeout"/>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    /// <summary>The key of this target in the chain's <c>Targets</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    /// <summary>The name of the service that receives the traffic.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The name of the subset. An empty name means all instances.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <inheritdoc cref="DiscoveryChain.Namespace"/>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <inheritdoc cref="DiscoveryChain.Partition"/>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The datacenter of the instances.</summary>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <summary>The cluster peer from which the instances are imported.</summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    /// <summary>The region and zone of the cluster peer. Only a Consul server sets this field.</summary>
    [JsonField(OmitEmpty = true)]
    public Locality? Locality { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>The definition of the subset in <c>ServiceSubset</c>.</summary>
    public ServiceSubset Subset { get; init; } = ConfigEntries.Routing.ServiceSubset.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.TransparentProxy"/>
    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary>Whether <c>SNI</c> is a name outside the service mesh.</summary>
    [JsonField(OmitEmpty = true)]
    public bool External { get; init; }

    /// <summary>The TLS server name that proxies send to the target.</summary>
    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public string Sni { get; init; } = "";

    /// <summary>The name of the target in a proxy's configuration.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <inheritdoc cref="ServiceResolver.PrioritizeByLocality"/>
    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }
}
