using System.Buffers;

namespace Praetor.Proxy.Streams;

/// <summary>
/// Copies a stream that can be silent for a long time. Unlike <see cref="Stream.CopyToAsync(Stream)"/>, the copy holds
/// no buffer while it waits for bytes.
/// </summary>
internal static class StreamCopy
{
    private const int BufferLength = 64 * 1024;

    /// <summary>Runs until the source ends. It reads again only after the last write has completed.</summary>
    /// <param name="write">Receives bytes that stay valid until its task completes.</param>
    /// <param name="flush">Called whenever the source has nothing more for now. Null if writes need no flush.</param>
    public static async Task RunAsync(
        Stream source,
        Func<ReadOnlyMemory<byte>, ValueTask> write,
        Func<Task>? flush,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            // An empty read completes when bytes have arrived, or at the end.
            var arrival = source.ReadAsync(Memory<byte>.Empty, cancellationToken);
            if (flush is null || arrival.IsCompleted)
            {
                _ = await arrival;
            }
            else
            {
                await Task.WhenAll(arrival.AsTask(), flush());
            }

            var buffer = ArrayPool<byte>.Shared.Rent(BufferLength);
            try
            {
                var count = await source.ReadAsync(buffer, cancellationToken);
                if (count == 0)
                {
                    return;
                }

                await write(buffer.AsMemory(0, count));
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(buffer);
            }
        }
    }
}
