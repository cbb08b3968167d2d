using System.Buffers;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Protos;
using Praetor.State;

namespace Praetor.Server.Tests.Commands;

/// <summary>The records of a <c>state.bin</c>, each under a name by which it is found in another one.</summary>
internal static class ConsulState
{
    /// <summary>What the cluster of <see cref="ConsulLog"/> held at entry 432.</summary>
    public static byte[] Captured { get; } =
        File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Captures", "consul-1.16.4-state.bin"));

    public static byte[] Save(StateStore store, ulong index)
    {
        var output = new ArrayBufferWriter<byte>();
        foreach (var record in store.View().EncodeRecords(index))
        {
            output.Write(record.Span);
        }

        return output.WrittenSpan.ToArray();
    }

    /// <summary>Records by name, in their order; the values with their maps in order, in hexadecimal digits.</summary>
    public static List<KeyValuePair<string, string>> Records(byte[] state)
    {
        var records = new List<KeyValuePair<string, string>>();
        var header = new MsgPackReader(state);
        header.Skip();
        var position = header.Position;
        while (position < state.Length)
        {
            var type = (MessageType)state[position++];
            var reader = new MsgPackReader(state.AsSpan(position));
            reader.Skip();
            var (name, value) = Describe(type, state.AsSpan(position, reader.Position));
            records.Add(new($"{MessageTypes.GetName(type)} {name}".TrimEnd(), Convert.ToHexStringLower(value)));
            position += reader.Position;
        }

        return records;
    }

    private static (string Name, byte[] Value) Describe(MessageType type, ReadOnlySpan<byte> value)
    {
        switch (type)
        {
            case MessageType.Register:
                var registration = WireRecords.Decode<RegisterRequest>(value);
                return (
                    $"{registration.PeerName}/{registration.Node}/{registration.Service?.ID}/{registration.Check?.CheckID}",
                    // Consul 1.16 leaves a node's locality out of snapshots.
                    WireRecords.Encode(registration with { Locality = null })
                );
            case MessageType.Kvs or MessageType.Tombstone:
                return (
                    WireRecords.Decode<DirEntry>(value).Key.ToString(),
                    EncodedRecord.Decode(value).Encoded.ToArray()
                );
            case MessageType.ConfigEntry:
                var entry = WireRecords.Decode<ConfigEntryRequest>(value);
                // The hash of intentions that came through the old interface is Consul's own.
                var content =
                    entry.Entry.Kind == ConfigEntryKinds.ServiceIntentions
                        ? entry.Entry.Content.With("Hash"u8, 0)
                        : WithSortedConditions(entry.Entry.Content);
                return (
                    $"{entry.Entry.Kind} {entry.Entry.Name}",
                    WireRecords.Encode(entry with { Entry = entry.Entry with { Content = content } })
                );
            case MessageType.CoordinateBatchUpdate:
                var reader = new MsgPackReader(value);
                reader.EnterArray();
                return (Model.Coordinates.Coordinate.ReadMsgPack(ref reader).Node, value.ToArray());
            case MessageType.PeeringWrite or MessageType.PeeringTrustBundleWrite or MessageType.PeeringSecretsWrite:
                return ("", value.ToArray());
            case MessageType.ResourceOperation:
                var resource = ResourceMessage.Parser.ParseFrom(new MsgPackReader(value).ReadRaw());
                // Go writes the maps of metadata and status in any order.
                resource.Metadata.SortBy(static pair => pair.Key);
                resource.Status.SortBy(static pair => pair.Key);
                return (resource.Id.Name, resource.ToByteArray());
            case MessageType.FreeVirtualIP:
                return (WireRecords.Decode<FreeVirtualIP>(value).IsCounter ? "counter" : "", value.ToArray());
            default:
                var record = EncodedRecord.Decode(value);
                return (ReadName(record), record.Encoded.ToArray());
        }
    }

    /// <summary>
    /// Consul's leader sorts the conditions of a status after it has stored them; its followers keep the order of the
    /// entry.
    /// </summary>
    private static EncodedRecord WithSortedConditions(EncodedRecord entry)
    {
        if (entry.Record("Status"u8) is not { } status || !status.Has("Conditions"u8))
        {
            return entry;
        }

        var sorted = status
            .Records("Conditions"u8)
            .OrderBy(it => Convert.ToHexString(it.Encoded), StringComparer.Ordinal);
        return entry.WithEncoded("Status"u8, status.With("Conditions"u8, [.. sorted]).Encoded);
    }

    private static string ReadName(EncodedRecord record)
    {
        foreach (var field in (string[])["AccessorID", "ID", "Key", "Name"])
        {
            if (record.Text(System.Text.Encoding.UTF8.GetBytes(field)) is { Length: > 0 } name)
            {
                return name;
            }
        }

        return record.Record("State"u8)?.Text("Datacenter"u8)
            ?? record.Record("Service"u8)?.Record("ServiceName"u8)?.Text("Name"u8)
            ?? "";
    }
}
