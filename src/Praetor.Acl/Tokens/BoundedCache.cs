#pragma warning disable RS0030 // The dictionaries are never enumerated, so their order cannot make two simulated runs differ.
using System.Collections.Concurrent;

namespace Praetor.Acl.Tokens;

/// <summary>A thread-safe cache of recently used values. Looking up a frequently used value takes no lock.</summary>
/// <remarks>
/// It has two generations. When the young one is full it becomes the old one, and the old one is dropped. A value that
/// is found in the old generation moves to the young one.
/// </remarks>
/// <param name="generationSize">At least this many values are kept, and at most twice as many.</param>
/// <param name="comparer">Compares keys. Null selects the default comparer.</param>
internal sealed class BoundedCache<TKey, TValue>(int generationSize, IEqualityComparer<TKey>? comparer = null)
    where TKey : notnull
    where TValue : class
{
    // Guards all changes.
    private readonly Lock _lock = new();
    private volatile ConcurrentDictionary<TKey, TValue> _young = new(concurrencyLevel: 1, capacity: 0, comparer);
    private ConcurrentDictionary<TKey, TValue>? _old;

    public TValue? Find(TKey key)
    {
        if (_young.TryGetValue(key, out var value))
        {
            return value;
        }

        lock (_lock)
        {
            if (!_young.TryGetValue(key, out value) && _old is not null && _old.TryRemove(key, out value))
            {
                SetLocked(key, value);
            }

            return value;
        }
    }

    public TValue Set(TKey key, TValue value)
    {
        lock (_lock)
        {
            SetLocked(key, value);
            return value;
        }
    }

    public void Remove(TKey key)
    {
        lock (_lock)
        {
            _young.TryRemove(key, out _);
            _old?.TryRemove(key, out _);
        }
    }

    private void SetLocked(TKey key, TValue value)
    {
        _young[key] = value;
        if (_young.Count >= generationSize)
        {
            (_old, _young) = (_young, new(concurrencyLevel: 1, capacity: 0, comparer));
        }
    }
}
