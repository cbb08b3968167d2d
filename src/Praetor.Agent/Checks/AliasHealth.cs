using System.Collections.Immutable;
using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Checks;

/// <summary>The result of an alias check of this node.</summary>
/// <param name="Result">Its status and output.</param>
/// <param name="Quoted">The checks whose name or output is in that output.</param>
internal sealed record AliasResult(ProbeResult Result, IEnumerable<HealthCheck> Quoted);

/// <summary>Computes the results of alias checks. Pure.</summary>
internal static class AliasHealth
{
    // Names beyond this length are omitted from the output, which lists every check in the chain of aliases.
    private const int PrefixLengthMax = 1024;

    /// <summary>Returns the alias checks whose result can differ after a change of the health of some services.</summary>
    /// <param name="view">The agent's services and checks.</param>
    /// <param name="changed">The IDs of those services, with the empty ID for the node; null for all.</param>
    public static IEnumerable<CheckEntry> ListAffected(LocalView view, IReadOnlyCollection<string>? changed)
    {
        // A service with an alias check has the health of the aliased service too.
        List<string> reached = [.. changed ?? [""]];
        var seen = new HashSet<string>(reached, StringComparer.Ordinal);
        for (var at = 0; at < reached.Count && !seen.Contains(""); at++)
        {
            reached.AddRange(view.ListAliases(reached[at]).Select(static it => it.Check.ServiceID).Where(seen.Add));
        }

        // The health of the node is a part of every result.
        return seen.Contains("") ? view.AliasChecks : reached.SelectMany(view.GetChecks).Where(static it => it.IsAlias);
    }

    /// <summary>
    /// The worst result among this node's node-level checks; null if all pass. It applies to every alias of this node.
    /// It is computed only once, because each alias check without a service is itself a node-level check.
    /// </summary>
    /// <param name="view">The agent's services and checks.</param>
    /// <param name="remote">Returns the result of a remote alias, or null for a local alias.</param>
    public static AliasResult? FindNodeFailure(LocalView view, Func<CheckEntry, ProbeResult?> remote) =>
        FindFailure(view, new CheckType(), owners: [], remote);

    /// <summary>
    /// The result of an alias check of this node: the worst status of the service's checks and the node's.
    /// </summary>
    /// <param name="view">The agent's services and checks.</param>
    /// <param name="aliasId">The alias check.</param>
    /// <param name="type">What it aliases.</param>
    /// <param name="nodeFailure">The <see cref="FindNodeFailure"/> of this view.</param>
    /// <param name="remote">Returns the result of a remote alias, or null for a local alias.</param>
    public static AliasResult ComputeResult(
        LocalView view,
        string aliasId,
        CheckType type,
        AliasResult? nodeFailure,
        Func<CheckEntry, ProbeResult?> remote
    )
    {
        // At equal severity, prefer the service's failure, because the node's failure may come from this same alias.
        var serviceFailure = FindFailure(view, type, owners: [""], remote);
        var isNodeWorse =
            nodeFailure?.Result.Status == HealthStatus.Critical
            && serviceFailure?.Result.Status != HealthStatus.Critical;
        var failure = isNodeWorse ? nodeFailure : serviceFailure ?? nodeFailure;
        return failure ?? new(Passing(view.ChecksFor(type.AliasService).Any(it => it.Check.CheckID != aliasId)), []);
    }

    /// <summary>
    /// The result of an alias of another node. It uses the latest results of that node's alias checks.
    /// </summary>
    public static ProbeResult ComputeResult(NodeHealth node, CheckType type)
    {
        if (type.AliasService.Length > 0 && !node.ServiceIds.Contains(type.AliasService))
        {
            return Missing(type, prefix: "");
        }

        if (node.IsMissing)
        {
            return new(
                HealthStatus.Critical,
                $"Node {type.AliasNode} does not exist, or the ACL token of this check may not read it"
            );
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

    /// <summary>
    /// The worst result among the checks of the aliased service or node; null if all pass. A nested local alias is
    /// replaced by the checks that it aliases. If its latest result were used, two checks that alias each other would
    /// never recover, and their outputs would grow in every round. Each check is visited once, so the search
    /// terminates.
    /// </summary>
    /// <remarks>
    /// <paramref name="owners"/> holds the IDs of the services already visited. The empty ID stands for the node.
    /// </remarks>
    private static AliasResult? FindFailure(
        LocalView view,
        CheckType type,
        HashSet<string> owners,
        Func<CheckEntry, ProbeResult?> remote
    )
    {
        AliasResult? warning = null;
        var aliases = new Queue<(CheckType Type, string Prefix, ImmutableStack<HealthCheck> Path)>([(type, "", [])]);
        while (aliases.TryDequeue(out var alias))
        {
            var serviceId = alias.Type.AliasService;
            if (serviceId.Length > 0 && view.Service(serviceId) is null)
            {
                return new(Missing(alias.Type, alias.Prefix), alias.Path);
            }

            foreach (var entry in owners.Add(serviceId) ? view.GetChecks(serviceId) : [])
            {
                var check = entry.Check;
                if (entry is { IsAlias: true, Type: { } inner })
                {
                    if (remote(entry) is not { } result)
                    {
                        aliases.Enqueue((inner, BuildPrefix(alias.Prefix, check), alias.Path.Push(check)));
                        continue;
                    }

                    check = check with { Status = result.Status, Output = result.Output };
                }

                if (check.Status == HealthStatus.Critical)
                {
                    return new(Failing(alias.Prefix, check), alias.Path.Push(check));
                }
                else if (check.Status == HealthStatus.Warning)
                {
                    warning ??= new(Failing(alias.Prefix, check), alias.Path.Push(check));
                }
            }
        }

        return warning;
    }

    private static ProbeResult Missing(CheckType type, string prefix) =>
        new(HealthStatus.Critical, $"{prefix}Service {type.AliasService} could not be found on node {type.AliasNode}");

    private static ProbeResult Failing(string prefix, HealthCheck check) =>
        new(check.Status, BuildPrefix(prefix, check) + check.Output);

    private static ProbeResult Passing(bool hasChecks) =>
        new(HealthStatus.Passing, hasChecks ? "All checks passing." : "No checks found.");

    private static string BuildPrefix(string outer, HealthCheck check) =>
        outer.Length + check.Name.Length > PrefixLengthMax ? outer : $"{outer}Aliased check \"{check.Name}\" failing: ";
}
