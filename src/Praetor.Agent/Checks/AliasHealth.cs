using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Checks;

/// <summary>Computes the results of alias checks. Pure.</summary>
internal static class AliasHealth
{
    /// <summary>
    /// The result of an alias check of this node: the worst status of the service's checks and the node's. An alias check among them
    /// counts with the checks that it aliases, and not with its own latest result: two that alias each other would never recover, and
    /// would add to each other's output in every round. Each check counts once, so that the search ends.
    /// </summary>
    /// <remarks>An alias of another node is the exception: <paramref name="remote"/> gives its result, and null for one of this node.</remarks>
    public static ProbeResult ResultOf(
        LocalView view,
        string aliasId,
        CheckType type,
        Func<CheckEntry, ProbeResult?>? remote = null
    )
    {
        ProbeResult? warning = null;
        var hasChecks = false;
        var owners = new HashSet<string>(StringComparer.Ordinal);
        var aliases = new Queue<(CheckType Type, string Prefix)>([(type, "")]);
        while (aliases.TryDequeue(out var alias))
        {
            var serviceId = alias.Type.AliasService;
            if (serviceId.Length > 0 && view.Service(serviceId) is null)
            {
                return Missing(alias.Type, alias.Prefix);
            }

            // The checks of the service and of the node, unless they were read for an earlier alias.
            foreach (var entry in new[] { serviceId, "" }.Where(owners.Add).SelectMany(view.ChecksOf))
            {
                var check = entry.Check;
                if (check.CheckID == aliasId)
                {
                    continue;
                }

                hasChecks = true;
                if (entry is { IsAlias: true, Type: { } inner })
                {
                    if (remote?.Invoke(entry) is not { } result)
                    {
                        aliases.Enqueue((inner, PrefixOf(alias.Prefix, check)));
                        continue;
                    }

                    check = check with { Status = result.Status, Output = result.Output };
                }

                if (check.Status == HealthStatus.Critical)
                {
                    return Failing(alias.Prefix, check);
                }
                else if (check.Status == HealthStatus.Warning)
                {
                    warning ??= Failing(alias.Prefix, check);
                }
            }
        }

        return warning ?? Passing(hasChecks);
    }

    /// <summary>The result of an alias check of another node, whose alias checks count with their latest results.</summary>
    public static ProbeResult ResultOf(NodeHealth node, CheckType type)
    {
        if (type.AliasService.Length > 0 && !node.ServiceIds.Contains(type.AliasService))
        {
            return Missing(type, prefix: "");
        }

        var checks = node
            .Checks.Where(check => check.ServiceID.Length == 0 || check.ServiceID == type.AliasService)
            .ToList();
        return
            (
                checks.Find(static check => check.Status == HealthStatus.Critical)
                ?? checks.Find(static check => check.Status == HealthStatus.Warning)
            )
                is { } failing
            ? Failing(prefix: "", failing)
            : Passing(checks.Count > 0);
    }

    private static ProbeResult Missing(CheckType type, string prefix) =>
        new(HealthStatus.Critical, $"{prefix}Service {type.AliasService} could not be found on node {type.AliasNode}");

    private static ProbeResult Failing(string prefix, HealthCheck check) =>
        new(check.Status, PrefixOf(prefix, check) + check.Output);

    private static ProbeResult Passing(bool hasChecks) =>
        new(HealthStatus.Passing, hasChecks ? "All checks passing." : "No checks found.");

    private static string PrefixOf(string outer, HealthCheck check) =>
        $"{outer}Aliased check \"{check.Name}\" failing: ";
}
