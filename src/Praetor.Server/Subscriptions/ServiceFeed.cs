using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>Identifies a feed. The names of services and peers are case-insensitive.</summary>
/// <param name="IsConnect">Whether the instances that take the service's mesh traffic are meant, instead of its own.</param>
internal readonly record struct FeedSubject(bool IsConnect, ServiceKey Service)
{
    public bool Equals(FeedSubject other) =>
        IsConnect == other.IsConnect && ServiceKey.IgnoringCase.Equals(Service, other.Service);

    public override int GetHashCode() => HashCode.Combine(IsConnect, ServiceKey.IgnoringCase.GetHashCode(Service));
}

/// <summary>
/// The changes of one subject for all its subscribers. They form a list that each subscriber walks at its own speed: an
/// entry is freed when the slowest has passed it, or was dropped for being too far behind. Guarded by the lock of
/// <see cref="ServiceFeeds"/>, except where noted.
/// </summary>
internal sealed class ServiceFeed(FeedSubject subject)
{
    private volatile FeedEntry _newest = FeedEntry.NewFirst();

    public FeedSubject Subject => subject;

    /// <summary>One for each subscription that walks the list.</summary>
    public HashSet<FeedCursor> Cursors { get; } = [];

    /// <summary>The end of the list. May be read without the lock.</summary>
    public FeedEntry Newest => _newest;

    /// <summary>
    /// A cached snapshot of the instances, shared by subscribers that arrive within 10 s; null if there are none that
    /// are new enough.
    /// </summary>
    public FeedSnapshot? Snapshot { get; set; }

    public void Append(FeedEntry entry, IReadOnlyList<InstanceChange> changes)
    {
        var last = _newest;
        _newest = entry;
        last.Follow(entry, changes);
    }

    /// <summary>
    /// Frees the entries below a <see cref="FeedEntry.Weight"/>, by dropping the subscribers and the snapshot that lack
    /// them.
    /// </summary>
    public void DropBefore(long weight)
    {
        foreach (var cursor in Cursors)
        {
            cursor.DropIfBefore(weight);
        }

        if (Snapshot?.Position.IsBefore(weight) is true)
        {
            Snapshot = null;
        }
    }
}

/// <summary>
/// One subscriber's position in a feed. It must be the subscriber's only reference to an entry or a snapshot. An entry
/// keeps all later entries in memory, and a snapshot keeps records that the state has replaced. Thread-safe.
/// </summary>
internal sealed class FeedCursor(ServiceFeed feed)
{
    private FeedEntry? _position = feed.Newest;
    private IEnumerator<CheckServiceNode>? _instances;

    public ServiceFeed Feed => feed;

    /// <summary>The last entry that the subscriber has taken; null after it was dropped.</summary>
    public FeedEntry? Position => Volatile.Read(ref _position);

    /// <summary>Moves it to an entry; false if it was dropped.</summary>
    public bool TryMoveTo(FeedEntry entry) =>
        Position is { } from && Interlocked.CompareExchange(ref _position, entry, from) == from;

    /// <summary>Moves it to the first instance of a snapshot, unless it was dropped.</summary>
    public void MoveTo(FeedSnapshot snapshot)
    {
        _instances = snapshot.Instances.GetEnumerator();
        if (!TryMoveTo(snapshot.Position))
        {
            _instances = null;
        }
    }

    /// <summary>The next instance of the snapshot; null at its end, and after the cursor was dropped.</summary>
    public CheckServiceNode? TakeInstance()
    {
        if (Volatile.Read(ref _instances) is { } instances && instances.MoveNext())
        {
            return instances.Current;
        }

        _instances = null;
        return null;
    }

    public void DropIfBefore(long weight)
    {
        // In this order, so that a subscriber that finds no more instances also finds that it was dropped.
        if (
            Position is { } position
            && position.IsBefore(weight)
            && Interlocked.CompareExchange(ref _position, null, position) == position
        )
        {
            Volatile.Write(ref _instances, null);
        }
    }
}

/// <summary>The instances of a subject at one version of the state, and where the changes after it begin.</summary>
/// <param name="Index">The index that a blocking query would have returned.</param>
/// <param name="Instances">The instances.</param>
/// <param name="Version">The version of the state.</param>
/// <param name="Position">An entry before all changes that the instances lack.</param>
/// <param name="MadeAt">The monotonic timestamp of its creation.</param>
internal sealed record FeedSnapshot(
    ulong Index,
    IReadOnlyList<CheckServiceNode> Instances,
    StateVersion Version,
    FeedEntry Position,
    long MadeAt
);

/// <summary>The place in a feed after a log entry that changed instances of its subject.</summary>
/// <param name="weight">The sum of <see cref="WriteWeight"/> over all feeds, up to and including this log entry.</param>
/// <param name="index">The log entry's index.</param>
/// <param name="version">The first version of the state that has the changes.</param>
internal sealed class FeedEntry(long weight, ulong index, StateVersion version)
{
    private readonly TaskCompletionSource<FeedEntry> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _nextWeight = long.MaxValue;

    /// <summary>Makes the beginning of a new feed. No subscriber can resume at it.</summary>
    public static FeedEntry NewFirst() => new(0, 0, default);

    public long Weight => weight;

    public ulong Index => index;

    public StateVersion Version => version;

    /// <summary>
    /// The changes that lead to <see cref="Next"/>, once that has completed. An entry does not have its own changes:
    /// the newest one stays for as long as the feed is idle, and would keep instances that are gone.
    /// </summary>
    public IReadOnlyList<InstanceChange> NextChanges { get; private set; } = [];

    /// <summary>Completes with the next entry, when there is one.</summary>
    public Task<FeedEntry> Next => _next.Task;

    /// <summary>Whether it has a next entry, and that one is below a weight.</summary>
    public bool IsBefore(long limit) => _nextWeight < limit;

    public void Follow(FeedEntry next, IReadOnlyList<InstanceChange> changes)
    {
        NextChanges = changes;
        _nextWeight = next.Weight;
        _next.SetResult(next);
    }
}
