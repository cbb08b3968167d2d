using Praetor.Agent.Local;
using Praetor.Foundation.Text;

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
            .. FindShared(ListDeletedServices(view), ListLiveServices(view)).Select(PendingSync.ForService),
            .. FindShared(ListDeletedChecks(view), ListLiveChecks(view)).Select(PendingSync.ForCheck),
        ];

    /// <summary>Marks the live entries that those removals take out of the catalog as not in sync.</summary>
    public static LocalView MarkUnsynced(LocalView view)
    {
        var services = FindShared([.. ListLiveServices(view)], ListDeletedServices(view));
        var checks = FindShared([.. ListLiveChecks(view)], ListDeletedChecks(view))
            .Select(id => view.Checks[id])
            .Concat(services.SelectMany(view.GetChecks));
        var marked = services.Aggregate(
            view,
            static (rest, id) => rest.With(rest.Services[id] with { IsInSync = false })
        );
        return checks.Aggregate(marked, static (rest, check) => rest.With(check with { IsInSync = false }));
    }

    // Most rounds delete nothing. The intersection is then skipped, because it reads all live entries.
    private static List<string> FindShared(List<string> ids, IEnumerable<string> others) =>
        ids.Count > 0 ? [.. ids.Where(others.ToHashSet(NameCase.Comparer).Contains)] : [];

    private static List<string> ListDeletedServices(LocalView view) =>
        [.. view.UnsyncedServices.Where(id => view.Services[id].IsDeleted)];

    private static List<string> ListDeletedChecks(LocalView view) =>
        [.. view.UnsyncedChecks.Where(id => view.Checks[id].IsDeleted)];

    private static IEnumerable<string> ListLiveServices(LocalView view) =>
        view.LiveServices.Select(static it => it.Service.ID);

    private static IEnumerable<string> ListLiveChecks(LocalView view) =>
        view.LiveChecks.Select(static it => it.Check.CheckID);
}
