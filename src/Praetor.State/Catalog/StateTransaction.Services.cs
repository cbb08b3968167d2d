using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private static readonly Weights WeightsDefault = new() { Passing = 1, Warning = 1 };

    /// <summary>
    /// Writes a service of a node, which must exist. Invalid metadata is rejected, and invalid weights become 1.
    /// </summary>
    public WriteOutcome EnsureService(string node, NodeService service)
    {
        // Consul's leader writes such a service to the log, and each server rejects it.
        if (MetadataRules.ValidateService(service.Kind, service.Meta) is { } fault)
        {
            return WriteOutcome.Rejected($"Invalid Service Meta for node {node} and serviceID {service.ID}: {fault}");
        }

        var owner = NodeByName(node, service.PeerName);
        if (owner is null)
        {
            return WriteOutcome.Rejected(MissingNode);
        }

        var key = Keys.Create(service.PeerName, node, service.ID);
        var present = Schema.Services.Find(_store, key);
        var written = WithVirtualAddresses(node, service) with
        {
            Weights = service.Weights is { } weights && weights.ValidateRange() is null ? weights : WeightsDefault,
            // Only the registering agent uses this flag. Consul's catalog does not store it.
            LocallyRegisteredAsSidecar = false,
            CreateIndex = present?.Service.CreateIndex ?? Index,
            ModifyIndex = Index,
        };
        if (HasUpstreams(written) || (present is not null && HasUpstreams(present.Service)))
        {
            // Consul was observed to advance this index even if the registration changes nothing.
            IndexTable.Set(_store, IndexTable.MeshTopology, Index);
        }

        if (present is not null && IsSame(present.Service, written, UncomparedFields.Without))
        {
            return WriteOutcome.Done;
        }

        var isNewName = !KindNames.Has(_store, written);
        var record = new ServiceRecord(owner.Name, written);
        var isNewInMesh = record.ProxiedName is { } proxied && !IsInMesh(new ServiceKey(proxied, written.PeerName));
        var isRenamed = present is not null && !NameCase.Same(present.Service.Service, written.Service);
        var isFirstPlain = !isNewName && IsPlain(written) && !View.IsOutsideMesh(written.Service);
        Schema.Services.Put(_store, record);
        KindNames.Replace(_store, present?.Service, written);
        // Later steps of this log entry read the instance's service. Its checks are joined at the end of the entry.
        Schema.Instances.Put(_store, new CheckServiceNode { Node = owner, Service = written });
        MarkInstanceChanged(record);
        if (present is not null && isRenamed)
        {
            Schema.Instances.Remove(_store, InstanceKey(present));
        }

        ServicesChanged(node, service.PeerName);
        if (isNewName)
        {
            KindNamesChanged(written);
        }

        if (isNewInMesh)
        {
            AdvanceKindNamesIndex(IndexTable.KindConnectEnabled, written.PeerName);
        }

        if (present is not null && isRenamed)
        {
            AdvanceIndexesOfFormerName(present);
        }

        if (isFirstPlain)
        {
            WildcardGatewaysChanged();
        }

        if (present is not null)
        {
            AdvanceIndexesOfFormerRoles(present, record);
        }

        return WriteOutcome.Done;
    }

    /// <summary>
    /// Writes a service if its ModifyIndex matches. Index 0 requires that the service does not exist.
    /// </summary>
    public WriteOutcome EnsureServiceIfUnchanged(string node, NodeService service, ulong modifyIndex)
    {
        var present = Schema.Services.Find(_store, Keys.Create(service.PeerName, node, service.ID));
        return IsAt(present?.Service.ModifyIndex, modifyIndex) ? EnsureService(node, service) : WriteOutcome.NotDone;
    }

    /// <summary>Deletes a service, if it exists, with its checks.</summary>
    /// <param name="node">The name of its node.</param>
    /// <param name="id">Its ID on the node.</param>
    /// <param name="peer">The peer it was imported from; empty for our own.</param>
    public void DeleteService(string node, string id, string peer)
    {
        var key = Keys.Create(peer, node, id);
        var record = Schema.Services.Find(_store, key);
        if (record is null)
        {
            return;
        }

        foreach (var check in ListChecksForService(node, id, peer))
        {
            RemoveCheck(node, check.CheckID, peer);
        }

        // Consul was observed to advance this index even if the service had no checks.
        IndexTable.SetScoped(_store, IndexTable.Checks, peer, Index);
        Schema.Services.Remove(_store, key);
        KindNames.Replace(_store, record.Service, null);
        Schema.Instances.Remove(_store, InstanceKey(record));
        ServicesChanged(node, peer);
        AdvanceIndexesOfFormerName(record);
        AdvanceIndexesOfFormerRoles(record, successor: null);
        if (!IsUnderWildcardGateway(record.Service))
        {
            ReleaseVirtualIP(new ServiceKey(record.Service.Service, peer));
        }

        if (record.ProxiedName is { } proxied && ProxiesKeepVirtualIPs)
        {
            ReleaseVirtualIP(new ServiceKey(proxied, peer));
        }
    }

    /// <summary>Deletes a service if the stored ModifyIndex matches the argument's.</summary>
    public WriteOutcome DeleteServiceIfUnchanged(string node, NodeService service)
    {
        if (View.FindService(node, service.ID, service.PeerName)?.ModifyIndex != service.ModifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        DeleteService(node, service.ID, service.PeerName);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Advances the indexes of services and of nodes, because Consul's node queries also return services.
    /// </summary>
    private void ServicesChanged(string node, string peer)
    {
        IndexTable.SetScoped(_store, IndexTable.Services, peer, Index);
        IndexTable.SetScoped(_store, IndexTable.Nodes, peer, Index);
        IndexTable.Set(_store, IndexTable.ForNode(node, peer), Index);
    }

    private static byte[] InstanceKey(ServiceRecord record) =>
        Keys.Create(record.Service.PeerName, record.Service.Service, record.Node, record.Service.ID);

    private List<ServiceRecord> ListServicesOnNode(string node, string peer) =>
        StateView.ToList(Schema.Services.Prefix(_store, Keys.Create(peer, node)));

    /// <summary>Advances the indexes of a service name that has lost an instance, possibly its last.</summary>
    private void AdvanceIndexesOfFormerName(ServiceRecord record)
    {
        var service = record.Service.Key;
        AdvanceKindIndex(record.Service.Kind, service.Peer);
        if (!KindNames.Has(_store, record.Service))
        {
            KindNamesChanged(record.Service);
        }

        if (HasUpstreams(record.Service))
        {
            IndexTable.Set(_store, IndexTable.MeshTopology, Index);
        }

        if (Schema.Instances.Any(_store, Keys.Create(service)))
        {
            IndexTable.Set(_store, IndexTable.ForService(service), Index);
            return;
        }

        IndexTable.Remove(_store, IndexTable.ForService(service));
        IndexTable.Set(_store, IndexTable.ServiceExtinction(service.Peer), Index);
    }

    /// <summary>Advances the indexes of the mesh queries that no longer find a deleted or replaced instance.</summary>
    private void AdvanceIndexesOfFormerRoles(ServiceRecord record, ServiceRecord? successor)
    {
        var peer = record.Service.PeerName;
        if (IsPlain(record.Service) && !View.IsOutsideMesh(record.Service.Service))
        {
            WildcardGatewaysChanged();
        }

        if (record.ProxiedName is not { } proxied || NameCase.Same(proxied, successor?.ProxiedName ?? ""))
        {
            return;
        }

        // A query for the proxies of a service has the index of those that remain, whose names may be different.
        var remaining = Schema.ServicesByProxied.Prefix(_store, Keys.Create(peer, proxied));
        if (remaining.MoveNext())
        {
            IndexTable.Set(
                _store,
                IndexTable.ForService(new ServiceKey(remaining.Current.Service.Service, peer)),
                Index
            );
            return;
        }

        IndexTable.Set(_store, IndexTable.ServiceExtinction(peer), Index);
        AdvanceKindNamesIndex(IndexTable.KindConnectEnabled, peer);
    }

    /// <summary>Called when a name gains its first instance of a kind, or loses its last.</summary>
    private void KindNamesChanged(NodeService service)
    {
        AdvanceKindNamesIndex(service.Kind, service.PeerName);
        if (service.Kind == ServiceKinds.Typical && service.PeerName.Length == 0)
        {
            WildcardGatewaysChanged();
        }
    }

    /// <summary>The index of names by kind covers only local services.</summary>
    private void AdvanceKindNamesIndex(string kind, string peer)
    {
        if (peer.Length == 0)
        {
            IndexTable.Set(_store, IndexTable.ForKindNames(kind), Index);
        }
    }

    private bool IsInMesh(ServiceKey service) => Schema.ServicesByProxied.Any(_store, Keys.Create(service));

    /// <summary>
    /// Whether a service calls others through the mesh. Upstreams that only hold defaults for all others do not count.
    /// </summary>
    private static bool HasUpstreams(NodeService service) =>
        service.Kind == ServiceKinds.ConnectProxy
        && (service.Proxy.Upstreams ?? []).Any(upstream =>
            upstream.DestinationType != "prepared_query" && upstream.DestinationName != Wildcard
        );

    private void AdvanceKindIndex(string kind, string peer) =>
        IndexTable.SetScoped(_store, IndexTable.ForKind(kind), peer, Index);
}
