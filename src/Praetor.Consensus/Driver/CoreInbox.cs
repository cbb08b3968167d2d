using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Foundation;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The inbox of the core's loop. Callers and the connections of other servers wait for room. Inputs of our own loops
/// have a queue of their own, whose writers never wait for the core, or two loops could wait for each other.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "Its token source has no timer and no wait handle.")]
internal sealed class CoreInbox(LogMemory memory)
{
    // A few milliseconds of full load. A full inbox makes callers wait.
    private const int RequestsMax = 4096;

    // Our own loops send at most one input for each job that the core has given them, and their inboxes are bounded
    // below this (see LogLoop, SnapshotLoop, OldEntriesLoop).
    private const int InternalMax = 4096;

    // What other servers send. Their connections wait for room, so that they read no more than the core can take.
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

    // One token says that there is something in one of the others.
    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    public LogMemory Memory => memory;

    /// <summary>Cancelled by <see cref="Close"/>: a message that was not answered by then never is.</summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>Puts a request in; waits for room.</summary>
    /// <exception cref="ChannelClosedException">The node has stopped.</exception>
    public ValueTask AddAsync(RaftRequest request, CancellationToken cancellationToken) =>
        WriteAsync(_requests.Writer, request, cancellationToken);

    /// <summary>Puts a request in; false if there is no room or the node has stopped.</summary>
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
            "There is room for every answer that the core has asked for."
        );
        Wake();
    }

    /// <summary>Adds what another server sent; waits for room.</summary>
    /// <exception cref="IOException">Too many entries wait for memory. The leader will send them again.</exception>
    public async ValueTask AddMessageAsync(RaftInput input, CancellationToken cancellationToken)
    {
        if (
            LogMemory.ClaimOf(input) is > 0 and var bytes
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

    /// <summary>Takes the wake-up token, before looking what there is: what comes later wakes again.</summary>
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

    /// <summary>Nothing more is taken in; what is there can still be taken out.</summary>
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
        catch (OperationCanceledException) when (LogMemory.ClaimOf(input) is > 0 and var bytes)
        {
            memory.BudgetFor(bytes).Release(bytes);
            throw;
        }

        Wake();
    }
}
