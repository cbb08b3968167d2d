using Praetor.Agent.Local;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Finds the deleted services and checks whose ID differs only in case from that of a live entry, such as <c>web</c>
/// after a reload that has renamed it to <c>Web</c>. The catalog has one record for both IDs. The removal must therefore
/// come first, and the live entry must be written again afterwards. Pure.
/// </summary>
internal static class SharedRecords
{
    /// <summary>Lists the removals that also remove the record of a live entry.</summary>
    public static List<PendingSync> ListRemovals(LocalView view) =>
        [
            .. ListDeletedServices(view)
                .Where(id => view.ServicesIgnoringCase(id).Any())
                .Select(PendingSync.ForService),
            .. ListDeletedChecks(view).Where(id => view.ChecksIgnoringCase(id).Any()).Select(PendingSync.ForCheck),
        ];

    /// <summary>Marks the live entries that those removals take out of the catalog as not in sync.</summary>
    public static LocalView MarkUnsynced(LocalView view)
    {
        var services = ListDeletedServices(view)
            .SelectMany(view.ServicesIgnoringCase)
            .Select(static it => it.Service.ID)
            .ToList();
        var checks = ListDeletedChecks(view)
            .SelectMany(view.ChecksIgnoringCase)
            .Concat(services.SelectMany(view.GetChecks));
        var marked = services.Aggregate(
            view,
            static (rest, id) => rest.With(rest.Services[id] with { IsInSync = false })
        );
        return checks.Aggregate(marked, static (rest, check) => rest.With(check with { IsInSync = false }));
    }

    private static List<string> ListDeletedServices(LocalView view) =>
        [.. view.UnsyncedServices.Where(id => view.Services[id].IsDeleted)];

    private static List<string> ListDeletedChecks(LocalView view) =>
        [.. view.UnsyncedChecks.Where(id => view.Checks[id].IsDeleted)];
}
