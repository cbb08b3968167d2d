using System.Net;

namespace Praetor.Foundation.Limits;

/// <summary>The part of a <see cref="ByteBudget"/> that one buffer or request holds, until it is disposed. Not thread-safe.</summary>
/// <param name="budget">The budget.</param>
/// <param name="client">Whose share it counts for; null for none.</param>
/// <param name="bytesFree">Up to this size it takes nothing: ordinary requests take no lock, and pass when the budget is used up.</param>
public sealed class BudgetClaim(ByteBudget budget, IPAddress? client, long bytesFree) : IDisposable
{
    private object? _client = client;
    private long _held;
    private bool _isDisposed;

    public long BytesFree => bytesFree;

    /// <summary>More than this fits never, or only in an idle process. So a caller that is refused more must not be told to try again.</summary>
    public long UsualMax => budget.ShareMaxOf(_client) / 4 * 3;

    /// <summary>Counts for another client's share from now on. It must hold nothing.</summary>
    public void CountFor(object other)
    {
        Invariant.Check(_held == 0, "Bytes are given back for the client that took them.");
        _client = other;
    }

    /// <summary>Holds this many bytes from now on; false, and as many as before, if the budget lacks them. Fewer are never refused.</summary>
    public bool TryResize(long bytes)
    {
        var wanted = _isDisposed || bytes <= bytesFree ? 0 : bytes;
        if (wanted > _held && !budget.TryTake(wanted - _held, _client))
        {
            return false;
        }

        if (wanted < _held)
        {
            budget.Give(_held - wanted, _client);
        }

        _held = wanted;
        return true;
    }

    public void Dispose()
    {
        _isDisposed = true;
        TryResize(0);
    }
}
