using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>Limits the memory that many <see cref="BudgetClaim"/>s hold together. Thread-safe.</summary>
/// <remarks>
/// <list type="number">
/// <item>
/// Work that has begun never waits, because it holds memory here or at another agent, and two such requests could wait
/// for each other. It may use the whole budget, and fails if that is not enough.
/// </item>
/// <item>
/// New work waits while a third of the budget is in use, or half if its client holds nothing. The client that holds
/// least is served first.
/// </item>
/// <item>
/// A further quarter is reserved for clients that hold little, so that one client cannot lock out the others.
/// </item>
/// <item>While claims wait or fail, slow clients may keep only a quarter of the budget.</item>
/// </list>
/// </remarks>
public sealed class ByteBudget(long bytesMax)
{
    // The reserved quarter lasts for 16 clients.
    private const int SmallClientDivisor = 64;

    // Each release visits all waiting claims. This is 32 times the requests that Vault sends at once.
    private const int WaitingMax = 4096;

    // Guards the fields below, and BudgetClaim.Held.
    private readonly Lock _gate = new();
    private readonly Dictionary<object, long> _byClient = [];
    private readonly HashSet<BudgetClaim> _holders = [];
    private readonly List<Waiter> _waiting = [];
    private long _held;
    private bool _hasRejected;

    /// <summary>The most that one claim can hold.</summary>
    public long BytesMax { get; private set; } = bytesMax;

    /// <summary>The bytes that all claims hold at this moment.</summary>
    public long Held => Volatile.Read(ref _held);

    /// <summary>Returns how much of <see cref="BytesMax"/> is available now. It must take no lock.</summary>
    internal Func<long>? GetLimit { get; init; }

    private long Limit => GetLimit?.Invoke() ?? BytesMax;

    /// <summary>Also serves the waiting claims for which there is room by now.</summary>
    internal void SetBytesMax(long bytes)
    {
        lock (_gate)
        {
            BytesMax = bytes;
            GrantLocked();
        }
    }

    /// <param name="isNew">Whether the work has not begun, so that its owner can still wait.</param>
    internal bool TryResize(BudgetClaim claim, long bytes, bool isNew)
    {
        lock (_gate)
        {
            var growth = bytes - claim.Held;
            if (growth > 0 && !FitsLocked(claim, growth, isNew))
            {
                _hasRejected = true;
                return false;
            }

            ResizeLocked(claim, bytes);
            if (growth < 0)
            {
                GrantLocked();
            }

            return true;
        }
    }

    /// <summary>Waits for room for a claim that holds nothing.</summary>
    /// <returns>False if too many claims wait already.</returns>
    internal async ValueTask<bool> WaitAsync(BudgetClaim claim, long bytes, CancellationToken cancellationToken)
    {
        var waiter = new Waiter(claim, bytes);
        lock (_gate)
        {
            if (_waiting.Count >= WaitingMax && !FitsLocked(waiter))
            {
                return false;
            }

            _waiting.Add(waiter);
            GrantLocked();
        }

        try
        {
            return await CancellableWait.WaitAsync(waiter.Granted, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            lock (_gate)
            {
                _waiting.Remove(waiter);
            }

            throw;
        }
    }

    /// <summary>
    /// Disconnects slow clients if a claim waits, or has failed since the previous call. The oldest transfers continue,
    /// so that clients which retry do not keep disconnecting each other.
    /// </summary>
    internal void DisconnectSlowClients()
    {
        List<(BudgetClaim.Transfer? Transfer, long Bytes)> holders;
        lock (_gate)
        {
            if (!_hasRejected && _waiting.Count == 0)
            {
                return;
            }

            _hasRejected = false;
            holders = [.. _holders.Select(static it => (it.SlowTransfer, it.Held))];
        }

        var room = Limit / 4;
        foreach (var (transfer, bytes) in holders.OrderBy(static it => it.Transfer?.BeganAt))
        {
            if (transfer is not null && bytes > room)
            {
                MemoryPressure.CloseOne(transfer.Disconnect, RejectionReason.RequestMemory);
            }
            else if (transfer is not null)
            {
                room -= bytes;
            }
        }
    }

    private void GrantLocked()
    {
        while (_waiting.Count > 0 && _waiting.Where(FitsLocked).MinBy(it => HeldByClientLocked(it.Claim)) is { } next)
        {
            _waiting.Remove(next);
            ResizeLocked(next.Claim, next.Bytes);
            next.Granted.TrySetResult(true);
        }
    }

    private bool FitsLocked(Waiter waiter) => FitsLocked(waiter.Claim, waiter.Bytes, isNew: true);

    private bool FitsLocked(BudgetClaim claim, long growth, bool isNew)
    {
        var limit = Limit;
        var ofClient = HeldByClientLocked(claim);
        if (ofClient + growth <= limit / SmallClientDivisor)
        {
            return _held + growth - limit <= limit / 4;
        }

        var newWorkMax = ofClient == claim.Held ? limit / 2 : limit / 3;
        return _held + growth <= limit && (!isNew || _held - claim.Held <= newWorkMax);
    }

    private long HeldByClientLocked(BudgetClaim claim) => _byClient.GetValueOrDefault(claim.Client);

    private void ResizeLocked(BudgetClaim claim, long bytes)
    {
        var growth = bytes - claim.Held;
        claim.Held = bytes;
        _held += growth;
        _ = bytes > 0 ? _holders.Add(claim) : _holders.Remove(claim);
        if ((_byClient[claim.Client] = HeldByClientLocked(claim) + growth) == 0)
        {
            _byClient.Remove(claim.Client);
        }
    }

    private sealed class Waiter(BudgetClaim claim, long bytes)
    {
        public BudgetClaim Claim => claim;

        public long Bytes => bytes;

        public TaskCompletionSource<bool> Granted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
