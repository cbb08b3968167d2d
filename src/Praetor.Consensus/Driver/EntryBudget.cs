using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Limits the bytes of log entries that are not yet stored and applied. Claims are granted in their order, and a claim
/// that exceeds the whole budget is granted when the budget is empty. Thread-safe.
/// </summary>
internal sealed class EntryBudget(long bytesMax, TimeProvider time)
{
    // A caller that waits holds its entry too, and not every caller can be cancelled. New claims therefore fail while
    // the queue is both long and slow. It is slow if it has stopped moving, or if its oldest claim has waited for as
    // long as a request may wait in the fair queue by default. A working disk can need several seconds for a burst.
    private const int WaitingBudgetsMax = 2;
    private static readonly TimeSpan StallMax = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly LinkedList<Waiter> _waiting = [];
    private long _waitingBytes;
    private long _heldBytes;
    private long _movedAt;
    private bool _isClosed;

    public bool TryClaim(long bytes)
    {
        lock (_gate)
        {
            var fits = _waiting.Count == 0 && FitsLocked(bytes);
            _heldBytes += fits ? bytes : 0;
            return fits;
        }
    }

    /// <summary>Waits for room. Returns false if too much waits already. A cancelled claim holds nothing.</summary>
    public async ValueTask<bool> ClaimAsync(long bytes, CancellationToken cancellationToken)
    {
        LinkedListNode<Waiter> place;
        lock (_gate)
        {
            if (_waitingBytes > WaitingBudgetsMax * bytesMax && IsSlowLocked())
            {
                return false;
            }

            _waitingBytes += bytes;
            place = _waiting.AddLast(new Waiter(bytes, time.GetTimestamp()));
            GrantLocked();
        }

        try
        {
            return await CancellableWait.WaitAsync(place.Value.Granted, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            lock (_gate)
            {
                RemoveLocked(place);
                GrantLocked();
            }

            throw;
        }
    }

    public void Release(long bytes)
    {
        lock (_gate)
        {
            _heldBytes -= bytes;
            GrantLocked();
        }
    }

    /// <summary>Grants all claims from now on, so that their callers learn that the node has stopped.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _isClosed = true;
            GrantLocked();
        }
    }

    private bool IsSlowLocked()
    {
        var waited = time.GetElapsedTime(_waiting.First().Since);
        return waited > WaitMax || (waited > StallMax && time.GetElapsedTime(_movedAt) > StallMax);
    }

    private bool FitsLocked(long bytes) => _heldBytes == 0 || _heldBytes + bytes <= bytesMax || _isClosed;

    private void GrantLocked()
    {
        while (_waiting.First is { } next && FitsLocked(next.Value.Bytes))
        {
            RemoveLocked(next);
            _movedAt = time.GetTimestamp();
            _heldBytes += next.Value.Granted.TrySetResult(true) ? next.Value.Bytes : 0;
        }
    }

    private void RemoveLocked(LinkedListNode<Waiter> place)
    {
        if (place.List is not null)
        {
            _waiting.Remove(place);
            _waitingBytes -= place.Value.Bytes;
        }
    }

    private sealed record Waiter(long Bytes, long Since)
    {
        public TaskCompletionSource<bool> Granted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
