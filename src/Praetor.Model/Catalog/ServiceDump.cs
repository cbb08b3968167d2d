using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Asks for the instances of all services.</summary>
[WireRecord]
public sealed partial record ServiceDumpRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string ServiceKind { get; init; } = "";

    /// <summary>
    /// Whether to filter by <see cref="ServiceKind"/>. The flag is needed because the empty string is a valid kind.
    /// </summary>
    public bool UseServiceKind { get; init; }

    /// <summary>Whether gateways are left out of the reply. Consul 1.16 does not know the field.</summary>
    [WireField(OmitEmpty = true)]
    public bool NodesOnly { get; init; }

    public QuerySource Source { get; init; } = QuerySource.Empty;

    /// <summary>The peer whose imported instances are read, or empty for local instances.</summary>
    public string PeerName { get; init; } = "";
}

/// <summary>The reply of <c>Internal.ServiceDump</c>.</summary>
[WireRecord]
public sealed partial record ServiceDump : QueryMeta
{
    public IReadOnlyList<CheckServiceNode>? Nodes { get; init; }

    /// <summary>The instances imported from peers.</summary>
    public IReadOnlyList<CheckServiceNode>? ImportedNodes { get; init; }

    /// <summary>Which gateway serves which service.</summary>
    public IReadOnlyList<GatewayService>? Gateways { get; init; }
}
