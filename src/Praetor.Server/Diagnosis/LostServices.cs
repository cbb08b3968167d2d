using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Finds in the journal the services that have lost their last instance. Such a service has no failing check, because
/// it is no longer in the catalog. A healthy instance that is deregistered is no loss. Pure.
/// </summary>
internal static class LostServices
{
    /// <param name="events">The journal's events of the catalog, oldest first.</param>
    /// <param name="hasInstances">Whether the catalog has an instance of a service now.</param>
    public static IEnumerable<Finding> In(IReadOnlyList<JournalEvent> events, Func<string, bool> hasInstances)
    {
        var removals = events
            .Reverse()
            .Where(static it =>
                it is { Kind: JournalKinds.Service, Action: "created" or "deleted" or Losses.Dismissed }
            )
            .DistinctBy(static it => it.Service, NameCase.Comparer)
            .Where(static it => it.Action == "deleted")
            .Where(it => Losses.IsApplication(it.Service) && !hasInstances(it.Service))
            .ToList();
        if (removals.Count == 0)
        {
            return [];
        }

        var members = events
            .Where(static it => it.Kind == JournalKinds.Member)
            .ToLookup(static it => it.Node, NameCase.Comparer);
        var checks = events
            .Where(static it => it.Kind == JournalKinds.Check)
            .ToLookup(static it => it.Service, NameCase.Comparer);
        return removals.Select(it => Examine(it, members[it.Node], checks[it.Service])).OfType<Finding>();
    }

    private static Finding? Examine(
        JournalEvent removal,
        IEnumerable<JournalEvent> member,
        IEnumerable<JournalEvent> checks
    )
    {
        var hasFailed = member.LastOrDefault(it => it.Index < removal.Index)?.Action == "failed";
        if (member.Any(it => it.Index == removal.Index && it.Action == "left"))
        {
            if (member.Last().Action != "left")
            {
                return Lost(
                    removal,
                    HealthStatus.Critical,
                    $"Its node {removal.Node} has returned without the service"
                );
            }

            var why = hasFailed ? "failed and was removed" : "left the cluster";
            var lost = Lost(removal, HealthStatus.Critical, $"Its node {removal.Node} {why}");
            return lost with { Remedy = $"{LeftNodes.RepairAdvice} {lost.Remedy}" };
        }

        // Look for a check that was critical at the removal. The cause may be deregister_critical_service_after, or an
        // operator's deliberate deregistration.
        var removed = checks.Where(it => it.Index == removal.Index).Select(static it => it.Name).ToHashSet();
        var failing = checks
            .Where(it => it.Index < removal.Index && it.Node == removal.Node && removed.Contains(it.Name))
            .GroupBy(static it => it.Name, static (_, history) => history.Last())
            .FirstOrDefault(static it =>
                it is { Status: HealthStatus.Critical, Action: "updated" }
                && !HealthStatus.IsMaintenanceCheck(it.Name.ToString())
            );
        return failing is null && !hasFailed
            ? null
            : Lost(
                removal,
                HealthStatus.Warning,
                $"The instance on {removal.Node} was deregistered while {failing?.Name.ToString() ?? "its node"} was failing"
            );
    }

    private static Finding Lost(JournalEvent removal, string severity, string why)
    {
        var id = $"{FindingKinds.ServiceLost}/{removal.Service}";
        return new Finding
        {
            Severity = severity,
            Kind = FindingKinds.ServiceLost,
            Problem = $"{removal.Service} lost its last instance at {Losses.FormatTime(removal)}",
            Detail = why,
            Remedy =
                $"Start an instance. If you have retired the service, run: praetor status -dismiss {ShellWord.Quote(id)}",
            Service = removal.Service,
            Node = removal.Node,
            Since = Losses.FormatTime(removal),
            ID = id,
        };
    }
}
