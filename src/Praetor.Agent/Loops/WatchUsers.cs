namespace Praetor.Agent.Loops;

/// <summary>
/// Records which key each service watches, and runs a watch for as long as any service needs it. Only one loop may use an
/// instance.
/// </summary>
internal sealed class WatchUsers<TKey, TResponse>(QueryWatches<TKey, TResponse> watches)
    where TKey : class
    where TResponse : class
{
    private readonly SortedDictionary<string, TKey> _keys = new(StringComparer.Ordinal);
    private readonly Dictionary<TKey, SortedSet<string>> _users = [];

    /// <summary>The IDs of the services that watch a key.</summary>
    public IEnumerable<string> Ids => _keys.Keys;

    /// <summary>The key of a service; null if it watches none.</summary>
    public TKey? FindKey(string id) => _keys.GetValueOrDefault(id);

    /// <summary>The IDs of the services that watch this key.</summary>
    public IEnumerable<string> ListUsers(TKey key) => _users.GetValueOrDefault(key) ?? [];

    /// <summary>Sets the keys of some services. A key that only moves to another service keeps its watch.</summary>
    /// <param name="ids">The services.</param>
    /// <param name="findKey">Returns null for a service that watches nothing.</param>
    /// <param name="stopping">Ends the new watches.</param>
    public void Update(IEnumerable<string> ids, Func<string, TKey?> findKey, CancellationToken stopping)
    {
        watches.ThrowIfFailed();
        var released = new List<TKey>();
        foreach (var id in ids)
        {
            if (_keys.Remove(id, out var old))
            {
                _users[old].Remove(id);
                released.Add(old);
            }

            if (findKey(id) is { } key)
            {
                _keys[id] = key;
                _users.TryAdd(key, new(StringComparer.Ordinal));
                _users[key].Add(id);
                watches.Start(key, stopping);
            }
        }

        foreach (var key in released.Where(key => _users.GetValueOrDefault(key) is { Count: 0 }))
        {
            _users.Remove(key);
            watches.End(key);
        }
    }
}
