using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>
/// Stores the chunks of incomplete commands in one record, which is written even if it is empty. The record maps each
/// command's number to its list of chunks, with nil for a missing chunk.
/// </summary>
internal sealed class ChunkingSection() : SnapshotSection(MessageType.ChunkingState)
{
    public override IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ArrayBufferWriter<byte> output)
    {
        var chunks = StateView.ToList(Schema.Chunks.Prefix(view, []));
        yield return Record(output, chunks, Write);
    }

    public override void Put(StoreTransaction content, ReadOnlySpan<byte> value)
    {
        var reader = new MsgPackReader(value);
        for (var fields = reader.EnterMap(); fields > 0; fields--)
        {
            if (reader.ReadString() != "ChunkMap")
            {
                reader.Skip();
                continue;
            }

            for (var commands = reader.EnterMap(); commands > 0; commands--)
            {
                reader.Skip();
                for (var parts = reader.EnterArray(); parts > 0; parts--)
                {
                    if (!reader.TryReadNil())
                    {
                        Schema.Chunks.Put(content, ReadChunk(ref reader));
                    }
                }

                reader.Leave();
            }

            reader.Leave();
        }

        reader.Leave();
    }

    private static void Write(List<CommandChunk> chunks, IBufferWriter<byte> output)
    {
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(1);
        writer.WriteString("ChunkMap");
        var commands = chunks.GroupBy(chunk => chunk.OpNum).ToList();
        writer.WriteMapHeader(commands.Count);
        foreach (var command in commands)
        {
            writer.WriteUInt64(command.Key);
            var parts = command.ToDictionary(chunk => chunk.SequenceNum);
            var count = command.First().Count;
            writer.WriteArrayHeader((int)count);
            for (var place = 0u; place < count; place++)
            {
                if (parts.TryGetValue(place, out var chunk))
                {
                    WriteChunk(writer, chunk);
                }
                else
                {
                    writer.WriteNil();
                }
            }
        }
    }

    private static void WriteChunk(MsgPackWriter writer, CommandChunk chunk)
    {
        writer.WriteMapHeader(5);
        writer.WriteString("Data");
        writer.WriteRaw(chunk.Data);
        writer.WriteString("NumChunks");
        writer.WriteUInt64(chunk.Count);
        writer.WriteString("OpNum");
        writer.WriteUInt64(chunk.OpNum);
        writer.WriteString("SequenceNum");
        writer.WriteUInt64(chunk.SequenceNum);
        writer.WriteString("Term");
        writer.WriteUInt64(chunk.Term);
    }

    private static CommandChunk ReadChunk(ref MsgPackReader reader)
    {
        var chunk = new CommandChunk(0, 0, 0, 0, []);
        for (var fields = reader.EnterMap(); fields > 0; fields--)
        {
            switch (reader.ReadString())
            {
                case "Data":
                    chunk = chunk with { Data = reader.ReadBytes() ?? [] };
                    break;
                case "NumChunks":
                    chunk = chunk with { Count = reader.ReadUInt32() };
                    break;
                case "OpNum":
                    chunk = chunk with { OpNum = reader.ReadUInt64() };
                    break;
                case "SequenceNum":
                    chunk = chunk with { SequenceNum = reader.ReadUInt32() };
                    break;
                case "Term":
                    chunk = chunk with { Term = reader.ReadUInt64() };
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        reader.Leave();
        return chunk;
    }
}
