using Praetor.Foundation.Ids;
using Praetor.Model.Audit;

namespace Praetor.Agent.Audit;

/// <summary>Sends each event to every sink, unless a filter excludes it. Thread-safe and non-blocking.</summary>
public sealed class AuditLog(
    IReadOnlyList<AuditWriter> sinks,
    IReadOnlyList<AuditFilter> filters,
    IIdSource ids,
    TimeProvider time
)
{
    /// <summary>The ID for the events of one request.</summary>
    public string NewId() => ids.NewUuid();

    public void Add(AuditEvent audited)
    {
        if (!filters.Any(filter => Excludes(filter, audited)))
        {
            AddUnfiltered(audited);
        }
    }

    /// <summary>Whether a producer that can wait should add an entry. One stalled sink must not hold back the others.</summary>
    public bool HasRoom() => sinks.Any(static it => it.HasRoom);

    /// <summary>Counts the events that the journal has dropped before they could be added.</summary>
    public void ReportDroppedChanges(long count)
    {
        foreach (var sink in sinks)
        {
            sink.Drop(count, "the journal dropped events before the sink could take them");
        }
    }

    /// <summary>The filters select requests, so they do not apply to the journal.</summary>
    public void AddUnfiltered(AuditEntry audited)
    {
        var now = time.GetUtcNow();
        foreach (var sink in sinks)
        {
            sink.Add(now, audited);
        }
    }

    private static bool Excludes(AuditFilter filter, AuditEvent audited) =>
        (filter.Type.Length == 0 || filter.Type == audited.Type)
        && Matches(filter.Endpoints, audited.Endpoint)
        && Matches(filter.Operations, audited.Operation)
        && Matches(filter.Stages, audited.Stage);

    private static bool Matches(IReadOnlyList<string>? patterns, string text) =>
        patterns?.Any(pattern =>
            pattern.EndsWith('*') ? text.AsSpan().StartsWith(pattern.AsSpan(..^1)) : text == pattern
        )
        ?? true;
}
