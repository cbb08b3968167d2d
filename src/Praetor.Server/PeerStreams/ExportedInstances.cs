using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Converts instances to their exported form, which has one aggregated check and no data about the local mesh or its
/// proxies. Pure.
/// </summary>
internal static class ExportedInstances
{
    /// <summary>Appended to a service's name to identify the resource with its proxies.</summary>
    public const string ProxySuffix = "-sidecar-proxy";

    private const string VirtualAddressTag = "consul-virtual";
    private const string OverallCheck = "overall-check";

    /// <summary>The instances of a service as they are exported.</summary>
    public static List<CheckServiceNode> Build(IReadOnlyList<CheckServiceNode> instances) =>
        [
            .. from instance in instances
            let service = instance.Service
            where service is { Kind: ServiceKinds.Typical } && FindDestination(service.Service) is null
            select Joined(
                instance,
                WithoutVirtualAddress(service) with
                {
                    Proxy = ConnectProxyConfig.Empty,
                    Connect = ServiceConnect.Empty,
                }
            ),
        ];

    /// <summary>
    /// Returns a synthetic proxy for each mesh gateway. A peer's traffic always passes a gateway, so the service's real
    /// proxies stay hidden.
    /// </summary>
    public static List<CheckServiceNode> BuildProxies(
        string service,
        PeeringServiceMeta identity,
        IReadOnlyList<CheckServiceNode> gateways
    ) =>
        [
            .. from it in gateways.Index()
            let gateway = it.Item.Service ?? NodeService.Empty
            let number = string.Create(CultureInfo.InvariantCulture, $"-instance-{it.Index}")
            select Joined(
                it.Item,
                new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    ID = service + ProxySuffix + number,
                    Service = service + ProxySuffix,
                    Address = gateway.Address,
                    TaggedAddresses = gateway.TaggedAddresses,
                    Port = gateway.EffectivePort,
                    SocketPath = gateway.SocketPath,
                    Weights = gateway.Weights,
                    Proxy = new() { DestinationServiceName = service, DestinationServiceID = service + number },
                    Connect = new() { PeerMeta = identity },
                }
            ),
        ];

    /// <summary>Removes the proxy suffix from a name. Returns null if the name has no such suffix.</summary>
    public static string? FindDestination(string name) =>
        name.EndsWith(ProxySuffix, StringComparison.Ordinal) ? name[..^ProxySuffix.Length] : null;

    /// <summary>Whether the importing peer keeps a service when it receives this list of exported services.</summary>
    /// <param name="listed">Compares by <see cref="NameCase"/>.</param>
    /// <param name="name">The name of a service or of its proxies.</param>
    public static bool IsKeptBy(IReadOnlySet<string> listed, string name) =>
        listed.Contains(name) || (FindDestination(name) is { } service && listed.Contains(service));

    /// <summary>Removes the virtual IP, because each cluster assigns its own.</summary>
    public static NodeService WithoutVirtualAddress(NodeService service) =>
        service.TaggedAddresses is { } all && (all.Count == 0 || all.ContainsKey(VirtualAddressTag))
            ? service with
            {
                TaggedAddresses = all.Where(static it => it.Key != VirtualAddressTag).ToList() is { Count: > 0 } others
                    ? WireMap.From(others)
                    : null,
            }
            : service;

    private static CheckServiceNode Joined(CheckServiceNode origin, NodeService service) =>
        new()
        {
            Node = origin.Node,
            Service = service,
            Checks = origin.Checks is { Count: > 0 } checks
                ?
                [
                    new HealthCheck
                    {
                        Node = origin.Node?.Name ?? "",
                        CheckID = $"{service.ID}:{OverallCheck}",
                        Name = OverallCheck,
                        Status = AggregateStatus([.. JoinedChecks.Decisive(checks)]),
                        ServiceID = service.ID,
                        ServiceName = service.Service,
                    },
                ]
                : null,
        };

    private static string AggregateStatus(IReadOnlyList<HealthCheck> checks)
    {
        if (checks.Any(IsMaintenance))
        {
            return HealthStatus.Maintenance;
        }

        if (checks.Any(static it => it.Status == HealthStatus.Critical))
        {
            return HealthStatus.Critical;
        }

        if (checks.Any(static it => it.Status != HealthStatus.Passing))
        {
            return HealthStatus.Warning;
        }

        return HealthStatus.Passing;
    }

    private static bool IsMaintenance(HealthCheck check) =>
        check.Status == HealthStatus.Maintenance || HealthStatus.IsMaintenanceCheck(check.CheckID);
}
