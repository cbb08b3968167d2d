using Praetor.Foundation;
using Praetor.State.Store;

namespace Praetor.State.Watches;

/// <summary>
/// Holds the registered watches outside the trees. A commit wakes only the queries that watch a changed key or one of
/// its prefixes.
/// </summary>
/// <remarks>
/// <para>
/// Watches are not attached to tree nodes, because a missing key has no node. Its would-be parent also changes for
/// neighboring keys, so each insertion would visit unrelated waiters. Here, an unaffected waiter costs a commit
/// nothing.
/// </para>
/// <para>
/// No change is lost between a read and the wait. A commit publishes its root, then takes the lock and wakes waiters. A
/// waiter takes the lock, registers, and then compares what it read with the published root. Either the commit finds
/// the waiter, or the waiter finds the new root.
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
    /// Registers all ranges. Returns false and registers nothing if a range has changed since it was read.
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

    /// <summary>Removes all watches of a set.</summary>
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

                // Wake the points now. That removes them, so other keys with the same prefix do not find them again.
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

    /// <summary>Whether any range has changed since it was read.</summary>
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
