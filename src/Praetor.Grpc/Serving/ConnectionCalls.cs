using System.Buffers;
using System.Net;
using Praetor.Foundation.Limits;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Counts the calls of one connection as open requests of its address, until Kestrel has sent their replies. From any
/// thread.
/// </summary>
/// <remarks>
/// Kestrel keeps a finished call while the client's window has no room for the reply, and does not report when the
/// reply is sent. Each such call holds a block of the connection's memory pool. This class therefore acts as that pool,
/// and counts at most one finished call for each block in use.
/// </remarks>
internal sealed class ConnectionCalls(FairQueue queue, IPAddress client) : MemoryPool<byte>
{
    // Kestrel's usual size.
    private const int BlockLength = 4096;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private int _blocks;
    private readonly Stack<QueueClient.OpenRequest> _ended = [];
    private bool _isClosed;

    public override int MaxBufferSize => int.MaxValue;

    /// <summary>
    /// Called under memory pressure. Only closing the connection frees a call whose handler has ended.
    /// </summary>
    public Action CloseConnection { get; set; } = static () => { };

    /// <summary>The handler of a call has ended, and has given its whole reply to Kestrel.</summary>
    public void End()
    {
        var open = queue.GetClient(ClientId.OfAddress(client)).Open(CloseConnection);
        lock (_gate)
        {
            _ended.Push(open);
        }

        Count(blocks: 0);
    }

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        Count(blocks: 1);
        return new Block(this, ArrayPool<byte>.Shared.Rent(Math.Max(minBufferSize, BlockLength)));
    }

    /// <summary>The connection has ended. Kestrel need not have returned all blocks.</summary>
    protected override void Dispose(bool disposing)
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        Count(blocks: 0);
    }

    private void Count(int blocks)
    {
        lock (_gate)
        {
            _blocks += blocks;
            while (_ended.Count > (_isClosed ? 0 : _blocks))
            {
                _ended.Pop().Dispose();
            }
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
                pool.Count(blocks: -1);
            }
        }
    }
}
