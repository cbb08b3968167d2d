using Google.Protobuf;
using Praetor.Foundation;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Splits and reassembles commands that are too large for one entry of Consul's log. The extensions of each entry
/// identify the chunk with a <see cref="ChunkPlace"/>.
/// </summary>
internal static class CommandChunks
{
    /// <summary>The maximum size of a chunk, as in Consul.</summary>
    public const int BytesMax = 512 * 1024;

    /// <summary>Divides a command into the entries that are to be proposed one after the other, in one term.</summary>
    /// <param name="command">A command of more than <see cref="BytesMax"/> bytes.</param>
    /// <param name="opNum">Identifies the chunks of this command. It must be unique within the term.</param>
    public static IReadOnlyList<(ReadOnlyMemory<byte> Data, ReadOnlyMemory<byte> Extensions)> Split(
        ReadOnlyMemory<byte> command,
        ulong opNum
    )
    {
        var parts = new (ReadOnlyMemory<byte>, ReadOnlyMemory<byte>)[(command.Length + BytesMax - 1) / BytesMax];
        for (var place = 0; place < parts.Length; place++)
        {
            var start = place * BytesMax;
            var extensions = new ChunkPlace
            {
                OpNum = opNum,
                Sequence = (uint)place,
                Count = (uint)parts.Length,
            };
            parts[place] = (command.Slice(start, Math.Min(BytesMax, command.Length - start)), extensions.ToByteArray());
        }

        return parts;
    }

    /// <summary>Stores one chunk, and reassembles the command after its last chunk.</summary>
    /// <returns>The whole command, or null while chunks are missing.</returns>
    public static byte[]? Join(
        StateTransaction transaction,
        ReadOnlySpan<byte> data,
        ReadOnlySpan<byte> extensions,
        ulong term
    )
    {
        var chunk = ProtobufMessages.Decode<ChunkPlace>(extensions);
        var (place, count) = (chunk.Sequence, chunk.Count);
        Invariant.Check(
            place < count && count <= int.MaxValue,
            $"A part of a command has a place among all parts; {place} of {count} has none."
        );
        return transaction.AddChunk(chunk.OpNum, place, count, term, data);
    }

    /// <summary>Removes all stored chunks of the command that a log entry belongs to.</summary>
    public static void Remove(StateTransaction transaction, ReadOnlySpan<byte> extensions) =>
        transaction.RemoveChunks(ProtobufMessages.Decode<ChunkPlace>(extensions).OpNum);
}
