using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Changes a configuration entry (<c>ConfigEntry.Apply</c>, <c>ConfigEntry.Delete</c>, log entry 22); snapshots hold
/// the entries in the same form. One raw string with two msgpack values: the entry's kind, by which a reader knows what
/// the entry is, then the request.
/// </summary>
/// <param name="Entry">The entry; of a deletion only kind, name and index count.</param>
/// <param name="Op">One of <see cref="ConfigEntryOp"/>; empty in snapshots.</param>
/// <param name="Datacenter">Where the request was to be answered.</param>
/// <param name="Token">The token of the client.</param>
public sealed record ConfigEntryRequest(ConfigEntry Entry, string Op = "", string Datacenter = "", string Token = "")
    : IServerRequest,
        IWireRecord<ConfigEntryRequest>
{
    /// <inheritdoc/>
    public static ConfigEntryRequest ReadMsgPack(ref MsgPackReader reader)
    {
        var content = reader.ReadRaw();
        var inner = new MsgPackReader(content);
        var kind = inner.ReadString();
        var request = EncodedRecord.Decode(content[inner.Position..], reader.DepthMax);
        var field = request.Field("Entry"u8);
        var entry = field.IsEmpty ? EncodedRecord.Empty : ConfigEntry.ReadContent(field, reader.DepthMax);
        return new ConfigEntryRequest(
            new ConfigEntry(kind, entry),
            request.Text("Op"u8),
            request.Text("Datacenter"u8),
            request.Text("Token"u8)
        );
    }

    /// <inheritdoc/>
    public void WriteMsgPack(ref MsgPackWriter writer)
    {
        var content = new ArrayBufferWriter<byte>();
        var inner = new MsgPackWriter(content);
        inner.WriteString(Entry.Kind);
        inner.WriteMapHeader(4);
        inner.WriteString("Datacenter");
        inner.WriteString(Datacenter);
        inner.WriteString("Entry");
        Entry.WriteContent(ref inner);
        inner.WriteString("Op");
        inner.WriteString(Op);
        inner.WriteString("Token");
        inner.WriteString(Token);
        writer.WriteRaw(content.WrittenSpan);
    }
}

/// <summary>What can be done to a configuration entry. The conditions compare the index of its last change.</summary>
public static class ConfigEntryOp
{
    public const string Upsert = "upsert";
    public const string UpsertCas = "upsert-cas";
    public const string UpsertWithStatusCas = "upsert-with-status-cas";
    public const string Delete = "delete";
    public const string DeleteCas = "delete-cas";
}

/// <summary>Answers <c>ConfigEntry.Delete</c>.</summary>
[WireRecord]
public sealed partial record ConfigEntryDeleteResponse
{
    /// <summary>Whether the condition held.</summary>
    public bool Deleted { get; init; }
}
