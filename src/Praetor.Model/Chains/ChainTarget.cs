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
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    [JsonField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public Locality? Locality { get; init; }

    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    public ServiceSubset Subset { get; init; } = ConfigEntries.Routing.ServiceSubset.Empty;

    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary>Whether <see cref="Sni"/> is a name outside the mesh.</summary>
    [JsonField(OmitEmpty = true)]
    public bool External { get; init; }

    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public string Sni { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }
}
