using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>Asks another server for one page of the events that a snapshot has replaced, starting with the newest.</summary>
[WireRecord]
public sealed partial record JournalCopyRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>The index of the snapshot. The called server must have applied it.</summary>
    public ulong SnapshotIndex { get; init; }

    /// <summary>The position of the queue in <see cref="SavedJournal.Queues"/>.</summary>
    public int Queue { get; init; }

    /// <summary>The index of the oldest event of the previous page, or 0 for a queue's first page.</summary>
    public ulong BeforeIndex { get; init; }

    /// <summary>The part of that event.</summary>
    public int BeforePart { get; init; }
}

[WireRecord]
public sealed partial record JournalCopyReply
{
    /// <summary>Its <c>KnownSince</c> is valid only on the queue's last page.</summary>
    public SavedEvents Page { get; init; } = SavedEvents.Empty;

    public bool HasOlder { get; init; }

    /// <summary>Only the first page of the first queue has the subjects.</summary>
    public IReadOnlyDictionary<string, string>? Subjects { get; init; }
}
