using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.State;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Limits how much state one peer can import. It measures the stored state, so a new stream does not reset the quota.
/// At the limit, a peer may still change health and remove instances. Pure.
/// </summary>
/// <param name="peer">This cluster's name for the peer.</param>
/// <param name="weightMax">In the unit of <see cref="SizeLimits.Peers.StoredBytes"/>.</param>
/// <param name="addressesMax">How many virtual addresses the peer's services may have.</param>
internal sealed class ImportQuota(
    string peer,
    long weightMax = SizeLimits.Peers.StoredBytes,
    int addressesMax = SizeLimits.Peers.Names
)
{
    // The memory overhead of one tag or map entry, excluding its text.
    private const int ElementBytes = 32;

    // Measuring reads all of the peer's instances, so it is repeated only after writes of a sixteenth of the limit.
    private readonly long _unmeasuredMax = weightMax / 16;
    private long? _measured;
    private long _unmeasured;

    /// <summary>
    /// Checks whether a service's new instances fit the quota. If so, counts them and returns null. Otherwise returns
    /// the error text.
    /// </summary>
    public string? Admit(StateView view, string name, IReadOnlyList<ImportedInstance> wanted)
    {
        if (wanted.GroupBy(static it => it.Node.Name, NameCase.Comparer).Any(onNode => Overfills(view, [.. onNode])))
        {
            return SizeLimits.Reject($"a node would have more than {SizeLimits.Peers.InstancesOfNode} instances");
        }

        var stored = view.CheckServiceNodes(null, new ServiceKey(name, peer)).Value;
        var (before, after) = (
            stored.Sum(GetWeight),
            wanted.Sum(static it => GetWeight(it.Node, it.Service, it.Checks))
        );
        after += wanted.DistinctBy(static it => it.Node.Name).Sum(it => GrowthOn(view, it.Node));
        if (after > before)
        {
            if (_measured is null || _unmeasured > _unmeasuredMax)
            {
                (_measured, _unmeasured) = (Measure(view), 0);
            }

            if (_measured + _unmeasured + after - before > weightMax + _unmeasuredMax)
            {
                return SizeLimits.Reject($"the peer's instances would take more than {weightMax} bytes");
            }
        }

        // Virtual IPs need their own limit, because they stay allocated after their proxies are removed.
        if (
            wanted
                is [{ Service: { Kind: ServiceKinds.ConnectProxy, Proxy.DestinationServiceName: var destination } }, ..]
            && view.FindVirtualIP(new ServiceKey(destination, peer)).Length == 0
            && view.CountVirtualIPs(peer) >= addressesMax
        )
        {
            return SizeLimits.Reject($"the peer has used {addressesMax} virtual addresses");
        }

        _unmeasured += Math.Abs(after - before);
        return null;
    }

    private bool Overfills(StateView view, List<ImportedInstance> onNode) =>
        onNode.Count(it => view.FindService(it.Node.Name, it.Service.ID, peer) is null) is > 0 and var added
        && added + view.ServiceCountOn(onNode[0].Node.Name, peer) > SizeLimits.Peers.InstancesOfNode;

    /// <summary>An import that ends halfway can leave a node without instances, which counts too.</summary>
    private long Measure(StateView view) =>
        view.AllInstances(null, peer).Value.Sum(GetWeight)
        + view.Nodes(null, peer).Value.Where(it => view.ServiceCountOn(it.Name, peer, countMax: 1) == 0).Sum(GetWeight);

    /// <summary>
    /// Returns the weight that a larger node adds. Each instance's weight includes its node, so the growth counts for
    /// all instances on the node, including those of other services.
    /// </summary>
    private long GrowthOn(StateView view, Node node) =>
        view.FindNodeByName(node.Name, node.PeerName) is { } stored
        && GetWeight(node) - GetWeight(stored) is > 0 and var growth
            ? growth * view.ServiceCountOn(node.Name, peer)
            : 0;

    private static long GetWeight(Node node) =>
        WireRecords.GetLength(node with { CreateIndex = 0, ModifyIndex = 0 })
        + ElementBytes * ((node.Meta?.Count ?? 0L) + (node.TaggedAddresses?.Count ?? 0));

    private static long GetWeight(CheckServiceNode instance) =>
        GetWeight(
            instance.Node ?? Node.Empty,
            ExportedInstances.WithoutVirtualAddress(instance.Service ?? NodeService.Empty),
            instance.Checks ?? []
        );

    /// <summary>The weight excludes indexes and check statuses, so that a health change never needs quota.</summary>
    private static long GetWeight(Node node, NodeService service, IReadOnlyList<HealthCheck> checks) =>
        GetWeight(node)
        + WireRecords.GetLength(service with { CreateIndex = 0, ModifyIndex = 0 })
        + checks.Sum(static it => WireRecords.GetLength(it with { Status = "", CreateIndex = 0, ModifyIndex = 0 }))
        + ElementBytes * (CountElements(service) + checks.Sum(static it => it.ServiceTags?.Count ?? 0));

    private static long CountElements(NodeService service) =>
        (service.Tags?.Count ?? 0)
        + (service.TaggedAddresses?.Count ?? 0)
        + (service.Connect.PeerMeta?.Sni?.Count ?? 0)
        + (service.Connect.PeerMeta?.SpiffeID?.Count ?? 0);
}
