using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Drains;
using Praetor.Model.Summaries;
using static System.FormattableString;

namespace Praetor.Mesh.Findings;

/// <summary>Creates findings from the failing health checks of services, sidecars and nodes. Pure.</summary>
public static class CatalogFindings
{
    /// <summary>The service by which clients find the servers. The findings about servers cover it.</summary>
    public const string ServersService = "consul";

    // The rows are the least healthy ones. Further findings appear when these have been repaired.
    private static readonly CatalogSummaryRequest Worst = new() { Services = 200, Nodes = 50 };

    /// <param name="catalog">What the reader may see.</param>
    /// <param name="isStarting">Whether all failing instances of a service have only just been registered.</param>
    public static IEnumerable<Finding> Examine(ReadableCatalog catalog, Func<string, bool> isStarting)
    {
        var summary = catalog.Summarize(Worst);
        var failing = (summary.Services ?? [])
            .Where(static it => it is { Cause: not null, Name: not ServersService })
            .ToList();
        var ofServices =
            from row in failing
            where !RepeatsItsService(row, failing)
            let finding = ReportService(row)
            let isDegraded = finding.Kind is FindingKinds.ServiceDegraded or FindingKinds.SidecarsDegraded
            select (isDegraded || HasNotRun(row.Cause)) && row.Cause?.ServiceID.Length > 0 && isStarting(row.Name)
                ? finding with
                {
                    Severity = Finding.Note,
                    Remedy = "The failing instances are new. Wait until they have started",
                }
                : finding;
        return ofServices.Concat((summary.Nodes ?? []).Select(CheckNode).OfType<Finding>());
    }

    /// <summary>An agent's check has an output after its first run. A TTL check has no runs.</summary>
    private static bool HasNotRun(HealthCheck? check) =>
        check is { Output: "", Type: not ("" or "ttl" or "maintenance") };

    /// <summary>
    /// A sidecar fails together with its service, through an alias check or their node. It gets its own finding only if
    /// the sidecar has another cause, or if more sidecars fail.
    /// </summary>
    private static bool RepeatsItsService(ServiceRow row, List<ServiceRow> failing)
    {
        if (row.SidecarOf.Length == 0)
        {
            return false;
        }

        if (row.Instances is { Critical: 0, Warning: 0 })
        {
            return true;
        }

        return row.Cause is { ServiceID: "" } or { Type: "alias" }
            && failing.Find(it => it.Name == row.SidecarOf)?.Instances is { } owner
            && row.Instances.Critical <= owner.Critical + owner.Maintenance;
    }

    private static Finding ReportService(ServiceRow row)
    {
        var (counts, isSidecar) = (row.Instances, row.SidecarOf.Length > 0);
        var name = isSidecar ? row.SidecarOf : row.Name;
        var total = counts.Critical + counts.Warning + counts.Maintenance + counts.Passing;
        var isDown = counts is { Passing: 0, Warning: 0 };
        var (kind, severity, problem) = (counts, isDown, isSidecar) switch
        {
            ({ Critical: 0, Warning: 0 }, true, _) => (
                FindingKinds.Maintenance,
                HealthStatus.Warning,
                $"All instances of {name} are in maintenance"
            ),
            ({ Critical: 0, Warning: 0 }, false, _) => (
                FindingKinds.Maintenance,
                Finding.Note,
                $"{name} is in maintenance"
            ),
            (_, true, true) => (FindingKinds.SidecarsDown, HealthStatus.Critical, $"The sidecars of {name} are down"),
            (_, true, false) => (FindingKinds.ServiceDown, HealthStatus.Critical, $"{name} is down"),
            (_, false, true) => (
                FindingKinds.SidecarsDegraded,
                HealthStatus.Warning,
                $"Sidecars of {name} are failing"
            ),
            (_, false, false) => (FindingKinds.ServiceDegraded, HealthStatus.Warning, $"{name} is degraded"),
        };
        return new Finding
        {
            Severity = severity,
            Kind = kind,
            Problem = Invariant($"{problem}: {counts.Passing} of {total} passing"),
            Remedy =
                kind == FindingKinds.Maintenance
                    ? AdviseEnd(row.Cause)
                    : $"Fix the problem that the check reports. To list all instances, run: praetor health {ShellWord.QuoteArguments(row.Name)}",
            Detail = FormatDetail(row.Cause),
            Service = name,
            Healthy = counts.Passing,
            Total = total,
            Cause = row.Cause,
        };
    }

    private static Finding? CheckNode(NodeRow row)
    {
        if (row.Cause is not { } cause)
        {
            return null;
        }

        var finding = new Finding
        {
            Severity = HealthStatus.Critical,
            Kind = FindingKinds.NodeDown,
            Problem = $"Node {row.Name} is failing",
            Remedy = "Fix the problem that the check reports",
            Detail = FormatDetail(cause),
            Node = row.Name,
            Cause = cause,
        };
        if (cause.Status == HealthStatus.Warning)
        {
            return finding with
            {
                Severity = HealthStatus.Warning,
                Kind = FindingKinds.NodeWarns,
                Problem = $"Node {row.Name} has a warning",
            };
        }

        return HealthStatus.IsMaintenanceCheck(cause.CheckID)
            ? finding with
            {
                Severity = Finding.Note,
                Kind = FindingKinds.Maintenance,
                Problem = $"{row.Name} is in maintenance",
                Remedy = AdviseEnd(cause),
            }
            : finding;
    }

    private static string AdviseEnd(HealthCheck? maintenance)
    {
        if (maintenance is null || !DrainTexts.IsDrain(maintenance.Notes))
        {
            return "When the work is done, run `praetor maint -disable` on the node";
        }

        var instance = maintenance.ServiceID.Length > 0 ? $" -service {ShellWord.Quote(maintenance.ServiceID)}" : "";
        return $"When the work is done, run `praetor drain -end{instance}` on the node";
    }

    // Maintenance has its reason in the notes.
    private static string FormatDetail(HealthCheck? cause) =>
        cause is null
            ? ""
            : $"{cause.CheckID} on {cause.Node}: {(cause.Output.Length > 0 ? cause.Output : cause.Notes)}".TrimEnd(
                ':',
                ' ',
                '\n'
            );
}
