namespace Praetor.Foundation.Limits;

/// <summary>
/// Counts what each client has open, such as the connections of an address, so that one client cannot use all of them.
/// Thread-safe.
/// </summary>
/// <typeparam name="TClient">The key that identifies a client.</typeparam>
/// <param name="totalMax">The limit for all clients together.</param>
public sealed class ClientCounts<TClient>(int totalMax = int.MaxValue)
    where TClient : notnull
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<TClient, int> _counts = [];
    private int _total;

    /// <summary>
    /// Increments the client's count, unless the total or the client's limit is reached. A client limit of 0 means
    /// unlimited. After a success, the caller must call <see cref="Leave"/>.
    /// </summary>
    public bool TryEnter(TClient client, int countMax)
    {
        lock (_gate)
        {
            var count = _counts.GetValueOrDefault(client);
            if (_total >= totalMax || (countMax > 0 && count >= countMax))
            {
                return false;
            }

            _counts[client] = count + 1;
            _total++;
            return true;
        }
    }

    public void Leave(TClient client)
    {
        lock (_gate)
        {
            _total--;
            if (--_counts[client] == 0)
            {
                _counts.Remove(client);
            }
        }
    }
}
