using Google.Protobuf.Collections;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Wire;
using Praetor.Model.Protos;

namespace Praetor.Model.Peerings;

/// <summary>
/// Converts between the records of peerings and the messages of the state and of gRPC. An empty list becomes null, as
/// in Go.
/// </summary>
public static class PeeringMessages
{
    private static readonly long EpochSeconds = GoTime.From(DateTimeOffset.UnixEpoch).Seconds;

    // In the order of the numbers of PeeringState.
    private static readonly string[] States =
    [
        "UNDEFINED",
        "PENDING",
        "ESTABLISHING",
        "ACTIVE",
        "FAILING",
        "DELETING",
        "TERMINATED",
    ];

    public static PeeringDetails ToRecord(this Peering message) =>
        new()
        {
            ID = message.Id,
            Name = message.Name,
            DeletedAt = ToTime(message.DeletedAt),
            Meta =
                message.Meta.Count == 0
                    ? null
                    : WireMap.From(message.Meta.Select(static it => KeyValuePair.Create(it.Key, it.Value))),
            State = States.ElementAtOrDefault((int)message.State) ?? States[0],
            PeerID = message.PeerId,
            PeerCAPems = ToList(message.PeerCaPems),
            PeerServerName = message.PeerServerName,
            PeerServerAddresses = ToList(message.PeerServerAddresses),
            ManualServerAddresses = ToList(message.ManualServerAddresses),
            StreamStatus = message.StreamStatus is { } status ? ToRecord(status) : PeeringStreamStatus.Empty,
            CreateIndex = message.CreateIndex,
            ModifyIndex = message.ModifyIndex,
            Remote = message.Remote is { } remote ? ToRecord(remote) : PeeringRemote.Empty,
        };

    /// <summary>Converts a peering for the Raft log, without the stream status and the indexes.</summary>
    public static Peering ToStored(this PeeringDetails peering) =>
        new()
        {
            Id = peering.ID,
            Name = peering.Name,
            DeletedAt = ToTimestamp(peering.DeletedAt),
            Meta = { peering.Meta?.Select(static it => new TextPair { Key = it.Key, Value = it.Value }) ?? [] },
            State = (PeeringState)Math.Max(0, Array.IndexOf(States, peering.State)),
            PeerId = peering.PeerID,
            PeerCaPems = { peering.PeerCAPems ?? [] },
            PeerServerName = peering.PeerServerName,
            PeerServerAddresses = { peering.PeerServerAddresses ?? [] },
            ManualServerAddresses = { peering.ManualServerAddresses ?? [] },
            Remote = peering.Remote == PeeringRemote.Empty ? null : ToMessage(peering.Remote),
        };

    /// <summary>The message for a reply.</summary>
    public static Peering ToMessage(this PeeringDetails peering)
    {
        var (message, status) = (peering.ToStored(), peering.StreamStatus);
        (message.CreateIndex, message.ModifyIndex) = (peering.CreateIndex, peering.ModifyIndex);
        message.StreamStatus = new StreamStatus
        {
            ImportedServices = { status.ImportedServices ?? [] },
            ExportedServices = { status.ExportedServices ?? [] },
            LastHeartbeat = ToTimestamp(status.LastHeartbeat),
            LastReceive = ToTimestamp(status.LastReceive),
            LastSend = ToTimestamp(status.LastSend),
            FailingSince = ToTimestamp(status.FailingSince),
            Failure = status.Failure,
        };
        return message;
    }

    public static RemoteInfo ToMessage(this PeeringRemote remote) =>
        new()
        {
            Partition = remote.Partition,
            Datacenter = remote.Datacenter,
            Locality = remote.Locality is { } place ? new() { Region = place.Region, Zone = place.Zone } : null,
        };

    private static PeeringRemote ToRecord(RemoteInfo message) =>
        new()
        {
            Partition = message.Partition,
            Datacenter = message.Datacenter,
            Locality = message.Locality is { } place ? new() { Region = place.Region, Zone = place.Zone } : null,
        };

    private static PeeringStreamStatus ToRecord(StreamStatus message) =>
        new()
        {
            ImportedServices = ToList(message.ImportedServices),
            ExportedServices = ToList(message.ExportedServices),
            LastHeartbeat = ToTime(message.LastHeartbeat),
            LastReceive = ToTime(message.LastReceive),
            LastSend = ToTime(message.LastSend),
            FailingSince = ToTime(message.FailingSince),
            Failure = message.Failure,
        };

    private static string[]? ToList(RepeatedField<string> texts) => texts.Count == 0 ? null : [.. texts];

    // The library's own conversion throws for a time out of range, and loses the last two digits.
    private static GoTime? ToTime(Timestamp? time) =>
        time is null
            ? null
            : new GoTime(unchecked(time.Seconds + EpochSeconds), Math.Clamp(time.Nanos, 0, 999_999_999), GoTime.Utc);

    private static Timestamp? ToTimestamp(GoTime? time) =>
        time is { } it
            ? new Timestamp { Seconds = unchecked(it.Seconds - EpochSeconds), Nanos = it.Nanoseconds }
            : null;
}
