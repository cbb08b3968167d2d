using System.Threading.Channels;

namespace Praetor.Gossip.Pool;

/// <summary>
/// The queue of the pool's loop. When it is full, packets are dropped, as in a full socket buffer; requests and
/// streams wait.
/// </summary>
internal sealed class PoolInbox
{
    /// <summary>
    /// memberlist has the same limit for its handler queue. The loop processes a packet in tens of microseconds.
    /// </summary>
    private const int WaitingMax = 1024;

    private readonly Channel<PoolInput> _channel = Channel.CreateBounded<PoolInput>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true }
    );

    /// <summary>Only the pool's loop may read from it.</summary>
    public ChannelReader<PoolInput> Reader => _channel.Reader;

    /// <summary>Adds a packet or a wake-up; false if there is no room.</summary>
    public bool TryAdd(PoolInput input) => _channel.Writer.TryWrite(input);

    /// <summary>Adds an input whose sender waits for a result. Waits while the queue is full.</summary>
    /// <exception cref="OperationCanceledException">The caller cancelled, or the loop has ended.</exception>
    public async ValueTask AddAsync(PoolInput input, CancellationToken cancellationToken)
    {
        try
        {
            await _channel.Writer.WriteAsync(input, cancellationToken);
        }
        catch (ChannelClosedException closed)
        {
            throw new OperationCanceledException("the gossip pool has stopped", closed);
        }
    }

    /// <summary>Accepts no more inputs, and cancels those in the queue.</summary>
    public void Close()
    {
        _channel.Writer.TryComplete();
        while (_channel.Reader.TryRead(out var input))
        {
            input.Cancel();
        }
    }
}
