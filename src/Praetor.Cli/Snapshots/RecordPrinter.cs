using System.Buffers;
using System.Text.Json;
using Praetor.Cli.Output;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Operations;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// A stream that prints each record of a snapshot's state as a line of JSON: <c>{"Data":{...},"Type":"KVS"}</c>.
/// </summary>
/// <param name="output">Gets the lines.</param>
internal sealed class RecordPrinter(CommandOutput output) : RecordStream
{
    private readonly ArrayBufferWriter<byte> _line = new();

    /// <summary>Prints the archive's metadata.</summary>
    public void PrintMeta(JsonElement meta) => Print("SnapshotHeader", meta.WriteTo);

    private protected override void OnRecord(MessageType type, ReadOnlySpan<byte> record)
    {
        var copy = record.ToArray();
        Print(MessageTypes.GetName(type), json => Write(json, type, copy));
    }

    private static void Write(Utf8JsonWriter json, MessageType type, byte[] record)
    {
        switch (type)
        {
            // KV values are always bytes, even if they look like text.
            case MessageType.Kvs or MessageType.Tombstone:
                WireRecords.Decode<DirEntry>(record).WriteJson(json);
                break;
            case MessageType.ConfigEntry:
                var entry = new MsgPackReader(WireRecords.Decode<ConfigEntryRequest>(record).Entry.Content.Encoded);
                json.WriteStartObject();
                json.WritePropertyName("Entry");
                RecordJson.Write(json, ref entry);
                json.WriteEndObject();
                break;
            default:
                var reader = new MsgPackReader(record);
                RecordJson.Write(json, ref reader);
                break;
        }
    }

    private void Print(string type, Action<Utf8JsonWriter> write)
    {
        _line.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_line, GoJson.Compact))
        {
            json.WriteStartObject();
            json.WritePropertyName("Data");
            write(json);
            json.WriteString("Type", type);
            json.WriteEndObject();
        }

        output.Write(_line.WrittenSpan);
        output.Write("\n"u8);
    }
}
