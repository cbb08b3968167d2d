using System.Buffers;
using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>Reads one message from a stream, within the limits of size and memory.</summary>
/// <param name="codec">Decrypts and decodes the message. It handles one message at a time.</param>
/// <param name="budget">The memory budget that the streams share.</param>
/// <param name="from">The peer address to which the memory is charged.</param>
/// <param name="slots">Limits how many messages are decompressed at once.</param>
internal sealed class MessageStream(StreamCodec codec, ByteBudget budget, IPAddress from, AsyncSlots slots)
{
    private const int FirstBytes = 4 * 1024;

    // Each stream may use this much outside the budget, so that pings, joins and the state of a few hundred members
    // still pass when attackers have exhausted the budget. This adds up to 64 MiB for all accepted streams.
    private const int FreeBytes = 64 * 1024;

    /// <summary>
    /// Pings and their acks are smaller than this, encrypted or not, and do not wait for a slot behind large
    /// push/pulls. A message of this size decompresses to 26 kB at most: each LZW code stands for at most one byte more
    /// than the codes before it.
    /// </summary>
    private const int SmallBytes = 256;

    /// <summary>The size of the last message on the wire, in bytes.</summary>
    public int Length { get; private set; }

    /// <summary>Reads a message and calls its handler. Holds a slot until the handler is done.</summary>
    /// <exception cref="GossipFormatException">The message is malformed or too large.</exception>
    /// <exception cref="TransportException">The stream broke, or ended in the middle.</exception>
    public async ValueTask<T> ReadAsync<T>(
        ITransportConnection stream,
        bool isResponse,
        Func<SwimMessage, ValueTask<T>> handle,
        CancellationToken cancellationToken
    )
    {
        var extent = new StreamExtent(isResponse);
        var size = FirstBytes;
        using var claim = new BudgetClaim(budget, from, FreeBytes);
        var buffer = ArrayPool<byte>.Shared.Rent(size);
        try
        {
            for (var (read, needed) = (0, 1); ; )
            {
                var arrived = await stream.ReadAsync(buffer.AsMemory(read, size - read), cancellationToken);
                if (arrived == 0)
                {
                    throw new TransportException("EOF");
                }

                read += arrived;
                needed = read < needed ? needed : extent.Measure(buffer.AsSpan(0, read));
                if (needed <= read)
                {
                    Length = needed;
                    return await HandleAsync(buffer.AsMemory(0, needed), isResponse, handle, cancellationToken);
                }

                if (read == size)
                {
                    // Doubling keeps the buffer proportional to the bytes received, whatever length the peer claims.
                    size *= 2;
                    if (!claim.TryResize(size))
                    {
                        throw new GossipFormatException(GossipFault.TooLarge, "too many bytes on streams at once");
                    }

                    buffer = Grow(buffer, size);
                }
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private async ValueTask<T> HandleAsync<T>(
        ReadOnlyMemory<byte> bytes,
        bool isResponse,
        Func<SwimMessage, ValueTask<T>> handle,
        CancellationToken cancellationToken
    )
    {
        if (bytes.Length <= SmallBytes)
        {
            return await handle(codec.Open(bytes.Span, isResponse));
        }

        await slots.AcquireAsync(cancellationToken);
        try
        {
            return await handle(codec.Open(bytes.Span, isResponse));
        }
        finally
        {
            slots.Release();
        }
    }

    private static byte[] Grow(byte[] buffer, int size)
    {
        var larger = ArrayPool<byte>.Shared.Rent(size);
        buffer.CopyTo(larger.AsSpan());
        ArrayPool<byte>.Shared.Return(buffer);
        return larger;
    }
}
