using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Foundation;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The inbox of the core's loop. Callers and peer connections wait when it is full. The node's other loops have a
/// separate queue and never wait, because two loops could otherwise deadlock.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "Its token source has no timer and no wait handle.")]
internal sealed class CoreInbox(LogMemory memory)
{
    // A few milliseconds of full load. A full inbox makes callers wait.
    private const int RequestsMax = 4096;

    // Our own loops send at most one input for each job that the core has given them, and their inboxes are bounded
    // below this (see LogLoop, SnapshotLoop, OldEntriesLoop).
    private const int InternalMax = 4096;

    // Limits the messages from other servers. When the queue is full, their connections stop reading.
    private const int MessagesMax = 1024;

    private readonly Channel<RaftRequest> _requests = Channel.CreateBounded<RaftRequest>(
        new BoundedChannelOptions(RequestsMax) { SingleReader = true }
    );

    private readonly Channel<RaftInput> _internal = Channel.CreateBounded<RaftInput>(
        new BoundedChannelOptions(InternalMax) { SingleReader = true }
    );

    private readonly Channel<RaftInput> _messages = Channel.CreateBounded<RaftInput>(
        new BoundedChannelOptions(MessagesMax) { SingleReader = true }
    );

    private readonly CancellationTokenSource _closed = new();

    // Signals that one of the other channels may have an input.
    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    public LogMemory Memory => memory;

    /// <summary>Cancelled by <see cref="Close"/>. Messages get no reply after that.</summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>Enqueues a request, and waits if the queue is full.</summary>
    /// <exception cref="ChannelClosedException">The node has stopped.</exception>
    public ValueTask AddAsync(RaftRequest request, CancellationToken cancellationToken) =>
        WriteAsync(_requests.Writer, request, cancellationToken);

    /// <summary>Enqueues a request. Returns false if the queue is full or the node has stopped.</summary>
    public bool TryAdd(RaftRequest request)
    {
        var isAdded = _requests.Writer.TryWrite(request);
        Wake();
        return isAdded;
    }

    /// <summary>Adds the input of one of our own loops.</summary>
    public void AddInternal(RaftInput input)
    {
        Invariant.Check(
            _internal.Writer.TryWrite(input),
            "There is room for every response that the core has asked for."
        );
        Wake();
    }

    /// <summary>Enqueues a message from another server, and waits if the queue is full.</summary>
    /// <exception cref="IOException">Too many entries wait for memory. The leader will send them again.</exception>
    public async ValueTask AddMessageAsync(RaftInput input, CancellationToken cancellationToken)
    {
        if (
            LogMemory.GetClaimedBytes(input) is > 0 and var bytes
            && !await memory.BudgetFor(bytes).ClaimAsync(bytes, cancellationToken)
        )
        {
            throw new IOException("The leader's entries arrive faster than this server stores and applies them");
        }

        await WriteAsync(_messages.Writer, input, cancellationToken);
    }

    /// <summary>Lets the loop run once, for a tick.</summary>
    public void Wake() => _wake.Writer.TryWrite(true);

    public ValueTask<bool> WaitAsync(CancellationToken stopping) => _wake.Reader.WaitToReadAsync(stopping);

    /// <summary>Clears the wake-up signal before the loop reads inputs, so that a later input wakes it again.</summary>
    public void BeginBatch() => _wake.Reader.TryRead(out _);

    /// <param name="input">The next input.</param>
    /// <param name="takesRequests">Whether callers' requests are taken, or left for later.</param>
    public bool TryTake([NotNullWhen(true)] out RaftInput? input, bool takesRequests = true)
    {
        if (_internal.Reader.TryRead(out input) || _messages.Reader.TryRead(out input))
        {
            return true;
        }

        if (takesRequests && _requests.Reader.TryRead(out var request))
        {
            input = request;
            return true;
        }

        return false;
    }

    /// <summary>Stops accepting requests. Queued inputs can still be taken.</summary>
    public void Close()
    {
        _requests.Writer.TryComplete();
        memory.Close();
        _closed.Cancel();
    }

    private async ValueTask WriteAsync<T>(ChannelWriter<T> queue, T input, CancellationToken cancellationToken)
        where T : RaftInput
    {
        try
        {
            if (!queue.TryWrite(input))
            {
                await queue.WriteAsync(input, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (LogMemory.GetClaimedBytes(input) is > 0 and var bytes)
        {
            memory.BudgetFor(bytes).Release(bytes);
            throw;
        }

        Wake();
    }
}
