using Praetor.Foundation.Text;
using Praetor.Mesh.Findings;
using Praetor.Model.AgentCommands;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;
using Praetor.Model.Rpc;
using Praetor.State;
using static System.FormattableString;

namespace Praetor.Server.AgentCommands;

/// <summary>Decides whether a drain leaves each of its services enough healthy instances. Pure.</summary>
/// <param name="pending">The admitted drains that the catalog may not show yet. Read them before the view.</param>
internal sealed class DrainRules(StateView view, IReadOnlyList<AgentCommand> pending)
{
    private const int NamesMax = 8;

    /// <summary>Whether the catalog shows the maintenance mode that the drain asks for.</summary>
    public static bool IsInCatalog(AgentCommand drain, StateView view) =>
        view.NodeChecks(watch: null, drain.Node, peer: "")
            .Value.Any(it =>
                HealthStatus.IsMaintenanceCheck(it.CheckID)
                && it.Status == HealthStatus.Critical
                && (it.ServiceID, it.ServiceName) == (drain.ServiceID, drain.ServiceName)
            );

    /// <summary>Returns why the drain is rejected, or null if it is admitted.</summary>
    /// <param name="canRead">Whether the error may name a service.</param>
    public RpcError? Evaluate(AgentCommand drain, Func<string, bool> canRead)
    {
        var remainders = ListServices(drain).Select(it => Count(drain, it)).OfType<Remainder>().ToList();
        if (remainders.FindAll(it => it.Registered < drain.Keep) is [_, ..] tooSmall)
        {
            return RpcError.Invalid(
                Invariant($"{DrainTexts.TooFew} {drain.Keep} healthy, but too few other instances are registered: ")
                    + Format(tooSmall, static it => it.Registered, canRead)
                    + ". If their nodes are restarting, try again later. Otherwise add instances, or pass -except with each service that may lose all instances"
            );
        }

        return remainders.FindAll(it => it.Healthy < drain.Keep) is [_, ..] busy
            ? new RpcError(
                RpcErrorCode.Conflict,
                Invariant($"{DrainTexts.MustWait}, because each service must keep {drain.Keep} healthy, ")
                    + $"and too few other instances are healthy: {Format(busy, static it => it.Healthy, canRead)}"
            )
            : null;
    }

    /// <summary>
    /// A sidecar is protected as a part of its instance. The servers' own service is left out, because maintenance mode
    /// does not affect the quorum.
    /// </summary>
    private IEnumerable<string> ListServices(AgentCommand drain)
    {
        var services = view.NodeServiceListByNameOrId(watch: null, drain.Node, peer: "").Value?.Services ?? [];
        var drained = services.Where(it => Covers(drain, drain.Node, it)).ToList();
        var ids = drained.Select(static it => it.ID).ToHashSet(StringComparer.Ordinal);
        return drained
            .Where(it => it.Kind != ServiceKinds.ConnectProxy || !ids.Contains(it.Proxy.DestinationServiceID))
            .Select(static it => it.Service)
            .Except([CatalogFindings.ServersService, .. drain.Except ?? []], NameCase.Comparer)
            .OfType<string>();
    }

    /// <summary>Null if the service loses nothing, because its drained instances are already failing.</summary>
    private Remainder? Count(AgentCommand drain, string service)
    {
        var key = ServiceKey.Local(service);
        var byIsDrained = view.CheckServiceNodes(watch: null, key).Value.ToLookup(it => Covers(drain, it));
        if (byIsDrained[true].All(FailsOwnChecks))
        {
            return null;
        }

        var withoutSidecar = view.CheckConnectServiceNodes(watch: null, key)
            .Value.Where(it => it.Service?.Kind == ServiceKinds.ConnectProxy && !IsAvailable(it))
            .Select(static it => (it.Node?.Name, it.Service?.Proxy.DestinationServiceID))
            .ToHashSet();
        return new(
            service,
            byIsDrained[false].Count(),
            byIsDrained[false].Count(it => IsAvailable(it) && !withoutSidecar.Contains((it.Node?.Name, it.Service?.ID)))
        );
    }

    /// <summary>An alias check may only repeat a maintenance check.</summary>
    private static bool FailsOwnChecks(CheckServiceNode instance) =>
        (instance.Checks ?? []).Any(static it =>
            it is { Status: HealthStatus.Critical, Type: not "alias" } && !HealthStatus.IsMaintenanceCheck(it.CheckID)
        );

    private bool IsAvailable(CheckServiceNode instance) =>
        !(instance.Checks ?? []).Any(static it => HealthStatus.IsDown(it.Status))
        && !pending.Any(it => Covers(it, instance));

    private static bool Covers(AgentCommand drain, CheckServiceNode instance) =>
        instance is { Node: { } node, Service: { } service } && Covers(drain, node.Name, service);

    /// <summary>The name counts too, because the caller's permission was checked for that name.</summary>
    private static bool Covers(AgentCommand drain, string node, NodeService service) =>
        NameCase.Same(drain.Node, node)
        && (drain.ServiceID.Length == 0 || (service.ID, service.Service) == (drain.ServiceID, drain.ServiceName));

    private static string Format(List<Remainder> remainders, Func<Remainder, int> count, Func<string, bool> canRead)
    {
        var named = remainders
            .Where(it => canRead(it.Service))
            .Take(NamesMax)
            .Select(it => Invariant($"{it.Service} has {count(it)}"))
            .ToList();
        var unnamed = remainders.Count - named.Count;
        var others = remainders.TrueForAll(it => canRead(it.Service))
            ? Invariant($"and {unnamed} more")
            : Invariant($"{unnamed} not named here (the ACL token may not read every service)");
        return string.Join(", ", unnamed > 0 ? [.. named, others] : named);
    }

    /// <summary>The instances of a service that the drain does not affect.</summary>
    private sealed record Remainder(string Service, int Registered, int Healthy);
}
