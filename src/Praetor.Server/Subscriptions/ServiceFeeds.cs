using Praetor.Foundation.Limits;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>
/// Distributes the changes of instances to the feeds of Consul's subscriptions. A feed exists while it has subscribers,
/// and a change without subscribers costs the apply loop only a table lookup. Thread-safe.
/// </summary>
/// <remarks>
/// Comparing the instances each time a watch wakes would need no feeds, but each subscriber would compare for itself,
/// and two log entries in quick succession would become one event, which Consul's clients never see.
/// </remarks>
internal sealed class ServiceFeeds(StateStore store, long memoryBytes, TimeProvider time)
    : IRecordObserver<CheckServiceNode>
{
    // How often the cursors are checked while _behindMax bytes are appended. There may be 100,000 cursors, so a check
    // for each entry would be too slow.
    private const int Inspections = 16;

    // As in Consul. A client that subscribes again within this time may get an older snapshot and the events since
    // then.
    private static readonly TimeSpan SnapshotAgeMax = TimeSpan.FromSeconds(10);

    // How far a subscriber may lag, as the weight that all feeds have received since its first unread entry. This also
    // limits the total memory of the feeds. With 1 GiB, it allows about 30,000 typical changes, or a few seconds at
    // full speed. A slower subscriber must subscribe again.
    private readonly long _behindMax = Math.Clamp(
        MemoryShares.Ceilings.ServiceFeeds.ToBytes(memoryBytes),
        1024 * 1024,
        128 * 1024 * 1024
    );

    // Guards the following fields and the feeds.
    private readonly Lock _gate = new();
    private readonly Dictionary<FeedSubject, ServiceFeed> _feeds = [];
    private long _weight;
    private volatile bool _isObserving;

    public bool IsObserving => _isObserving;

    /// <summary>
    /// A cursor at the end of a subject's feed, for one more subscriber, who must <see cref="Leave"/> it.
    /// </summary>
    public FeedCursor Enter(FeedSubject subject)
    {
        lock (_gate)
        {
            if (!_feeds.TryGetValue(subject, out var feed))
            {
                _feeds[subject] = feed = new ServiceFeed(subject);
                _isObserving = true;
            }

            var cursor = new FeedCursor(feed);
            feed.Cursors.Add(cursor);
            return cursor;
        }
    }

    public void Leave(FeedCursor cursor)
    {
        var feed = cursor.Feed;
        lock (_gate)
        {
            feed.Cursors.Remove(cursor);

            // After the state was replaced there may be a new feed of the same subject.
            if (feed.Cursors.Count == 0 && _feeds.GetValueOrDefault(feed.Subject) == feed)
            {
                _feeds.Remove(feed.Subject);
                _isObserving = _feeds.Count > 0;
            }
        }
    }

    /// <summary>The subject's instances: from a snapshot that is at most 10 s old, or from the current state.</summary>
    public FeedSnapshot TakeSnapshot(ServiceFeed feed)
    {
        FeedEntry position;
        lock (_gate)
        {
            if (feed.Snapshot is { } recent && IsRecent(recent))
            {
                return recent;
            }

            // Take the position before reading the state, so that no change is missed. Duplicates are recognized by
            // their version.
            position = feed.Newest;
        }

        var view = store.View();
        var (index, instances) = feed.Subject.IsConnect
            ? view.CheckConnectServiceNodes(null, feed.Subject.Service)
            : view.CheckServiceNodes(null, feed.Subject.Service);
        var snapshot = new FeedSnapshot(Math.Max(index, 1), instances, view.Version, position, time.GetTimestamp());
        lock (_gate)
        {
            feed.Snapshot = snapshot;
        }

        return snapshot;
    }

    public void Changed(
        ulong index,
        StateVersion version,
        IReadOnlyList<RecordWrite<CheckServiceNode>> changes,
        StateChange? whole
    )
    {
        lock (_gate)
        {
            var concerned = new OrderedDictionary<ServiceFeed, List<InstanceChange>>();
            var followed = new List<RecordWrite<CheckServiceNode>>();
            foreach (var write in changes)
            {
                var isOwn = DistributeWrite(write, static it => it.Service?.Service, isConnect: false, concerned);
                var isProxied = DistributeWrite(
                    write,
                    static it => it.Service?.ProxiedName,
                    isConnect: true,
                    concerned
                );
                if (isOwn || isProxied)
                {
                    followed.Add(write);
                }
            }

            var linked = 0;
            foreach (var gateway in whole is null ? [] : GatewayChanges.In(whole, changes))
            {
                linked += DistributeGateway(gateway, concerned, followed);
            }

            // A deleted instance counts among those that are gone.
            followed.RemoveAll(static write => write.After is null);
            AddWeightLocked(
                WriteWeight.Estimate(followed)
                    + WriteWeight.EstimateGone(concerned.Values)
                    + ((long)WriteWeight.ChangeBytes * linked)
            );
            foreach (var (feed, its) in concerned)
            {
                // In one log entry, an instance can leave and come again under the same ID: as a proxy with a new name,
                // or first as a gateway.
                feed.Append(
                    new FeedEntry(_weight, index, version),
                    feed.Subject.IsConnect && its.Count > 1 ? [.. its.OrderByDescending(static it => it.IsGone)] : its
                );
                if (feed.Snapshot is { } snapshot && !IsRecent(snapshot))
                {
                    // It keeps all entries since then in memory.
                    feed.Snapshot = null;
                }
            }
        }
    }

    public void Replaced()
    {
        lock (_gate)
        {
            foreach (var feed in _feeds.Values)
            {
                // An entry without changes ends the list. A subscriber that reads nothing never gets there, and would
                // keep the old state's records.
                feed.Append(new FeedEntry(_weight, 0, default), []);
                feed.DropBefore(long.MaxValue);
            }

            _feeds.Clear();
            _isObserving = false;
        }
    }

    /// <summary>
    /// Adds weight and drops lagging subscribers, because a stalled subscriber cannot drop itself. One large log entry
    /// alone drops no subscriber.
    /// </summary>
    private void AddWeightLocked(long weight)
    {
        var interval = _behindMax / Inspections;
        if ((_weight + weight) / interval != _weight / interval)
        {
            foreach (var feed in _feeds.Values)
            {
                feed.DropBefore(_weight - _behindMax);
            }
        }

        _weight += weight;
    }

    /// <summary>
    /// Adds the change to the feeds of the instance's old and new subjects. Returns false if neither has a feed.
    /// </summary>
    private bool DistributeWrite(
        RecordWrite<CheckServiceNode> write,
        Func<CheckServiceNode, string?> nameOf,
        bool isConnect,
        OrderedDictionary<ServiceFeed, List<InstanceChange>> concerned
    )
    {
        var (before, after) = write;
        var old = before is null ? null : FindFeed(before, nameOf(before), isConnect);
        var present = after is null ? null : FindFeed(after, nameOf(after), isConnect);
        if (old is not null && old != present)
        {
            // Not null: a feed was found for it.
            Add(concerned, old, new InstanceChange(before!, IsGone: true));
        }

        if (present is not null)
        {
            Add(concerned, present, new InstanceChange(after!, IsGone: false));
        }

        return old is not null || present is not null;
    }

    /// <summary>
    /// Adds the changes of a terminating gateway to the feeds of the services that it serves or has served, and returns
    /// their number.
    /// </summary>
    private int DistributeGateway(
        GatewayChanges gateway,
        OrderedDictionary<ServiceFeed, List<InstanceChange>> concerned,
        List<RecordWrite<CheckServiceNode>> followed
    )
    {
        var feeds =
            gateway
                .Services?.Select(name =>
                    _feeds.GetValueOrDefault(new FeedSubject(IsConnect: true, ServiceKey.Local(name)))
                )
                .OfType<ServiceFeed>()
            ?? _feeds.Values.Where(static feed => feed.Subject is { IsConnect: true, Service.IsLocal: true });
        var count = 0;
        foreach (var feed in feeds)
        {
            foreach (var change in gateway.For(feed.Subject.Service.Name))
            {
                Add(concerned, feed, change);
                count++;
            }
        }

        followed.AddRange(count > 0 ? gateway.Writes : []);
        return count;
    }

    private static void Add(
        OrderedDictionary<ServiceFeed, List<InstanceChange>> concerned,
        ServiceFeed feed,
        InstanceChange change
    )
    {
        if (!concerned.TryGetValue(feed, out var changes))
        {
            concerned[feed] = changes = [];
        }

        changes.Add(change);
    }

    private ServiceFeed? FindFeed(CheckServiceNode instance, string? name, bool isConnect) =>
        name is null
            ? null
            : _feeds.GetValueOrDefault(
                new FeedSubject(isConnect, new ServiceKey(name, instance.Service?.PeerName ?? ""))
            );

    private bool IsRecent(FeedSnapshot snapshot) => time.GetElapsedTime(snapshot.MadeAt) < SnapshotAgeMax;
}
