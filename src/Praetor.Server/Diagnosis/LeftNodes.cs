using Praetor.Foundation.Text;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using static System.FormattableString;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Finds in the journal the nodes that have left with services, and have not returned. A client agent leaves whenever
/// it stops, so a host that fails to restart looks like a retired host. The finding is therefore only a note. Pure.
/// </summary>
internal static class LeftNodes
{
    private const int NamesMax = 8;

    // Long enough that the note is still visible after a weekend.
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(72);

    /// <summary>Returns the most recent departure first.</summary>
    /// <param name="events">The journal's events of the catalog, oldest first.</param>
    /// <param name="canRead">Whether the reader may see a service.</param>
    /// <param name="now">The current time.</param>
    public static IEnumerable<Finding> In(
        IReadOnlyList<JournalEvent> events,
        Func<string, bool> canRead,
        DateTimeOffset now
    )
    {
        var removed = events
            .Where(static it =>
                it is { Kind: JournalKinds.Service, Action: "deleted" } && Losses.IsApplication(it.Service)
            )
            .ToLookup(static it => (it.Index, it.Node), static it => it.Service);
        var latest = events
            .Reverse()
            .Where(static it =>
                it is { Kind: JournalKinds.Member } or { Action: Losses.Dismissed, Detail: FindingKinds.NodeLeft }
            )
            .DistinctBy(static it => it.Node, NameCase.Comparer);
        return from it in latest
            where it.Action == "left" && now - it.Time.ToDateTimeOffset() < Lifetime
            let services = removed[(it.Index, it.Node)].Where(canRead).Distinct(StringComparer.Ordinal).ToList()
            where services.Count > 0
            select Of(it, services);
    }

    private static Finding Of(JournalEvent departure, List<string> services)
    {
        var more = services.Count > NamesMax ? Invariant($" and {services.Count - NamesMax} more") : "";
        return new Finding
        {
            Severity = Finding.Note,
            Kind = FindingKinds.NodeLeft,
            Problem = $"The node {departure.Node} left at {Losses.FormatTime(departure)}, and has not returned",
            Detail = $"It had instances of {string.Join(", ", services.Take(NamesMax))}{more}",
            Remedy =
                "Start the node's agent, or read its log. If you have retired the node, run: "
                + $"praetor status -dismiss {ShellWord.Quote(departure.Node)}",
            Node = departure.Node,
            Since = Losses.FormatTime(departure),
            ID = $"{FindingKinds.NodeLeft}/{departure.Node}",
        };
    }
}
