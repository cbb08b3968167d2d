using Praetor.Mesh.Findings;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;

namespace Praetor.Server.Diagnosis;

/// <summary>What the findings about lost services, servers and nodes have in common. Pure.</summary>
internal static class Losses
{
    /// <summary>The action of the event with which an operator accepts a loss.</summary>
    public const string Dismissed = "dismissed";

    // The journal does not record the kind of an instance, so sidecars are recognized by their default suffix.
    private const string SidecarSuffix = "-sidecar-proxy";

    public static bool IsApplication(string service) =>
        service != CatalogFindings.ServersService && !service.EndsWith(SidecarSuffix, StringComparison.Ordinal);

    /// <summary>
    /// Builds the event that dismisses a loss. The event follows the loss in the same journal queue, so the journal
    /// never drops the dismissal first.
    /// </summary>
    public static JournalEvent BuildDismissal(Finding loss) =>
        new()
        {
            Kind = loss.Service.Length > 0 ? JournalKinds.Service : JournalKinds.Node,
            Action = Dismissed,
            Name = loss.Service.Length > 0 ? loss.Service : loss.Node,
            Node = loss.Node,
            Service = loss.Service,
            Detail = loss.Kind,
        };

    public static string FormatTime(JournalEvent it) => (it.Time with { Nanoseconds = 0 }).ToString();
}
