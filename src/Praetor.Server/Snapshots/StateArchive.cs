using System.Buffers;
using Praetor.State;

namespace Praetor.Server.Snapshots;

/// <summary>
/// Reads a <c>state.bin</c> into the store, record by record: memory holds the largest record, never the whole file.
/// </summary>
public static class StateArchive
{
    // This limit exceeds the largest Raft command, so that every applied record can be read back.
    private const int RecordLengthMax = 128 * 1024 * 1024;

    /// <param name="live">The server's own store, if <paramref name="store"/> is only for a trial.</param>
    /// <returns>
    /// False if the records take more memory than <paramref name="bytesMax"/>. The store is then unchanged.
    /// </returns>
    /// <exception cref="InvalidDataException">
    /// The stream ends inside a record, or a record exceeds the size limit.
    /// </exception>
    /// <exception cref="Foundation.Wire.WireFormatException">The stream is not a valid snapshot.</exception>
    public static bool Restore(StateStore store, Stream state, long bytesMax = long.MaxValue, StateStore? live = null)
    {
        live ??= store;
        var restore = store.BeginRestore();
        var buffer = ArrayPool<byte>.Shared.Rent(256 * 1024);
        try
        {
            var held = 0;
            while (true)
            {
                var read = state.Read(buffer, held, buffer.Length - held);
                held += read;
                var taken = restore.Read(buffer.AsSpan(0, held));
                buffer.AsSpan(taken, held - taken).CopyTo(buffer);
                held -= taken;
                live.RestoringBytes = restore.Bytes;
                if (restore.Bytes > bytesMax)
                {
                    return false;
                }

                if (read == 0)
                {
                    break;
                }

                if (held == buffer.Length)
                {
                    buffer = Grow(buffer);
                }
            }

            if (held > 0)
            {
                throw new InvalidDataException($"The snapshot ends inside a record, {held} bytes into it");
            }
        }
        finally
        {
            live.RestoringBytes = 0;
            ArrayPool<byte>.Shared.Return(buffer);
        }

        store.SavedAt = restore.LastIndex;
        restore.Commit();
        return true;
    }

    private static byte[] Grow(byte[] buffer)
    {
        if (buffer.Length >= RecordLengthMax)
        {
            throw new InvalidDataException($"The snapshot has a record of over {RecordLengthMax} bytes");
        }

        var larger = ArrayPool<byte>.Shared.Rent(buffer.Length * 2);
        buffer.CopyTo(larger, 0);
        ArrayPool<byte>.Shared.Return(buffer);
        return larger;
    }
}
