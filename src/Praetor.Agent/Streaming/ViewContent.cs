using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;

namespace Praetor.Agent.Streaming;

/// <summary>
/// The materialized view of a service: its instances, built from subscription events. Not thread-safe.
/// </summary>
internal sealed class ViewContent(InstancePool pool)
{
    private static readonly Comparer<InstanceKey> ServerOrder = Comparer<InstanceKey>.Create(
        static (left, right) =>
            Utf8Order.Compare(left.Node, right.Node) is not 0 and var order
                ? order
                : Utf8Order.Compare(left.Id, right.Id)
    );

    private SortedDictionary<InstanceKey, Measured> _instances = new(ServerOrder);

    // Built on demand, and reset to null by each change.
    private InstanceList? _list;

    // The instances of the snapshot that is being received; null if there is none.
    private SortedDictionary<InstanceKey, Measured>? _next;

    /// <summary>The index of the last event; 0 before the first snapshot is complete.</summary>
    public ulong Index { get; private set; }

    /// <summary>
    /// Counts the changes without a higher index, which come from a snapshot restore or a change of the token's
    /// permissions.
    /// </summary>
    public int Restores { get; private set; }

    /// <summary>The instances, sorted by node and ID as in a server's reply.</summary>
    public InstanceList Instances =>
        _list ??= new InstanceList([.. _instances.Values.Select(static it => it.Instance)]);

    /// <summary>Whether a snapshot has begun and is not complete.</summary>
    public bool AwaitsSnapshot => _next is not null;

    /// <summary>The memory of the instances; 0 if there are none.</summary>
    public long Bytes { get; private set; }

    /// <summary>Prepares for a new subscription, and returns the index from which it resumes.</summary>
    /// <param name="isReset">
    /// Whether a new snapshot is needed. The current content stays until that snapshot is complete.
    /// </param>
    public ulong Begin(bool isReset)
    {
        _next = isReset || Index == 0 ? new(ServerOrder) : null;
        return _next is null ? Index : 0;
    }

    /// <summary>Applies an event, and returns true if it updated the visible content.</summary>
    public bool Apply(SubscriptionEvent it)
    {
        switch (it)
        {
            case SnapshotBegin:
                _next = new(ServerOrder);
                return false;
            case SnapshotEnd end when _next is not null:
                Restores +=
                    end.Index < Index || (end.Index == Index && !_next.Keys.SequenceEqual(_instances.Keys)) ? 1 : 0;
                (_instances, _next, _list, Index) = (_next, null, null, end.Index);
                Bytes = _instances.Values.Sum(static it => it.Bytes);
                return true;
            case InstancesChanged changed when _next is not null:
                Apply(changed.Changes, _next);
                return false;
            case InstancesChanged changed:
                Bytes += Apply(changed.Changes, _instances);
                _list = null;
                Index = changed.Index;
                return true;
            default:
                return false;
        }
    }

    /// <returns>How many bytes the instances have grown by.</returns>
    private long Apply(IReadOnlyList<InstanceChange> changes, SortedDictionary<InstanceKey, Measured> instances)
    {
        var growth = 0L;
        foreach (var (received, isGone) in changes)
        {
            var instance = isGone ? received : pool.Intern(received);
            var key = InstanceKey.FromInstance(instance);
            growth -= instances.Remove(key, out var old) ? old.Bytes : 0;
            if (!isGone)
            {
                growth += (instances[key] = new Measured(instance, instance.HeapBytes())).Bytes;
            }
        }

        return growth;
    }

    private sealed record Measured(CheckServiceNode Instance, long Bytes);

    private readonly record struct InstanceKey(string Node, string Id)
    {
        public static InstanceKey FromInstance(CheckServiceNode instance) =>
            new(NameCase.Lower(instance.Node?.Name ?? ""), NameCase.Lower(instance.Service?.ID ?? ""));
    }
}
