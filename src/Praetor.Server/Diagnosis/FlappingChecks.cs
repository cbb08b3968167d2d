using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using static System.FormattableString;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Finds in the journal the checks that keep failing and recovering. Such a check is often passing when an operator
/// looks at it. Pure.
/// </summary>
internal static class FlappingChecks
{
    private const int FailuresMin = 4;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(10);

    /// <summary>Returns the check with the most failures first.</summary>
    /// <param name="events">The journal's events of the catalog, oldest first.</param>
    /// <param name="find">Returns the check of an event; null if the check is gone, or the reader may not see it.</param>
    public static IEnumerable<Finding> In(
        IReadOnlyList<JournalEvent> events,
        DateTimeOffset now,
        Func<JournalEvent, HealthCheck?> find
    ) =>
        // Registrations and maintenance checks have the action "created". An alias check repeats another check.
        from it in events
        where it is { Kind: JournalKinds.Check, Action: "updated" } or { Kind: JournalKinds.Member, Action: "failed" }
        where it.Status == HealthStatus.Critical && now - it.Time.ToDateTimeOffset() <= Window
        group it by (it.Node, it.Service, it.Name) into failures
        let count = failures.Count()
        where count >= FailuresMin && find(failures.Last()) is { Type: not "alias" }
        orderby count descending
        select Report(failures.Last(), count);

    private static Finding Report(JournalEvent last, int count) =>
        new()
        {
            Severity = Finding.Note,
            Kind = FindingKinds.CheckFlapping,
            Problem = Invariant(
                $"The check {last.Name} on {last.Node} is flapping: it became critical {count} times in the last {Window.TotalMinutes} minutes"
            ),
            Detail = $"The last failure was at {Losses.FormatTime(last)}: {last.Detail}".TrimEnd(':', ' ', '\n'),
            Remedy =
                last.Kind == JournalKinds.Member
                    ? "Run `praetor status` on that node to test its gossip ports. Also check the node's load, and whether it is behind NAT"
                    : "Fix the cause. To keep the instance out until it is stable, raise the check's success_before_passing. "
                        + "To ignore short failures, raise failures_before_critical",
            Service = last.Service,
            Node = last.Node,
        };
}
