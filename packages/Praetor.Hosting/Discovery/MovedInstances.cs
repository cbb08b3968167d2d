using System.Globalization;

namespace Praetor.Hosting;

/// <summary>Recognizes the instances whose registration moves between agents.</summary>
internal static class MovedInstances
{
    /// <summary>
    /// Drops the copies that a process has left at earlier agents, because their health is out of date.
    /// </summary>
    public static IReadOnlyList<ServiceEntry> KeepNewest(IEnumerable<ServiceEntry> instances) =>
        [.. instances.OrderByDescending(GetMoves).DistinctBy(Identify)];

    /// <summary>
    /// Whether an instance that can move has lost only its agent or its node, and has not failed a check of its own.
    /// </summary>
    public static bool MayBeMoving(IReadOnlyList<ServiceEntry> before, IReadOnlyList<ServiceEntry> now)
    {
        var failed = now.Where(it =>
            it.Checks.Any(check => check.Status == CheckStatus.Critical && check.ServiceId is not "")
        );
        return before
            .Where(it => it.Status != CheckStatus.Critical && GetMoves(it) is not null)
            .ExceptBy(failed.Select(Identify), Identify)
            .Any();
    }

    private static int? GetMoves(ServiceEntry instance) =>
        int.TryParse(
            instance.Service.Meta.GetValueOrDefault(OwnInstance.MovesKey),
            CultureInfo.InvariantCulture,
            out var moves
        )
            ? moves
            : null;

    private static (string Id, string? Owner) Identify(ServiceEntry instance) =>
        (
            instance.Service.Id,
            GetMoves(instance) is null
                ? instance.Node.Name
                : instance.Service.Meta.GetValueOrDefault(OwnInstance.RunKey)
        );
}
