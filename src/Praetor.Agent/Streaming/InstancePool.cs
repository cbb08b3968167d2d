using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Lets views share one object for equal instances. Each token has its own view of a service, so a large service with a
/// hundred clients could otherwise exhaust the agent's memory. A view only ever gets an object equal to the instance
/// that it received. Thread-safe.
/// </summary>
internal sealed class InstancePool
{
    // Guards the fields below. If two instances have the same hash, the later one is kept.
    private readonly Lock _gate = new();
    private readonly Dictionary<int, WeakReference<CheckServiceNode>> _byHash = [];
    private int _countAfterSweep;

    /// <summary>An equal instance that is still in memory, or else this one.</summary>
    public CheckServiceNode Intern(CheckServiceNode instance)
    {
        var hash = ComputeHash(instance);
        lock (_gate)
        {
            if (
                _byHash.TryGetValue(hash, out var kept)
                && kept.TryGetTarget(out var known)
                && AreEqual(known, instance)
            )
            {
                return known;
            }

            _byHash[hash] = new(instance);
            if (_byHash.Count > 2 * _countAfterSweep)
            {
                SweepLocked();
            }

            return instance;
        }
    }

    private static int ComputeHash(CheckServiceNode instance) =>
        ListIndexes(instance).Aggregate(HashCode.Combine(instance.Node?.Name, instance.Service?.ID), HashCode.Combine);

    private static bool AreEqual(CheckServiceNode one, CheckServiceNode other) =>
        one.SameContent(other) && ListIndexes(one).SequenceEqual(ListIndexes(other));

    /// <summary>The Raft indexes, which <see cref="IContentRecord{TSelf}.SameContent"/> ignores.</summary>
    private static IEnumerable<(ulong?, ulong?)> ListIndexes(CheckServiceNode instance)
    {
        yield return (instance.Node?.CreateIndex, instance.Node?.ModifyIndex);
        yield return (instance.Service?.CreateIndex, instance.Service?.ModifyIndex);
        foreach (var check in instance.Checks ?? [])
        {
            yield return (check.CreateIndex, check.ModifyIndex);
        }
    }

    private void SweepLocked()
    {
        foreach (var (hash, _) in _byHash.Where(static it => !it.Value.TryGetTarget(out _)))
        {
            _byHash.Remove(hash);
        }

        _countAfterSweep = _byHash.Count;
    }
}
