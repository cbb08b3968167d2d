using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;
using Praetor.Model.Proxies;

namespace Praetor.Agent.Drains;

/// <summary>Finds the instances, sidecars and checks that the drain of an instance or a node affects. Pure.</summary>
/// <param name="serviceId">The ID of the instance; empty for the whole node.</param>
public sealed class DrainScope(LocalView view, string serviceId)
{
    private readonly ILookup<string, NodeService> _sidecars = view
        .LiveServices.Select(static it => it.Service)
        .Where(static it => it.Kind == ServiceKinds.ConnectProxy)
        .ToLookup(static it => it.Proxy.DestinationServiceID, StringComparer.Ordinal);

    private bool IsNode => serviceId.Length == 0;

    private string MaintenanceId => IsNode ? Maintenance.NodeCheckId : Maintenance.FormatCheckId(serviceId);

    /// <param name="proxies">The proxies that the agent serves.</param>
    public DrainState Describe(string node, IReadOnlyList<ProxyStatus> proxies)
    {
        // A proxy has two streams while it hands its ports over to a new process.
        var streams = proxies.Where(it => it.Node == node).ToLookup(static it => it.ID, StringComparer.Ordinal);
        var streamsOfInstances = ListInstances()
            .Select(it => _sidecars[it.ID].SelectMany(sidecar => streams[sidecar.ID]).ToList())
            .ToList();
        var reason = view.Check(MaintenanceId)?.Check.Notes;
        return new DrainState
        {
            Node = node,
            ServiceName = view.Service(serviceId)?.Service.Service ?? "",
            Reason = reason ?? "",
            Synced = reason is null ? IsBackInCatalog(node) : IsOutOfCatalog(node),
            SidecarLacksAlias = !IsNode && _sidecars[serviceId].Any(it => !ListAliases(it, node).Any()),
            OpenRequests = streamsOfInstances.SelectMany(static it => it).Sum(static it => (long)it.OpenInbound),
            UncountedInstances = streamsOfInstances.Count(static it =>
                it.Count == 0 || it.Exists(static stream => !stream.CountsOpen)
            ),
        };
    }

    /// <summary>
    /// The checks that must pass before the drain ends. Alias checks are left out, because they repeat the maintenance
    /// check. A node's drain does not wait for an instance that stays in its own maintenance mode.
    /// </summary>
    internal IEnumerable<HealthCheck> ListDecisiveChecks() =>
        ListChecks(ListInstances().Where(it => !IsNode || view.Check(Maintenance.FormatCheckId(it.ID)) is null))
            .Where(static it => !it.IsAlias && !Maintenance.Is(it.Check.CheckID))
            .Select(static it => it.Check);

    /// <summary>For a node, the sidecars are left out, because each one belongs to its instance.</summary>
    private IEnumerable<NodeService> ListInstances() =>
        view
            .LiveServices.Select(static it => it.Service)
            .Where(it =>
                IsNode
                    ? it.Kind != ServiceKinds.ConnectProxy || view.Service(it.Proxy.DestinationServiceID) is null
                    : it.ID == serviceId
            );

    /// <summary>The checks of the instances, of their sidecars and of the node.</summary>
    private IEnumerable<CheckEntry> ListChecks(IEnumerable<NodeService> instances) =>
        instances
            .SelectMany(it => _sidecars[it.ID].Prepend(it))
            .Select(static it => it.ID)
            .Append("")
            .SelectMany(view.GetChecks);

    /// <summary>A node's maintenance check applies to its sidecars directly, but an instance's check does not.</summary>
    private bool IsOutOfCatalog(string node) =>
        view.Check(MaintenanceId) is { IsInSync: true, Rejection: "" }
        && (
            IsNode
            || _sidecars[serviceId]
                .SelectMany(it => ListAliases(it, node))
                .All(static it => it is { Check.Status: HealthStatus.Critical, IsInSync: true, Rejection: "" })
        );

    /// <summary>A deleted check stays in the view until the catalog has removed it.</summary>
    private bool IsBackInCatalog(string node) =>
        !view.Checks.ContainsKey(MaintenanceId)
        && ListChecks(ListInstances()).All(it => it.IsInSync || view.IsWithheld(it))
        && !ListInstances().SelectMany(it => _sidecars[it.ID]).SelectMany(it => ListAliases(it, node)).Any(IsOutdated);

    private bool IsOutdated(CheckEntry alias) =>
        alias.Check.Status == HealthStatus.Critical
        && !view.ChecksFor(alias.Type?.AliasService ?? "").Any(static it => it.Check.Status == HealthStatus.Critical);

    /// <summary>The checks with which a sidecar repeats the health of its instance.</summary>
    private IEnumerable<CheckEntry> ListAliases(NodeService sidecar, string node) =>
        view.GetChecks(sidecar.ID)
            .Where(it =>
                it is { IsAlias: true, Type: { } type }
                && type.AliasService == sidecar.Proxy.DestinationServiceID
                && (type.AliasNode.Length == 0 || NameCase.Same(type.AliasNode, node))
            );
}
