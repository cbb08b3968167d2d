using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Changes a config entry (<c>ConfigEntry.Apply</c>, <c>ConfigEntry.Delete</c>, log entry 22). Snapshots use the same
/// format: a raw string with two msgpack values. The kind comes first, so that a reader knows how to decode the request
/// that follows.
/// </summary>
/// <param name="Entry">The config entry. A deletion uses only its kind, name and index.</param>
/// <param name="Op">One of <see cref="ConfigEntryOp"/>; empty in snapshots.</param>
/// <param name="Datacenter">The datacenter that handles the request.</param>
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

/// <summary>The operations on a config entry. The check-and-set operations compare its <c>ModifyIndex</c>.</summary>
public static class ConfigEntryOp
{
    public const string Upsert = "upsert";
    public const string UpsertCas = "upsert-cas";
    public const string UpsertWithStatusCas = "upsert-with-status-cas";
    public const string Delete = "delete";
    public const string DeleteCas = "delete-cas";
}

/// <summary>The reply of <c>ConfigEntry.Delete</c>.</summary>
[WireRecord]
public sealed partial record ConfigEntryDeleteResponse
{
    /// <summary>False if a check-and-set failed.</summary>
    public bool Deleted { get; init; }
}
