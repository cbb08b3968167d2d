using Praetor.Foundation.Text;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using static System.FormattableString;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Finds in the journal the nodes that have left, and have not returned. A client agent leaves whenever it stops, so a
/// host that fails to restart looks like a retired host, and gets only a note. A node from <c>join</c> is retired by
/// revoking it, so its absence is a warning until then, unless it has left in maintenance mode. Pure.
/// </summary>
internal static class LeftNodes
{
    /// <summary>The journal also shows a node as having left if its agent runs but cannot join again.</summary>
    public const string RepairAdvice =
        "If the node has missed a rotation of the gossip key, or was revoked by mistake, run `praetor join -repair` on it.";

    private const int NamesMax = 8;

    // Long enough that the note is still visible after a weekend.
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(72);

    // The restart of an agent, for example during an upgrade, causes no warning.
    private static readonly TimeSpan RestartTimeMax = TimeSpan.FromMinutes(1);

    /// <summary>Returns the most recent departure first.</summary>
    /// <param name="events">The journal's events of the catalog, oldest first.</param>
    /// <param name="canRead">Whether the reader may see a service.</param>
    /// <param name="now">The current time.</param>
    /// <param name="isAdmitted">Whether a node has joined with a join token, and has not been revoked.</param>
    public static IEnumerable<Finding> In(
        IReadOnlyList<JournalEvent> events,
        Func<string, bool> canRead,
        DateTimeOffset now,
        Func<string, bool> isAdmitted
    )
    {
        var removed = events
            .Where(static it => it is { Kind: JournalKinds.Service, Action: "deleted" })
            .ToLookup(static it => (it.Index, it.Node), static it => it.Service);
        var inMaintenance = events
            .Where(static it => it is { Kind: JournalKinds.Check, Action: "deleted", Service: "" })
            .Where(static it => HealthStatus.IsMaintenanceCheck(it.Name.ToString()))
            .Select(static it => (it.Index, it.Node))
            .ToHashSet();
        var latest = events
            .Reverse()
            .Where(static it =>
                it is { Kind: JournalKinds.Member } or { Action: Losses.Dismissed, Detail: FindingKinds.NodeLeft }
            )
            .DistinctBy(static it => it.Node, NameCase.Comparer);
        return from it in latest
            let absence = now - it.Time.ToDateTimeOffset()
            where it.Action == "left" && absence < Lifetime
            let all = removed[(it.Index, it.Node)]
            let services = all.Where(Losses.IsApplication).Where(canRead).Distinct(StringComparer.Ordinal).ToList()
            let isClient = !all.Contains(CatalogFindings.ServersService, StringComparer.Ordinal)
            let isOverdue = isClient && absence > RestartTimeMax && isAdmitted(it.Node)
            where isOverdue || services.Count > 0
            select inMaintenance.Contains((it.Index, it.Node))
                ? ReportDrained(it, services)
                : Report(it, services, isOverdue);
    }

    private static Finding ReportDrained(JournalEvent departure, List<string> services) =>
        Report(departure, services, isOverdue: false) with
        {
            Problem = $"The node {departure.Node} left in maintenance mode at {Losses.FormatTime(departure)}",
            Remedy =
                "When the work is done and the node is back, run `praetor drain -end` or `praetor maint -disable` on it. "
                + $"If you have retired the node, run: praetor status -dismiss {ShellWord.Quote(departure.Node)}",
        };

    private static Finding Report(JournalEvent departure, List<string> services, bool isOverdue)
    {
        var more = services.Count > NamesMax ? Invariant($" and {services.Count - NamesMax} more") : "";
        var effect = isOverdue ? ". Its host cannot resolve the names of services" : "";
        var retirement = isOverdue ? "machine revoke" : "status -dismiss";
        return new Finding
        {
            Severity = isOverdue ? HealthStatus.Warning : Finding.Note,
            Kind = FindingKinds.NodeLeft,
            Problem = $"The node {departure.Node} left at {Losses.FormatTime(departure)}, and has not returned{effect}",
            Detail =
                services.Count > 0 ? $"It had instances of {string.Join(", ", services.Take(NamesMax))}{more}" : "",
            Remedy =
                $"Start the node's agent, or read its log. {RepairAdvice} If you have retired the node, run: "
                + $"praetor {retirement} {ShellWord.Quote(departure.Node)}",
            Node = departure.Node,
            Since = Losses.FormatTime(departure),
            ID = $"{FindingKinds.NodeLeft}/{departure.Node}",
        };
    }
}
