using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Peerings;

/// <summary>A peering as agents and clients read it: the stored record with the state of its stream. It has no secret.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringDetails : IRaftIndexed
{
    /// <summary>A UUID. Each side of a peering has its own.</summary>
    public string ID { get; init; } = "";

    /// <summary>This cluster's name for the peer.</summary>
    public string Name { get; init; } = "";

    /// <summary>Set while the leader removes what was imported.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? DeletedAt { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The name of a <see cref="Protos.PeeringState"/> in upper case, such as <c>ACTIVE</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>At the dialer: the <see cref="ID"/> on the other side.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeerID { get; init; } = "";

    /// <summary>The roots of the peer's mesh, which also vouch for its servers.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? PeerCAPems { get; init; }

    /// <summary>At the dialer: the name that the certificates of the peer's servers must have.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeerServerName { get; init; } = "";

    /// <summary>At the dialer: the addresses of the peer's servers or mesh gateways.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? PeerServerAddresses { get; init; }

    /// <summary>At the dialer: if there are any, only these are dialed.</summary>
    [JsonField(Ignore = true)]
    public IReadOnlyList<string>? ManualServerAddresses { get; init; }

    public PeeringStreamStatus StreamStatus { get; init; } = PeeringStreamStatus.Empty;

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    public PeeringRemote Remote { get; init; } = PeeringRemote.Empty;

    /// <summary>Whether neither side has deleted it. It may have no stream nevertheless.</summary>
    public bool IsActive => DeletedAt is null && State != "TERMINATED";

    /// <summary>Whether this cluster has used the token, and so opens the stream.</summary>
    public bool IsDialer => PeerServerAddresses is { Count: > 0 };
}

/// <summary>What the server that answers knows of the stream of a peering. Only the leader has streams.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringStreamStatus
{
    public IReadOnlyList<string>? ImportedServices { get; init; }

    public IReadOnlyList<string>? ExportedServices { get; init; }

    public GoTime? LastHeartbeat { get; init; }

    /// <summary>The last heartbeat, resource or error that was received.</summary>
    public GoTime? LastReceive { get; init; }

    /// <summary>The last resource that was sent.</summary>
    public GoTime? LastSend { get; init; }

    /// <summary>Since when there has been no stream although there should be one, or an update has been refused. Not in Consul.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? FailingSince { get; init; }

    /// <summary>Why the last stream ended, the last attempt to open one failed, or an update was refused. Not in Consul.</summary>
    [JsonField(OmitEmpty = true)]
    public string Failure { get; init; } = "";
}

/// <summary>Where the other side of a peering is.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringRemote
{
    /// <summary>Empty unless the peer is a partition of Consul Enterprise.</summary>
    public string Partition { get; init; } = "";

    public string Datacenter { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public Locality? Locality { get; init; }
}
