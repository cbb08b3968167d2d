using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Keeps a part of a command that was too large for one log entry. Parts from other terms are discarded: their
    /// leader is gone, and its client proposes the whole command again.
    /// </summary>
    /// <returns>The whole command if this was its last part; null before.</returns>
    public byte[]? AddChunk(ulong opNum, uint sequenceNum, uint count, ulong term, ReadOnlySpan<byte> data)
    {
        foreach (var other in StateView.ListOf(Schema.Chunks.Prefix(_store, [])))
        {
            if (other.Term != term)
            {
                Schema.Chunks.Remove(_store, Schema.Chunks.KeyOf(other));
            }
        }

        Schema.Chunks.Put(_store, new CommandChunk(opNum, sequenceNum, count, term, data.ToArray()));
        var parts = StateView.ListOf(Schema.Chunks.Prefix(_store, Keys.Of(opNum)));
        if (parts.Count < count)
        {
            return null;
        }

        RemoveChunks(opNum);
        return [.. parts.SelectMany(part => part.Data)];
    }

    /// <summary>Removes all parts of a command.</summary>
    public void RemoveChunks(ulong opNum) => Schema.Chunks.RemovePrefix(_store, Keys.Of(opNum));
}
