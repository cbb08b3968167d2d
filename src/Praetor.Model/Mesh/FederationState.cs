using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The mesh gateways of one datacenter, through which the others reach it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record FederationState : IRaftIndexed
{
    public string Datacenter { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<CheckServiceNode>? MeshGateways { get; init; }

    public GoTime UpdatedAt { get; init; } = GoTime.Zero;

    /// <summary>The index of its last change in the primary datacenter, by which the others replicate it.</summary>
    public ulong PrimaryModifyIndex { get; init; }

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }
}

/// <summary>Changes a federation state (log entry 30); snapshots hold the states in the same form.</summary>
[WireRecord]
public sealed partial record FederationStateRequest : WriteRequest, IServerRequest
{
    public const string Upsert = "upsert";
    public const string Delete = "delete";

    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary><see cref="Upsert"/> or <see cref="Delete"/>.</summary>
    public string Op { get; init; } = "";

    public StoredRecord<FederationState>? State { get; init; }
}
