using Praetor.Foundation;
using Praetor.State.Store;

namespace Praetor.State.Watches;

/// <summary>
/// The registered watches, beside the tree. A commit names the keys it changed, and wakes the queries that watch one of
/// them or a prefix of one, and no others.
/// </summary>
/// <remarks>
/// <para>
/// The watches do not hang on the tree's own nodes, because a node is the wrong grain: a key that does not exist has
/// none, and the node where it would be inserted changes for its neighbours too, so that each insertion would visit
/// every waiter for a missing neighbour. Here a waiter that is not concerned costs a commit nothing.
/// </para>
/// <para>
/// Nothing is missed between reading a root and waiting: (1) a commit publishes its root, then takes the lock and
/// wakes; (2) a waiter takes the lock, puts itself in, then compares what it saw with the published root. Either the
/// commit finds the waiter, or the waiter finds the commit's root.
/// </para>
/// </remarks>
internal sealed class WatchRegistry
{
    private readonly Func<StoreRoot> _current;
    private readonly Lock _gate = new();
    private readonly WatchedTree[] _trees;

    /// <param name="trees">How many trees a root has.</param>
    /// <param name="current">Reads the published root.</param>
    public WatchRegistry(int trees, Func<StoreRoot> current)
    {
        _current = current;
        _trees = new WatchedTree[trees];
        for (var tree = 0; tree < trees; tree++)
        {
            _trees[tree] = new WatchedTree();
        }
    }

    /// <summary>How many watches are registered.</summary>
    public int Count { get; private set; }

    /// <summary>
    /// Registers all ranges; false, and nothing registered, if one of them has changed since it was seen.
    /// </summary>
    public bool TryRegister(WatchSet set, List<WatchedRange> ranges, StoreRoot seen)
    {
        lock (_gate)
        {
            foreach (var range in ranges)
            {
                var point = _trees[range.Tree].PointFor(range);
                var watch = new Watch(set, point) { NextOfSet = set.First };
                point.Add(watch);
                set.First = watch;
                Count++;
            }

            var current = _current();
            if (current == seen || !HasChanged(ranges, seen, current, out var cause))
            {
                return true;
            }

            set.Cause = cause;

            UnregisterLocked(set);
            return false;
        }
    }

    /// <summary>Takes all watches of the set out.</summary>
    public void Unregister(WatchSet set)
    {
        lock (_gate)
        {
            UnregisterLocked(set);
        }
    }

    /// <summary>Wakes the watchers of the changed keys. The new root is published already.</summary>
    public void Committed(StoreRoot before, StoreRoot after, List<TouchedKey> touched)
    {
        List<WatchSet>? woken = null;
        lock (_gate)
        {
            if (Count == 0)
            {
                return;
            }

            var points = new List<WatchPoint>();
            foreach (var (tree, key, _) in touched)
            {
                // A key that was inserted and removed again within the transaction did not change.
                if (before.Tree(tree).Find(key) != after.Tree(tree).Find(key))
                {
                    _trees[tree].Covering(key, points);
                }

                // At once: a point that was woken is gone, so the other keys with its prefix do not find it again.
                foreach (var point in points)
                {
                    WakeLocked(point, ref woken);
                }

                points.Clear();
            }
        }

        woken?.ForEach(set => set.Complete());
    }

    /// <summary>Wakes all watchers: the store's content was replaced as a whole.</summary>
    public void Abandoned()
    {
        List<WatchSet>? woken = null;
        lock (_gate)
        {
            var points = new List<WatchPoint>();
            foreach (var tree in _trees)
            {
                tree.All(points);
            }

            foreach (var point in points)
            {
                WakeLocked(point, ref woken);
            }

            Invariant.Check(Count == 0, "No watch is left when the store is replaced.");
        }

        woken?.ForEach(set =>
        {
            set.Cause = null;
            set.Complete();
        });
    }

    /// <summary>Whether a range is not as it was seen.</summary>
    /// <param name="ranges">What was read.</param>
    /// <param name="seen">The root from which it was read.</param>
    /// <param name="current">The published root.</param>
    /// <param name="cause">The range that changed; null if the whole store was replaced.</param>
    private static bool HasChanged(
        List<WatchedRange> ranges,
        StoreRoot seen,
        StoreRoot current,
        out WatchedRange? cause
    )
    {
        cause = null;
        if (seen.Epoch != current.Epoch)
        {
            return true;
        }

        foreach (var range in ranges)
        {
            var (tree, isPrefix, key) = range;
            RadixNode? before = isPrefix ? seen.Tree(tree).Covering(key) : seen.Tree(tree).Find(key);
            RadixNode? after = isPrefix ? current.Tree(tree).Covering(key) : current.Tree(tree).Find(key);
            if (before != after)
            {
                cause = range;
                return true;
            }
        }

        return false;
    }

    private void WakeLocked(WatchPoint point, ref List<WatchSet>? woken)
    {
        // A set leaves all its points when it wakes, so the list shrinks from its head.
        while (point.First is { } watch)
        {
            woken ??= [];
            woken.Add(watch.Owner);
            watch.Owner.Cause = point.Range;
            UnregisterLocked(watch.Owner);
        }
    }

    private void UnregisterLocked(WatchSet set)
    {
        for (var watch = set.First; watch is not null; watch = watch.NextOfSet)
        {
            watch.Point.Remove(watch);
            if (watch.Point.First is null)
            {
                _trees[watch.Point.Range.Tree].Drop(watch.Point);
            }

            Count--;
        }

        set.First = null;
    }
}
