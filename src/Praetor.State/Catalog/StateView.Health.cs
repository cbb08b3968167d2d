using Praetor.Model.Catalog;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly BranchValues<CheckServiceNode, InstanceList> InstanceLists = new(
        Schema.Instances,
        static instances => new([.. instances])
    );

    /// <summary>The checks of a node and of its services, by ID.</summary>
    public Indexed<IReadOnlyList<HealthCheck>> NodeChecks(WatchSet? watch, string node, string peer)
    {
        watch?.AddPrefix(this, Schema.Checks.Tree, Keys.Create(peer, node));
        return new(ChecksIndex(peer), ToList(Schema.Checks.Prefix(_view, Keys.Create(peer, node))));
    }

    /// <summary>The checks of all instances of a service, by node and ID.</summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="nodeMeta">Pairs that the metadata of a check's node must contain; null for no condition.</param>
    public Indexed<IReadOnlyList<HealthCheck>> ServiceChecks(
        WatchSet? watch,
        ServiceKey service,
        IReadOnlyDictionary<string, string>? nodeMeta = null
    )
    {
        var key = Keys.Create(service);
        if (nodeMeta is null)
        {
            watch?.AddPrefix(this, Schema.ChecksByServiceName.Tree, key);
            return new(ChecksIndex(service.Peer), ToList(Schema.ChecksByServiceName.Prefix(_view, key)));
        }

        // With a node filter, Consul was observed to return the service's index, which node and check changes also
        // advance.
        var instances = Schema.Instances.Count(_view, key);
        var index = ServiceIndex(watch, service, instances > 0, withChecks: true);
        return new(index, ChecksOnNodesWith(nodeMeta, Schema.ChecksByServiceName.Tree, key, service.Peer, instances));
    }

    /// <summary>The checks of a status, or all of them for <see cref="HealthStatus.Any"/>, by node and ID.</summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="status">The status.</param>
    /// <param name="peer">The peer they were imported from; empty for our own.</param>
    /// <param name="nodeMeta">Pairs that the metadata of a check's node must contain; null for no condition.</param>
    public Indexed<IReadOnlyList<HealthCheck>> ChecksInState(
        WatchSet? watch,
        string status,
        string peer,
        IReadOnlyDictionary<string, string>? nodeMeta = null
    )
    {
        (int tree, byte[] key) =
            status == HealthStatus.Any
                ? (Schema.Checks.Tree, [])
                : (Schema.ChecksByStatus.Tree, Keys.Create(peer, status));
        byte[] prefix = [.. key, .. Keys.Create(peer)];
        watch?.AddPrefix(this, tree, prefix);
        if (nodeMeta is null)
        {
            return new(ChecksIndex(peer), ListChecks(tree, prefix));
        }

        var nodes = IndexTable.Scoped(IndexTable.Nodes, peer);
        WatchIndex(watch, nodes);
        return new(
            Math.Max(ChecksIndex(peer), IndexTable.Max(_view, nodes)),
            ChecksOnNodesWith(nodeMeta, tree, key, peer, int.MaxValue)
        );
    }

    /// <summary>
    /// The instances of a service with their nodes and checks, sorted by node and ID. An unchanged instance or list is
    /// the same object in every result, so callers can cache derived values by its identity.
    /// </summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="service">The service.</param>
    /// <param name="nodeMeta">Pairs that the metadata of an instance's node must contain; null for no condition.</param>
    public Indexed<IReadOnlyList<CheckServiceNode>> CheckServiceNodes(
        WatchSet? watch,
        ServiceKey service,
        IReadOnlyDictionary<string, string>? nodeMeta = null
    )
    {
        var instances = InstanceLists.Get(
            _view,
            Keys.In(stackalloc byte[KeyWriter.StackSize], service.Peer, service.Name)
        );
        return new(
            ServiceIndex(watch, service, instances.Count > 0, withChecks: true),
            OnNodesWith(nodeMeta, instances, service)
        );
    }

    /// <summary>The instances that accept mesh traffic for a service, with their nodes and checks.</summary>
    public Indexed<IReadOnlyList<CheckServiceNode>> CheckConnectServiceNodes(WatchSet? watch, ServiceKey service)
    {
        var (index, instances) = ConnectInstances(watch, service, withChecks: true);
        return new(index, instances);
    }

    private ulong ChecksIndex(string peer) => IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Checks, peer));

    private IReadOnlyList<CheckServiceNode> OnNodesWith(
        IReadOnlyDictionary<string, string>? nodeMeta,
        InstanceList instances,
        ServiceKey service
    )
    {
        if (nodeMeta is null)
        {
            return instances;
        }

        // Looking up a node's instances costs about as much as testing eight instances.
        var wanted = NodeMetaIndex.Find(_view, service.Peer, nodeMeta, countMax: instances.Count / 8) is { } nodes
            ? nodes.SelectMany(node =>
                ToList(Schema.Instances.Prefix(_view, Keys.Create(service.Peer, service.Name, node.Name)))
            )
            : instances.Where(it => InstanceFilter.HasMeta(it.Node?.Meta, nodeMeta));
        return wanted.ToList();
    }

    /// <param name="nodeMeta">Pairs that the metadata of a check's node must contain.</param>
    /// <param name="tree">The table of checks, or one of its indexes.</param>
    /// <param name="key">The part of that tree's keys which precedes the primary key.</param>
    /// <param name="peer">The peer that the checks were imported from; empty for our own.</param>
    /// <param name="nodesMax">With more matching nodes, it is faster to test the node of each check.</param>
    private List<HealthCheck> ChecksOnNodesWith(
        IReadOnlyDictionary<string, string> nodeMeta,
        int tree,
        byte[] key,
        string peer,
        int nodesMax
    )
    {
        if (NodeMetaIndex.Find(_view, peer, nodeMeta, nodesMax) is { } nodes)
        {
            return [.. nodes.SelectMany(node => ListChecks(tree, [.. key, .. Keys.Create(peer, node.Name)]))];
        }

        var checks = ListChecks(tree, [.. key, .. Keys.Create(peer)]);
        checks.RemoveAll(check =>
            FindNodeByName(check.Node, peer) is not { } node || !InstanceFilter.HasMeta(node.Meta, nodeMeta)
        );
        return checks;
    }

    private List<HealthCheck> ListChecks(int tree, byte[] prefix) =>
        ToList(new TableCursor<HealthCheck>(_view.Tree(tree).Prefix(prefix)));

    private (ulong Index, List<CheckServiceNode> Instances) ConnectInstances(
        WatchSet? watch,
        ServiceKey service,
        bool withChecks
    )
    {
        var (index, instances) = ProxyInstances(watch, service, withChecks);
        var gateways = service.IsLocal ? TerminatingInstances(watch, service.Name) : new(0, []);
        instances.AddRange(gateways.Value);
        return (Math.Max(index, gateways.Index), instances);
    }

    private (ulong Index, List<CheckServiceNode> Instances) ProxyInstances(
        WatchSet? watch,
        ServiceKey service,
        bool withChecks
    )
    {
        watch?.AddPrefix(this, Schema.ServicesByProxied.Tree, Keys.Create(service));
        var instances = new List<CheckServiceNode>();
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var record in Schema.ServicesByProxied.Prefix(_view, Keys.Create(service)))
        {
            var key = Keys.Create(service.Peer, record.Service.Service, record.Node, record.Service.ID);
            // Not null: every service has its instance.
            instances.Add(Schema.Instances.Find(_view, key)!);
            names.Add(record.Service.Service);
        }

        if (names.Count == 0)
        {
            return (MissingServiceIndex(watch, service.Peer, withChecks), instances);
        }

        var index = 0UL;
        foreach (var name in names)
        {
            var ofProxy = IndexTable.ForService(service with { Name = name });
            WatchIndex(watch, ofProxy);
            index = Math.Max(index, IndexTable.Max(_view, ofProxy));
        }

        return (index, instances);
    }

    private ulong ServiceIndex(WatchSet? watch, ServiceKey service, bool exists, bool withChecks)
    {
        var own = IndexTable.ForService(service);
        WatchIndex(watch, own);
        return exists ? IndexTable.Max(_view, own) : MissingServiceIndex(watch, service.Peer, withChecks);
    }

    /// <summary>
    /// The last index at which any service lost its last instance. If none has, returns the tables' index without
    /// watching it, so that other services do not wake the query.
    /// </summary>
    private ulong MissingServiceIndex(WatchSet? watch, string peer, bool withChecks)
    {
        WatchIndex(watch, IndexTable.ServiceExtinction(peer));
        if (IndexTable.Find(_view, IndexTable.ServiceExtinction(peer)) is { } extinction)
        {
            return extinction;
        }

        var index = IndexTable.Max(
            _view,
            IndexTable.Scoped(IndexTable.Nodes, peer),
            IndexTable.Scoped(IndexTable.Services, peer)
        );
        return withChecks ? Math.Max(index, ChecksIndex(peer)) : index;
    }
}
