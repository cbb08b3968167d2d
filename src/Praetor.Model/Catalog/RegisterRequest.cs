using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// Registers a node, optionally with a service instance and checks (<c>Catalog.Register</c>, log entry 0).
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record RegisterRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter whose catalog is changed. The default is the agent's datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="Node.ID"/>
    [JsonField(GoType = "types.NodeID")]
    public string ID { get; init; } = "";

    /// <summary>The name of the node. This field is required.</summary>
    public string Node { get; init; } = "";

    /// <inheritdoc cref="Node.Address"/>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="Node.TaggedAddresses"/>
    public IReadOnlyDictionary<string, string>? TaggedAddresses { get; init; }

    /// <inheritdoc cref="Node.Meta"/>
    public IReadOnlyDictionary<string, string>? NodeMeta { get; init; }

    /// <summary>A service instance to register on the node.</summary>
    public NodeService? Service { get; init; }

    /// <summary>One health check to register.</summary>
    public HealthCheck? Check { get; init; }

    /// <summary>Several health checks to register.</summary>
    [JsonField(GoType = "structs.HealthChecks")]
    public IReadOnlyList<HealthCheck>? Checks { get; init; }

    /// <summary>Whether an existing node keeps its address and metadata.</summary>
    public bool SkipNodeUpdate { get; init; }

    /// <inheritdoc cref="Node.Locality"/>
    public Locality? Locality { get; init; }

    /// <summary>The servers use this field for data from cluster peers. Leave it empty.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
