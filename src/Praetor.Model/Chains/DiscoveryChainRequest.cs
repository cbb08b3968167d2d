using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Model.Chains;

/// <summary>Asks for the discovery chain of a service.</summary>
[WireRecord]
public sealed partial record DiscoveryChainRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string Name { get; init; } = "";

    /// <summary>The datacenter of the targets, or empty for the server's datacenter.</summary>
    public string EvaluateInDatacenter { get; init; } = "";

    public string EvaluateInNamespace { get; init; } = "";

    public string EvaluateInPartition { get; init; } = "";

    public MeshGatewayConfig OverrideMeshGateway { get; init; } = MeshGatewayConfig.Empty;

    public string OverrideProtocol { get; init; } = "";

    public GoDuration OverrideConnectTimeout { get; init; }
}

/// <summary>The body of <c>POST /v1/discovery-chain/</c>: settings that override config entries.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ChainOverrides
{
    /// <summary>Replaces the mesh gateway mode from the config entries.</summary>
    public MeshGatewayConfig OverrideMeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>Replaces the protocol from the config entries.</summary>
    public string OverrideProtocol { get; init; } = "";

    /// <summary>Replaces the connect timeout from the config entries.</summary>
    public GoDuration OverrideConnectTimeout { get; init; }
}

/// <summary>The reply of <c>DiscoveryChain.Get</c>.</summary>
[WireRecord]
public sealed partial record DiscoveryChainReply : QueryMeta
{
    public DiscoveryChain? Chain { get; init; }
}
