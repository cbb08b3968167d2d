using System.Buffers;
using System.Net;
using Praetor.Rpc.Port;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Counts the calls of one connection in the shares of its address, until Kestrel has sent their replies. From any thread.
/// </summary>
/// <remarks>
/// Kestrel keeps a call beyond the end of its handler while the client's window has no room for the reply, and does not report when it is sent.
/// But each such call holds a block of the connection's memory pool. So this is that pool, and as many ended calls stay counted as there are blocks
/// in use.
/// </remarks>
internal sealed class ConnectionCalls(StreamShares shares, IPAddress client) : MemoryPool<byte>
{
    // Kestrel's usual size.
    private const int BlockLength = 4096;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private int _blocks;
    private int _ended;
    private bool _isClosed;

    public override int MaxBufferSize => int.MaxValue;

    /// <summary>Counts a call, unless the address has its share. A caller that began one must <see cref="End"/> it.</summary>
    public bool TryBegin() => shares.TryOpen(client);

    /// <summary>The handler of a call has ended, and has given its whole reply to Kestrel.</summary>
    public void End() => Count(blocks: 0, ended: 1);

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        Count(blocks: 1, ended: 0);
        return new Block(this, ArrayPool<byte>.Shared.Rent(Math.Max(minBufferSize, BlockLength)));
    }

    /// <summary>The connection has ended. Kestrel need not have returned all blocks.</summary>
    protected override void Dispose(bool disposing)
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        Count(blocks: 0, ended: 0);
    }

    private void Count(int blocks, int ended)
    {
        int sent;
        lock (_gate)
        {
            _blocks += blocks;
            _ended += ended;
            sent = Math.Max(0, _ended - (_isClosed ? 0 : _blocks));
            _ended -= sent;
        }

        for (; sent > 0; sent--)
        {
            shares.Close(client);
        }
    }

    private sealed class Block(ConnectionCalls pool, byte[] bytes) : IMemoryOwner<byte>
    {
        private byte[]? _bytes = bytes;

        public Memory<byte> Memory => _bytes;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _bytes, null) is { } returned)
            {
                ArrayPool<byte>.Shared.Return(returned);
                pool.Count(blocks: -1, ended: 0);
            }
        }
    }
}
