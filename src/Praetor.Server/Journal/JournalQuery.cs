using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Journal;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Finds one page of events with a linear scan, whose cost is limited by the journal's maximum size. Pure.
/// </summary>
internal sealed class JournalQuery(JournalRequest request, JournalView journal, StateView state)
{
    private const int LimitDefault = 100;
    private const int LimitMax = 1000;

    // A page ends with the first event that takes it over this size.
    private const int PageBytesMax = 2 << 20;

    private readonly IReadOnlyList<string> _kinds =
        request.Kinds is { Count: > 0 } kinds ? kinds
        : request.Failing ? [JournalKinds.Check, JournalKinds.Member]
        : JournalKinds.All;

    private bool IsOfOneKey => _kinds is [JournalKinds.Key] && !request.Name.IsEmpty;

    public JournalPage Run(EventDisclosure disclosure, DateTimeOffset now, TimeSpan ageMax)
    {
        var expired = GoTime.From(now - ageMax);
        var oldest =
            request.Since > GoDuration.Zero && request.Since.ToTimeSpan() < ageMax
                ? GoTime.From(now - request.Since.ToTimeSpan())
                : expired;
        var before = request.Position();
        var selected = NewestFirst().Where(it => it.Time >= oldest && IsSelected(it) && disclosure.CanRead(it));
        var readable = (request.Failing ? StillFailing(selected) : selected).Where(it =>
            before?.CompareTo((it.Index, it.Part)) > 0
        );
        var keepsValues = IsOfOneKey && journal.Kept.Includes(request.Name);
        var groups = IsOfOneKey ? [EventGroups.Get(JournalKinds.Key, keepsValues)] : Groups();
        return BuildPage(readable, disclosure) with
        {
            KeepsValues = keepsValues && disclosure.CanRead(new() { Kind = JournalKinds.Key, Name = request.Name }),
            KnownSince = groups
                .Select(group => journal.Queues[(int)group].KnownSince)
                .Select(since => since.IsZero ? GoTime.From(now) : since)
                .Append(expired)
                .Max(),
        };
    }

    private JournalPage BuildPage(IEnumerable<JournalEvent> readable, EventDisclosure disclosure)
    {
        var limit = request.Limit > 0 ? Math.Min(request.Limit, LimitMax) : LimitDefault;
        var (events, bytes) = (new List<JournalEvent>(), 0L);
        foreach (var it in readable)
        {
            if (events.Count == limit || bytes > PageBytesMax)
            {
                return new()
                {
                    Events = events,
                    Next = string.Create(CultureInfo.InvariantCulture, $"{events[^1].Index}.{events[^1].Part}"),
                };
            }

            events.Add(disclosure.Shown(it));
            bytes += EventQueue.EstimateBytes(events[^1]);
        }

        return new() { Events = events };
    }

    /// <summary>
    /// Returns the groups that can contain matching events. KV and ACL events belong to no node or service.
    /// </summary>
    private IEnumerable<EventGroup> Groups() =>
        _kinds
            .SelectMany(static kind =>
                (EventGroup[])[EventGroups.Get(kind, hasValues: false), EventGroups.Get(kind, hasValues: true)]
            )
            .Distinct()
            .Where(group =>
                request is { Node: "", Service: "" }
                || group is not (EventGroup.Keys or EventGroup.KeysWithValues or EventGroup.Acl)
            );

    /// <summary>Merges the queues from their ends, by the order of the log.</summary>
    private IEnumerable<JournalEvent> NewestFirst()
    {
        var unread = Groups().Select(group => journal.Queues[(int)group].Events).ToArray();
        while (true)
        {
            var (newest, source) = (default(JournalEvent), 0);
            for (var at = 0; at < unread.Length; at++)
            {
                if (
                    unread[at] is [.., { } last]
                    && (newest is null || (last.Index, last.Part).CompareTo((newest.Index, newest.Part)) > 0)
                )
                {
                    (newest, source) = (last, at);
                }
            }

            if (newest is null)
            {
                yield break;
            }

            unread[source] = unread[source][..^1];
            yield return newest;
        }
    }

    private bool IsSelected(JournalEvent it) =>
        (
            request.Name.IsEmpty
            || it.Name == request.Name
            || (it.Action == JournalCore.PurgedTree && request.Name.StartsWith(it.Name.Span))
        )
        && it.Name.StartsWith(request.Prefix.Span)
        && (request.Node.Length == 0 || NameCase.Same(it.Node, request.Node))
        && (request.Service.Length == 0 || NameCase.Same(it.Service, request.Service))
        && _kinds.Contains(it.Kind);

    private IEnumerable<JournalEvent> StillFailing(IEnumerable<JournalEvent> newestFirst) =>
        newestFirst
            .Where(static it => it.Status is not ("" or HealthStatus.Passing))
            .DistinctBy(static it => (it.Node, it.Name))
            .Where(it => state.FindCheck(it.Node, it.Name.ToString(), peer: "")?.Status == it.Status);
}
