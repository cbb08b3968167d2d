using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>Limits the memory that many <see cref="BudgetClaim"/>s hold together. Thread-safe.</summary>
/// <remarks>
/// <list type="number">
/// <item>A claim that cannot wait, because its bytes exist already, may use the whole budget.</item>
/// <item>
/// A claim that can wait does so while half of the budget is in use. The client that holds least is served first.
/// </item>
/// <item>
/// One claim at a time need not wait. Otherwise requests that have half arrived could all wait for each other.
/// </item>
/// <item>
/// A further quarter is reserved for clients that hold little, so that one client cannot lock out the others.
/// </item>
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
    private readonly List<Waiter> _waiting = [];
    private BudgetClaim? _unblocked;
    private long _held;

    /// <summary>The most that one claim can hold.</summary>
    public long BytesMax => bytesMax;

    /// <summary>The bytes that all claims hold at this moment.</summary>
    public long Held => Volatile.Read(ref _held);

    internal bool TryResize(BudgetClaim claim, long bytes)
    {
        lock (_gate)
        {
            var growth = bytes - claim.Held;
            if (growth > 0 && _held + growth > bytesMax && !FitsReserveLocked(claim, growth))
            {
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

    /// <returns>False if too many claims wait already.</returns>
    internal async ValueTask<bool> GrowAsync(BudgetClaim claim, long bytes, CancellationToken cancellationToken)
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

    private void GrantLocked()
    {
        if (_unblocked?.Held == 0 || _held <= bytesMax / 2)
        {
            _unblocked = null;
        }

        while (_waiting.Count > 0 && _waiting.Where(FitsLocked).MinBy(it => HeldByClientLocked(it.Claim)) is { } next)
        {
            if (!FitsShareLocked(next))
            {
                _unblocked = next.Claim;
            }

            _waiting.Remove(next);
            ResizeLocked(next.Claim, next.Bytes);
            next.Granted.TrySetResult(true);
        }
    }

    private bool FitsLocked(Waiter waiter) =>
        FitsShareLocked(waiter)
        || ((_unblocked is null || _unblocked == waiter.Claim) && _held + waiter.Growth <= bytesMax);

    private bool FitsShareLocked(Waiter waiter) =>
        _held + waiter.Growth <= bytesMax / 2 || FitsReserveLocked(waiter.Claim, waiter.Growth);

    private bool FitsReserveLocked(BudgetClaim claim, long growth) =>
        HeldByClientLocked(claim) + growth <= bytesMax / SmallClientDivisor
        && _held + growth - bytesMax <= bytesMax / 4;

    private long HeldByClientLocked(BudgetClaim claim) => _byClient.GetValueOrDefault(claim.Client);

    private void ResizeLocked(BudgetClaim claim, long bytes)
    {
        var growth = bytes - claim.Held;
        claim.Held = bytes;
        _held += growth;
        if ((_byClient[claim.Client] = HeldByClientLocked(claim) + growth) == 0)
        {
            _byClient.Remove(claim.Client);
        }
    }

    private sealed class Waiter(BudgetClaim claim, long bytes)
    {
        public BudgetClaim Claim => claim;

        public long Bytes => bytes;

        public long Growth => bytes - claim.Held;

        public TaskCompletionSource<bool> Granted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
