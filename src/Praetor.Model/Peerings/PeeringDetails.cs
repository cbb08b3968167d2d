using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Peerings;

/// <summary>
/// A peering as agents and clients read it: the stored record with the state of its stream. It has no secret.
/// </summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringDetails : IRaftIndexed
{
    /// <summary>The UUID of the peering. Each of the two clusters has its own ID for the peering.</summary>
    public string ID { get; init; } = "";

    /// <summary>This cluster's name for the peer.</summary>
    public string Name { get; init; } = "";

    /// <summary>The time of the deletion. This field is set while the leader removes the imported data.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? DeletedAt { get; init; }

    /// <summary>Your own key/value pairs for the peering.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>
    /// The state, which is <c>PENDING</c>, <c>ESTABLISHING</c>, <c>ACTIVE</c>, <c>FAILING</c>, <c>DELETING</c> or
    /// <c>TERMINATED</c>.
    /// </summary>
    public string State { get; init; } = "";

    /// <summary>The ID of the peering in the other cluster. Only the dialing cluster has this field.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeerID { get; init; } = "";

    /// <summary>The root certificates of the peer's service mesh, which also verify the peer's servers.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? PeerCAPems { get; init; }

    /// <summary>
    /// The name that the certificates of the peer's servers must have. Only the dialing cluster has this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string PeerServerName { get; init; } = "";

    /// <summary>
    /// The addresses of the peer's servers or mesh gateways. Only the dialing cluster has this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? PeerServerAddresses { get; init; }

    /// <summary>If this list is not empty, the dialer uses only these addresses.</summary>
    [JsonField(Ignore = true)]
    public IReadOnlyList<string>? ManualServerAddresses { get; init; }

    /// <summary>The state of the replication stream between the clusters. Only the leader knows this state.</summary>
    public PeeringStreamStatus StreamStatus { get; init; } = PeeringStreamStatus.Empty;

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>The location of the other cluster.</summary>
    public PeeringRemote Remote { get; init; } = PeeringRemote.Empty;

    /// <summary>Whether neither side has deleted the peering. An active peering may still have no stream.</summary>
    public bool IsActive => DeletedAt is null && State != "TERMINATED";

    /// <summary>Whether this cluster has used the token, and so opens the stream.</summary>
    public bool IsDialer => PeerServerAddresses is { Count: > 0 };
}

/// <summary>The status of a peering's stream on the responding server. Only the leader has streams.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringStreamStatus
{
    /// <summary>The names of the services that this cluster imports from the peer.</summary>
    public IReadOnlyList<string>? ImportedServices { get; init; }

    /// <summary>The names of the services that this cluster exports to the peer.</summary>
    public IReadOnlyList<string>? ExportedServices { get; init; }

    /// <summary>The time of the last heartbeat from the peer.</summary>
    public GoTime? LastHeartbeat { get; init; }

    /// <summary>The time at which the last heartbeat, update or error arrived from the peer.</summary>
    public GoTime? LastReceive { get; init; }

    /// <summary>The time at which the last update was sent to the peer.</summary>
    public GoTime? LastSend { get; init; }

    /// <summary>
    /// The time since which the stream has been down or an update has been rejected. Consul does not have this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? FailingSince { get; init; }

    /// <summary>
    /// The reason why the stream closed, could not be opened, or rejected an update. Consul does not have this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Failure { get; init; } = "";
}

/// <summary>Where the other side of a peering is.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringRemote
{
    /// <summary>The admin partition of a peer that runs Consul Enterprise.</summary>
    public string Partition { get; init; } = "";

    /// <summary>The datacenter name of the peer.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The region and zone of the peer.</summary>
    [JsonField(OmitEmpty = true)]
    public Locality? Locality { get; init; }
}
