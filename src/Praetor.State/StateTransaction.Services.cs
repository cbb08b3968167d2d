using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private static readonly Weights WeightsDefault = new() { Passing = 1, Warning = 1 };

    /// <summary>Writes a service of a node, which must exist.</summary>
    public WriteOutcome EnsureService(string node, NodeService service)
    {
        var owner = NodeByName(service.PeerName, node);
        if (owner is null)
        {
            return WriteOutcome.Refused(MissingNode);
        }

        var key = Keys.Of(service.PeerName, node, service.ID);
        var present = Schema.Services.Find(_store, key);
        var written = WithVirtualAddresses(node, service) with
        {
            Weights = service.Weights is null or { Passing: 0, Warning: 0 } ? WeightsDefault : service.Weights,
            // Concerns the agent that registers it; Consul's catalog does not keep it.
            LocallyRegisteredAsSidecar = false,
            CreateIndex = present?.Service.CreateIndex ?? Index,
            ModifyIndex = Index,
        };
        if (HasUpstreams(written) || (present is not null && HasUpstreams(present.Service)))
        {
            // As recorded: also when the registration changes nothing.
            IndexTable.Set(_store, IndexTable.MeshTopology, Index);
        }

        if (present is not null && present.Service.SameContent(written))
        {
            return WriteOutcome.Done;
        }

        var isNewName = !HasKindName(written);
        var record = new ServiceRecord(owner.Name, written);
        var isNewInMesh = record.ProxiedName is { } proxied && !IsInMesh(written.PeerName, proxied);
        var isRenamed = present is not null && !SameName(present.Service.Service, written.Service);
        Schema.Services.Put(_store, record);
        MoveService(record);
        if (present is not null && isRenamed)
        {
            Schema.Instances.Remove(_store, InstanceKey(present));
        }

        ServicesChanged(service.PeerName, node);
        if (isNewName)
        {
            KindNamesChanged(written);
        }

        if (isNewInMesh)
        {
            IndexTable.Set(_store, IndexTable.OfKindNames(IndexTable.KindConnectEnabled), Index);
        }

        if (present is not null && isRenamed)
        {
            LeaveName(present);
        }

        return WriteOutcome.Done;
    }

    /// <summary>Writes a service if its last change was at the given index; 0 if it does not exist.</summary>
    public WriteOutcome EnsureServiceIfUnchanged(string node, NodeService service, ulong modifyIndex)
    {
        var present = Schema.Services.Find(_store, Keys.Of(service.PeerName, node, service.ID));
        return IsAt(present?.Service.ModifyIndex, modifyIndex) ? EnsureService(node, service) : WriteOutcome.NotDone;
    }

    /// <summary>Deletes a service, if it exists, with its checks.</summary>
    /// <param name="node">The name of its node.</param>
    /// <param name="id">Its ID on the node.</param>
    /// <param name="peer">The peer it was imported from; empty for our own.</param>
    public void DeleteService(string node, string id, string peer = "")
    {
        var key = Keys.Of(peer, node, id);
        var record = Schema.Services.Find(_store, key);
        if (record is null)
        {
            return;
        }

        foreach (var check in ChecksOfService(peer, node, id))
        {
            DeleteCheck(node, check.CheckID, peer);
        }

        // As recorded: also when it had no checks.
        IndexTable.SetScoped(_store, peer, IndexTable.Checks, Index);
        Schema.Services.Remove(_store, key);
        Schema.Instances.Remove(_store, InstanceKey(record));
        ServicesChanged(peer, node);
        LeaveName(record);
    }

    /// <summary>Deletes a service if its last change was at the given index.</summary>
    public WriteOutcome DeleteServiceIfUnchanged(string node, string id, ulong modifyIndex)
    {
        if (Schema.Services.Find(_store, Keys.Of("", node, id))?.Service.ModifyIndex != modifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        DeleteService(node, id);
        return WriteOutcome.Done;
    }

    /// <summary>Moves the indexes of both tables: Consul answers queries for nodes with their services.</summary>
    private void ServicesChanged(string peer, string node)
    {
        IndexTable.SetScoped(_store, peer, IndexTable.Services, Index);
        IndexTable.SetScoped(_store, peer, IndexTable.Nodes, Index);
        IndexTable.Set(_store, IndexTable.OfNode(peer, node), Index);
    }

    private static byte[] InstanceKey(ServiceRecord record) =>
        Keys.Of(record.Service.PeerName, record.Service.Service, record.Node, record.Service.ID);

    private List<ServiceRecord> ServicesOfNode(string peer, string node) =>
        StateView.ListOf(Schema.Services.Prefix(_store, Keys.Of(peer, node)));

    /// <summary>Whether any service of the kind has the name.</summary>
    private bool HasKindName(NodeService service)
    {
        foreach (var other in Schema.Instances.Prefix(_store, Keys.Of(service.PeerName, service.Service)))
        {
            if (other.Service?.Kind == service.Kind)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Moves the indexes of a name that an instance no longer has, which may have been its last.</summary>
    private void LeaveName(ServiceRecord record)
    {
        var (peer, name) = (record.Service.PeerName, record.Service.Service);
        MoveKind(peer, record.Service.Kind);
        if (!HasKindName(record.Service))
        {
            KindNamesChanged(record.Service);
        }

        if (record.ProxiedName is { } proxied && !IsInMesh(peer, proxied))
        {
            IndexTable.Set(_store, IndexTable.OfKindNames(IndexTable.KindConnectEnabled), Index);
            ReleaseVirtualIP(peer, proxied);
        }

        if (HasUpstreams(record.Service))
        {
            IndexTable.Set(_store, IndexTable.MeshTopology, Index);
        }

        if (Schema.Instances.Any(_store, Keys.Of(peer, name)))
        {
            IndexTable.Set(_store, IndexTable.OfService(peer, name), Index);
            return;
        }

        IndexTable.Remove(_store, IndexTable.OfService(peer, name));
        IndexTable.Set(_store, IndexTable.ServiceExtinction(peer), Index);
        ReleaseVirtualIP(peer, name);
    }

    /// <summary>The first service of a kind got its name, or the last one lost it.</summary>
    private void KindNamesChanged(NodeService service)
    {
        IndexTable.Set(_store, IndexTable.OfKindNames(service.Kind), Index);
        if (service.Kind == ServiceKinds.Typical && service.PeerName.Length == 0)
        {
            WildcardGatewaysChanged();
        }
    }

    private bool IsInMesh(string peer, string name) => Schema.ServicesByProxied.Any(_store, Keys.Of(peer, name));

    /// <summary>Whether a service calls others through the mesh. Upstreams that only hold defaults for all others do not count.</summary>
    private static bool HasUpstreams(NodeService service) =>
        service.Kind == ServiceKinds.ConnectProxy
        && (service.Proxy.Upstreams ?? []).Any(upstream =>
            upstream.DestinationType != "prepared_query" && upstream.DestinationName != Wildcard
        );

    /// <summary>An instance, its node or its checks changed: moves what is watched, and builds the joined instance again.</summary>
    private void MoveService(ServiceRecord record)
    {
        MoveIndexes(record.Service);
        Schema.Instances.Put(_store, Instances.Join(_store, record));
    }

    private void MoveIndexes(NodeService service)
    {
        IndexTable.Set(_store, IndexTable.OfService(service.PeerName, service.Service), Index);
        MoveKind(service.PeerName, service.Kind);
    }

    private void MoveKind(string peer, string kind) =>
        IndexTable.SetScoped(_store, peer, IndexTable.OfKind(kind), Index);

    private void MoveServicesOfNode(string peer, string node)
    {
        var nodeChecks = Instances.NodeChecks(_store, peer, node);
        foreach (var record in ServicesOfNode(peer, node))
        {
            MoveIndexes(record.Service);
            Schema.Instances.Put(_store, Instances.Join(_store, record, nodeChecks));
        }
    }
}
