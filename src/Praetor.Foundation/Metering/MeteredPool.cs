using System.Buffers;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The memory pool of one connection, which charges the connection for each block in use. On HTTP/2, the blocks hold
/// the request bodies that no handler has read, and the responses that the client has not accepted. Thread-safe.
/// </summary>
public sealed class MeteredPool(ConnectionCharge charge) : MemoryPool<byte>
{
    // Kestrel's usual size.
    private const int BlockLengthMin = 4096;

    // A handler that waits for its client also holds the buffer from which it has filled the block.
    private const int Copies = 2;

    /// <summary>A pipe would take a larger block from the shared pool, without a charge.</summary>
    public override int MaxBufferSize => int.MaxValue;

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        var bytes = ArrayPool<byte>.Shared.Rent(Math.Max(minBufferSize, BlockLengthMin));
        charge.Add((long)Copies * bytes.Length);
        return new Block(charge, bytes);
    }

    protected override void Dispose(bool disposing)
    {
        // Disposing the charge also covers the blocks that Kestrel has not returned.
    }

    private sealed class Block(ConnectionCharge charge, byte[] bytes) : IMemoryOwner<byte>
    {
        private byte[]? _bytes = bytes;

        public Memory<byte> Memory => _bytes;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _bytes, null) is { } returned)
            {
                ArrayPool<byte>.Shared.Return(returned);
                charge.Add((long)-Copies * returned.Length);
            }
        }
    }
}
