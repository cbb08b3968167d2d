using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>What a feed is about. Names of services and peers are the same in upper and lower case.</summary>
internal readonly record struct FeedSubject
{
    public FeedSubject(bool isConnect, string peer, string service)
    {
        IsConnect = isConnect;
        Peer = NameCase.Lower(peer);
        Service = NameCase.Lower(service);
    }

    /// <summary>Whether the instances that take the service's mesh traffic are meant, instead of its own.</summary>
    public bool IsConnect { get; }

    public string Peer { get; }

    public string Service { get; }
}

/// <summary>
/// The changes of one subject for all its subscribers. They form a list that each subscriber walks at its own speed: an entry is freed when
/// the slowest has passed it. Guarded by the lock of <see cref="InstanceFeeds"/>, except where noted.
/// </summary>
internal sealed class InstanceFeed(FeedSubject subject)
{
    private volatile FeedEntry _newest = FeedEntry.NewFirst();

    public FeedSubject Subject => subject;

    /// <summary>How many subscriptions walk the list.</summary>
    public int Subscribers { get; set; }

    /// <summary>The end of the list. May be read without the lock.</summary>
    public FeedEntry Newest => _newest;

    /// <summary>A cached snapshot of the instances, shared by subscribers that arrive within 10 s; null if there are none that are new enough.</summary>
    public FeedSnapshot? Snapshot { get; set; }

    public void Append(FeedEntry entry)
    {
        var last = _newest;
        _newest = entry;
        last.Follow(entry);
    }
}

/// <summary>The instances of a subject at one version of the state, and where the changes after it begin.</summary>
/// <param name="Index">The index that a blocking query would have answered with.</param>
/// <param name="Instances">The instances.</param>
/// <param name="Version">The version of the state.</param>
/// <param name="Position">An entry before all changes that the instances lack.</param>
/// <param name="MadeAt">When, as a timestamp of the clock.</param>
internal sealed record FeedSnapshot(
    ulong Index,
    IReadOnlyList<CheckServiceNode> Instances,
    StateVersion Version,
    FeedEntry Position,
    long MadeAt
);

/// <summary>What one log entry did to the instances of a subject.</summary>
/// <param name="number">Counts the entries of a feed.</param>
/// <param name="index">The log entry's index.</param>
/// <param name="version">The first version of the state that has the changes.</param>
/// <param name="changes">The changes; none after the state was replaced, when the list ends.</param>
internal sealed class FeedEntry(long number, ulong index, StateVersion version, IReadOnlyList<InstanceChange> changes)
{
    private readonly TaskCompletionSource<FeedEntry> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Makes the beginning of a new feed. It has no changes, and no subscriber can resume at it.</summary>
    public static FeedEntry NewFirst() => new(0, 0, default, []);

    public long Number => number;

    public ulong Index => index;

    public StateVersion Version => version;

    public IReadOnlyList<InstanceChange> Changes => changes;

    /// <summary>Completes with the next entry, when there is one.</summary>
    public Task<FeedEntry> Next => _next.Task;

    public void Follow(FeedEntry next) => _next.SetResult(next);
}
