using System.Collections.Immutable;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Rpc;

namespace Praetor.Server.Journal;

/// <summary>Reads the pages that another server's <see cref="JournalCopy"/> requests. Pure.</summary>
internal static class JournalPages
{
    // A page ends with the first event that takes it over this size.
    private const int PageBytesMax = 1 << 20;

    public static RpcResult<JournalCopyReply> Read(JournalView journal, JournalCopyRequest request)
    {
        if (request.Queue is < 0 or >= EventGroups.Count)
        {
            return RpcError.Invalid("the journal has no such queue");
        }

        // Before that index, this server may still have the events of a state that a restore has replaced.
        if (journal.Index < request.SnapshotIndex || journal.AwaitsCopy)
        {
            return new RpcError(RpcErrorCode.NotReady, "the server does not have the history up to that snapshot yet");
        }

        var page = ReadQueue(journal.Queues[request.Queue], request);
        if (request is not { Queue: 0, BeforeIndex: 0 })
        {
            return page;
        }

        var later = journal.Queues.SelectMany(static it => it.Events).OfType<JournalEvent>();
        return page with
        {
            Subjects = WireMap.From(AddSubjects(journal.Subjects, later.Where(it => it.Index > request.SnapshotIndex))),
        };
    }

    /// <summary>Adds the subjects that events name. Their tokens may have been deleted since a snapshot.</summary>
    public static ImmutableSortedDictionary<string, string> AddSubjects(
        ImmutableSortedDictionary<string, string> subjects,
        IEnumerable<JournalEvent> events
    ) =>
        subjects.SetItems(
            from it in events
            where it is { Subject: not "", AccessorID: not "" }
            select KeyValuePair.Create(it.AccessorID, it.Subject)
        );

    private static JournalCopyReply ReadQueue(EventQueueView queue, JournalCopyRequest request)
    {
        var before =
            request.BeforeIndex == 0
                ? (request.SnapshotIndex, int.MaxValue)
                : (request.BeforeIndex, request.BeforePart);
        List<JournalEvent> events = [];
        var bytes = 0L;
        var knownSince = queue.KnownSince;
        var at = queue.Events.Count - 1;
        for (var newer = GoTime.Zero; at >= 0 && bytes <= PageBytesMax; at--)
        {
            if (queue.Events[at] is not { } it)
            {
                // The apply loop has dropped this event and all older ones since it published the view.
                knownSince = newer;
                at = -1;
                break;
            }

            newer = it.Time;
            if ((it.Index, it.Part).CompareTo(before) < 0)
            {
                // A KV value never leaves this server, so a copy cannot undo a purge that it races with.
                events.Add(it.Kind == JournalKinds.Key ? EventQueue.WithoutValues(it) : it);
                bytes += EventQueue.EstimateBytes(events[^1]);
            }
        }

        events.Reverse();
        return new()
        {
            Page = new() { KnownSince = knownSince, Events = events },
            HasOlder = at >= 0,
        };
    }
}
