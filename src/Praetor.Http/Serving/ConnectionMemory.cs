using System.Buffers;
using System.Collections.Concurrent;
using Microsoft.AspNetCore.Connections;

namespace Praetor.Http.Serving;

/// <summary>
/// The pool for the receive and send buffers of connections. It keeps only a few free blocks. Kestrel's own pool takes
/// minutes to release the memory of a burst, such as ten thousand waiting clients with a block each.
/// </summary>
internal sealed class ConnectionMemory : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    public const int BlockLength = 4096;

    // 2 MiB: what some hundred connections use while they read and write at full speed.
    private const int FreeMax = 512;

    private readonly ConcurrentQueue<Block> _free = new();
    private int _freeCount;

    public override int MaxBufferSize => BlockLength;

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minBufferSize, BlockLength);
        if (!_free.TryDequeue(out var block))
        {
            return new Block(this);
        }

        Interlocked.Decrement(ref _freeCount);
        return block;
    }

    protected override void Dispose(bool disposing)
    {
        // The blocks are ordinary arrays: the garbage collector frees them.
    }

    private void Return(Block block)
    {
        if (Interlocked.Increment(ref _freeCount) <= FreeMax)
        {
            _free.Enqueue(block);
        }
        else
        {
            Interlocked.Decrement(ref _freeCount);
        }
    }

    /// <summary>A block; disposed once by the code that rented it.</summary>
    private sealed class Block(ConnectionMemory pool) : IMemoryOwner<byte>
    {
        // Not permanently pinned, because the blocks that remain after a burst would prevent the release of the
        // surrounding memory.
        public Memory<byte> Memory { get; } = GC.AllocateUninitializedArray<byte>(BlockLength);

        public void Dispose() => pool.Return(this);
    }
}
