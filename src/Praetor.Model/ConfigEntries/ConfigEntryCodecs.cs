using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The codecs of replies that contain config entries. Each reply is a raw string with several msgpack values. The kind
/// precedes the config entries, so that a reader knows how to decode them.
/// </summary>
internal static class ConfigEntryCodecs
{
    /// <summary>
    /// Encodes the kind (empty if there is no config entry), the config entry and the query metadata.
    /// </summary>
    public static readonly WireCodec<ConfigEntryResponse> One = InRaw(WriteOne, ReadOne);

    /// <summary>
    /// Encodes the count, the kind, and one record that contains both the config entries and the query metadata.
    /// </summary>
    public static readonly WireCodec<IndexedConfigEntries> OfKind = InRaw(WriteOneKind, ReadOneKind);

    /// <summary>Encodes the count, each config entry preceded by its kind, and the query metadata.</summary>
    public static readonly WireCodec<IndexedGenericConfigEntries> OfKinds = InRaw(WriteAllKinds, ReadAllKinds);

    /// <summary>Wraps a record in a raw string, as Consul does for types with a custom encoder.</summary>
    public static WireCodec<T> Wrapped<T>()
        where T : IWireRecord<T> =>
        new(
            static (ref writer, value) => writer.WriteRaw(WireRecords.Encode(value)),
            static (ref reader) => WireRecords.Decode<T>(reader.ReadRaw())
        );

    /// <summary>
    /// Encodes the content twice, the first time to measure its length. A buffer for all config entries would not be
    /// charged to a memory budget.
    /// </summary>
    private static WireCodec<T> InRaw<T>(MsgPackWrite<T> writeContent, MsgPackRead<T> read)
    {
        var content = new WireCodec<T>(writeContent, read);
        return new(
            (ref writer, reply) =>
            {
                writer.WriteRawHeader(checked((int)content.MeasureLength(reply)));
                content.Write(ref writer, reply);
            },
            read
        );
    }

    private static void WriteOne(ref MsgPackWriter writer, ConfigEntryResponse reply)
    {
        writer.WriteString(reply.Entry?.Kind ?? "");
        reply.Entry?.WriteContent(ref writer);
        new PlainQueryMeta(reply).WriteMsgPack(ref writer);
    }

    private static ConfigEntryResponse ReadOne(ref MsgPackReader reader)
    {
        var content = reader.ReadRaw();
        var inner = new MsgPackReader(content);
        var kind = inner.ReadString();
        var entry = kind.Length == 0 ? null : ReadEntry(kind, content, ref inner);
        return new ConfigEntryResponse(PlainQueryMeta.ReadMsgPack(ref inner)) { Entry = entry };
    }

    private static void WriteOneKind(ref MsgPackWriter writer, IndexedConfigEntries reply)
    {
        // The entries take the place of the empty list.
        var record = EncodedRecord
            .From(new PlainQueryMeta(reply))
            .With("Kind"u8, reply.Kind)
            .WithEncoded("Entries"u8, [0x90]);
        _ = record.Encoded.Overlaps(record.Field("Entries"u8), out var place);
        writer.WriteInt64(reply.Entries.Count);
        writer.WriteString(reply.Kind);
        writer.WriteEncoded(record.Encoded[..place]);
        writer.WriteArrayHeader(reply.Entries.Count);
        foreach (var entry in reply.Entries)
        {
            entry.WriteContent(ref writer);
        }

        writer.WriteEncoded(record.Encoded[(place + 1)..]);
    }

    private static IndexedConfigEntries ReadOneKind(ref MsgPackReader reader)
    {
        var content = reader.ReadRaw();
        var inner = new MsgPackReader(content);
        inner.Skip();
        var kind = inner.ReadString();
        var meta = WireRecords.Decode<PlainQueryMeta>(inner.Unread);
        var entries = new List<ConfigEntry>();
        for (var fields = inner.EnterMap(); fields > 0; fields--)
        {
            if (!inner.ReadRaw().SequenceEqual("Entries"u8))
            {
                inner.Skip();
                continue;
            }

            for (var left = inner.EnterArray(); left > 0; left--)
            {
                entries.Add(ReadEntry(kind, content, ref inner));
            }

            break;
        }

        return new IndexedConfigEntries(meta) { Kind = kind, Entries = entries };
    }

    private static void WriteAllKinds(ref MsgPackWriter writer, IndexedGenericConfigEntries reply)
    {
        writer.WriteInt64(reply.Entries.Count);
        foreach (var entry in reply.Entries)
        {
            writer.WriteString(entry.Kind);
            entry.WriteContent(ref writer);
        }

        new PlainQueryMeta(reply).WriteMsgPack(ref writer);
    }

    private static IndexedGenericConfigEntries ReadAllKinds(ref MsgPackReader reader)
    {
        var content = reader.ReadRaw();
        var inner = new MsgPackReader(content);
        var entries = new List<ConfigEntry>();
        for (var left = inner.ReadInt32(); left > 0; left--)
        {
            var kind = inner.ReadString();
            entries.Add(ReadEntry(kind, content, ref inner));
        }

        return new IndexedGenericConfigEntries(PlainQueryMeta.ReadMsgPack(ref inner)) { Entries = entries };
    }

    private static ConfigEntry ReadEntry(string kind, ReadOnlySpan<byte> source, ref MsgPackReader reader)
    {
        var start = reader.Position;
        reader.Skip();
        return new ConfigEntry(kind, ConfigEntry.ReadContent(source[start..reader.Position]));
    }
}
