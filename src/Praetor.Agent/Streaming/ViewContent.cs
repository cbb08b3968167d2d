using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;

namespace Praetor.Agent.Streaming;

/// <summary>The materialized view of a service: its instances, built from subscription events. Pure; not thread-safe.</summary>
internal sealed class ViewContent
{
    private static readonly Comparer<InstanceKey> ServerOrder = Comparer<InstanceKey>.Create(
        static (left, right) =>
            Utf8Order.Compare(left.Node, right.Node) is not 0 and var order
                ? order
                : Utf8Order.Compare(left.Id, right.Id)
    );

    private SortedDictionary<InstanceKey, CheckServiceNode> _instances = new(ServerOrder);

    // Null after a change, until it is asked for.
    private InstanceList? _list;

    // What a snapshot under way has brought so far; null when there is none.
    private SortedDictionary<InstanceKey, CheckServiceNode>? _next;

    /// <summary>The index of the last event; 0 before the first snapshot is complete.</summary>
    public ulong Index { get; private set; }

    /// <summary>How often the content changed without a higher index: an older state was restored, or the token's rights changed.</summary>
    public int Restores { get; private set; }

    /// <summary>The instances by node and ID, in the order in which a server answers.</summary>
    public InstanceList Instances => _list ??= new InstanceList([.. _instances.Values]);

    /// <summary>Begins with another subscription, and returns the index that it is to continue at.</summary>
    /// <param name="isReset">Whether the server has demanded a new subscription. What is there stays until the new snapshot is complete.</param>
    public ulong Begin(bool isReset)
    {
        _next = isReset || Index == 0 ? new(ServerOrder) : null;
        return _next is null ? Index : 0;
    }

    /// <summary>Takes an event in; true if the content is another one now.</summary>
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
                return true;
            case InstancesChanged changed when _next is not null:
                Apply(changed.Changes, _next);
                return false;
            case InstancesChanged changed:
                Apply(changed.Changes, _instances);
                _list = null;
                Index = changed.Index;
                return true;
            default:
                return false;
        }
    }

    private static void Apply(
        IReadOnlyList<InstanceChange> changes,
        SortedDictionary<InstanceKey, CheckServiceNode> instances
    )
    {
        foreach (var (instance, isGone) in changes)
        {
            var key = InstanceKey.Of(instance);
            if (isGone)
            {
                instances.Remove(key);
            }
            else
            {
                instances[key] = instance;
            }
        }
    }

    private readonly record struct InstanceKey(string Node, string Id)
    {
        public static InstanceKey Of(CheckServiceNode instance) =>
            new(NameCase.Lower(instance.Node?.Name ?? ""), NameCase.Lower(instance.Service?.ID ?? ""));
    }
}
