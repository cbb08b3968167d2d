namespace Praetor.Foundation.Limits;

/// <summary>Limits the memory that many requests hold together. From any thread.</summary>
/// <remarks>
/// A client may hold half of what the other clients leave. So a few clients that take all they can do not keep the others out, and no
/// share needs to be configured (the dynamic threshold of Choudhury and Hahne, IEEE/ACM Transactions on Networking 6(2), 1998).
/// </remarks>
/// <param name="bytesMax">For all together.</param>
public sealed class ByteBudget(long bytesMax)
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<object, long> _byClient = [];
    private long _held;

    /// <summary>The memory that it shares with other budgets.</summary>
    public BudgetPool Pool { get; init; } = BudgetPool.OfProcess;

    /// <summary>What is held at this moment.</summary>
    public long Held => Volatile.Read(ref _held);

    /// <summary>Takes bytes until they are given back; false if there are not so many left.</summary>
    /// <param name="bytes">How many.</param>
    /// <param name="client">For whom: an address, or another key that is compared by value; null for a user that may take all of the budget.</param>
    public bool TryTake(long bytes, object? client = null)
    {
        lock (_gate)
        {
            var own = client is null ? 0 : _byClient.GetValueOrDefault(client);
            var left = Math.Min(bytesMax, Pool.ShareOf(_held)) - (_held - own);
            if (own + bytes > (client is null ? left : left / 2))
            {
                return false;
            }

            AddLocked(bytes, client);
            return true;
        }
    }

    /// <summary>Gives back bytes that were taken for the same client.</summary>
    public void Give(long bytes, object? client = null)
    {
        lock (_gate)
        {
            AddLocked(-bytes, client);
        }
    }

    /// <summary>What a client may hold while nothing else is held.</summary>
    internal long ShareMaxOf(object? client) => Math.Min(bytesMax, Pool.ShareMax) / (client is null ? 1 : 2);

    private void AddLocked(long bytes, object? client)
    {
        _held += bytes;
        Pool.Add(bytes);
        if (client is not null && (_byClient[client] = _byClient.GetValueOrDefault(client) + bytes) == 0)
        {
            _byClient.Remove(client);
        }
    }
}
