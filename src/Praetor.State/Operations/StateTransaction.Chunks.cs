using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Stores a chunk of a command that was too large for one log entry. Chunks from other terms are discarded, because
    /// their leader is gone and the client must send the command again.
    /// </summary>
    /// <returns>The whole command, or null while chunks are missing.</returns>
    public byte[]? AddChunk(ulong opNum, uint sequenceNum, uint count, ulong term, ReadOnlySpan<byte> data)
    {
        foreach (var other in StateView.ToList(Schema.Chunks.Prefix(_store, [])))
        {
            if (other.Term != term)
            {
                Schema.Chunks.Remove(_store, Schema.Chunks.GetKey(other));
            }
        }

        Schema.Chunks.Put(_store, new CommandChunk(opNum, sequenceNum, count, term, data.ToArray()));
        var parts = StateView.ToList(Schema.Chunks.Prefix(_store, Keys.Create(opNum)));
        if (parts.Count < count)
        {
            return null;
        }

        RemoveChunks(opNum);

        // In the native executable, SelectMany would copy one byte at a time.
        var command = new byte[parts.Sum(static part => part.Data.Length)];
        var rest = command.AsSpan();
        foreach (var part in parts)
        {
            part.Data.CopyTo(rest);
            rest = rest[part.Data.Length..];
        }

        return command;
    }

    /// <summary>Removes all parts of a command.</summary>
    public void RemoveChunks(ulong opNum) => Schema.Chunks.RemovePrefix(_store, Keys.Create(opNum));
}
