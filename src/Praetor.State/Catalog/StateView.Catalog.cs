using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    // The minimum length of a node ID prefix. Consul accepts a unique prefix in place of the ID.
    private const int IdPrefixMin = 2;

    /// <summary>All nodes, by name.</summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="peer">The peer they were imported from; empty for our own.</param>
    /// <param name="meta">Pairs that the metadata of a node must contain; null for no condition.</param>
    public Indexed<IReadOnlyList<Node>> Nodes(
        WatchSet? watch,
        string peer,
        IReadOnlyDictionary<string, string>? meta = null
    )
    {
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Nodes, peer));
        var nodes = NodeMetaIndex.Find(_view, peer, meta);
        if (nodes is null)
        {
            nodes = ToList(Schema.Nodes.Prefix(_view, Keys.Create(peer)));
            nodes.RemoveAll(node => !InstanceFilter.HasMeta(node.Meta, meta));
        }

        return new(IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Nodes, peer)), nodes);
    }

    /// <summary>The node with this name, regardless of case; null if there is none.</summary>
    public Node? FindNodeByName(string name, string peer) => Schema.Nodes.Find(_view, Keys.Create(peer, name));

    /// <summary>
    /// The node that a client means: by its name, or else by its ID or a unique prefix of the ID. Null if there is none.
    /// Use <see cref="FindNodeByName"/> for a node name, because a name such as <c>c1</c> can be a prefix of an ID.
    /// </summary>
    public Indexed<Node?> FindNodeByNameOrId(WatchSet? watch, string nameOrId, string peer)
    {
        var node = MatchNameOrId(watch, nameOrId, peer);
        return new(NodeIndex(watch, node, nameOrId, peer), node);
    }

    /// <summary>
    /// The local node with the address, or null. If there are several, the first by name is returned.
    /// </summary>
    public Node? NodeWithAddress(string address)
    {
        var nodes = Schema.NodesByAddress.Prefix(_view, Schema.AddressKey(address, peer: ""));
        return nodes.MoveNext() ? nodes.Current : null;
    }

    /// <summary>The virtual address of a service; empty if it has none.</summary>
    public string FindVirtualIP(ServiceKey service) =>
        Schema.VirtualIPs.Find(_view, Keys.Create(service)) is { } found ? VirtualAddress.Format(found.IP) : "";

    /// <summary>The instances of a service with the addresses of their nodes, by node and ID.</summary>
    /// <inheritdoc cref="CheckServiceNodes" path="/param"/>
    public Indexed<IReadOnlyList<ServiceNode>> ServiceNodes(
        WatchSet? watch,
        ServiceKey service,
        IReadOnlyDictionary<string, string>? nodeMeta = null
    )
    {
        var instances = InstanceLists.Get(_view, Keys.Create(service));
        var index = ServiceIndex(watch, service, instances.Count > 0, withChecks: false);
        return new(index, [.. OnNodesWith(nodeMeta, instances, service).Select(ToServiceNode)]);
    }

    /// <summary>The instances with the given service address, sorted by service, node and ID.</summary>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="address">The address, as registered.</param>
    /// <param name="peer">The peer they were imported from; empty for our own.</param>
    /// <param name="includesTagged">
    /// Whether tagged addresses count too. They have no index, so the query then reads all services.
    /// </param>
    public Indexed<IReadOnlyList<ServiceNode>> ServiceNodesAt(
        WatchSet? watch,
        string address,
        string peer,
        bool includesTagged = false
    )
    {
        WatchIndex(watch, IndexTable.Scoped(IndexTable.Services, peer));
        var instances = new SortedList<string, ServiceNode>(StringComparer.Ordinal);
        var candidates = includesTagged
            ? Schema.Services.Prefix(_view, Keys.Create(peer))
            : Schema.ServicesByAddress.Prefix(_view, Schema.AddressKey(address, peer));
        foreach (var record in candidates)
        {
            if (
                record.Service.Address == address
                || (includesTagged && record.Service.TaggedAddresses?.Values.Any(it => it.Address == address) == true)
            )
            {
                var key = Keys.Create(peer, record.Service.Service, record.Node, record.Service.ID);
                // Not null: every service has its instance.
                instances.Add(Convert.ToHexString(key), ToServiceNode(Schema.Instances.Find(_view, key)!));
            }
        }

        return new(IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Services, peer)), [.. instances.Values]);
    }

    /// <summary>
    /// The instances that take mesh traffic for a service: its proxies, itself if it is native, and its terminating
    /// gateways.
    /// </summary>
    public Indexed<IReadOnlyList<ServiceNode>> ConnectServiceNodes(WatchSet? watch, ServiceKey service)
    {
        var (index, instances) = ConnectInstances(watch, service, withChecks: false);
        return new(index, instances.ConvertAll(ToServiceNode));
    }

    /// <summary>A node with its services, by ID; null if the node does not exist.</summary>
    public Indexed<NodeServices?> NodeServicesByNameOrId(WatchSet? watch, string nameOrId, string peer)
    {
        var (index, list) = NodeServiceListByNameOrId(watch, nameOrId, peer);
        if (list is null)
        {
            return new(index, null);
        }

        var services = new SortedList<string, NodeService>(StringComparer.Ordinal);
        foreach (var service in list.Services ?? [])
        {
            services[service.ID] = service;
        }

        return new(index, new NodeServices { Node = list.Node, Services = services });
    }

    /// <summary>The instance with this ID on one of our own nodes; null if there is none.</summary>
    public NodeService? ServiceOn(Node node, string id) =>
        Schema.Services.Find(_view, Keys.Create("", node.Name, id))?.Service;

    /// <summary>A node with the list of its services, by ID; null if the node does not exist.</summary>
    public Indexed<NodeServiceList?> NodeServiceListByNameOrId(WatchSet? watch, string nameOrId, string peer)
    {
        var node = MatchNameOrId(watch, nameOrId, peer);
        var index = NodeIndex(watch, node, nameOrId, peer);
        if (node is null)
        {
            return new(index, null);
        }

        var services = ToList(Schema.Services.Prefix(_view, Keys.Create(peer, node.Name)));
        return new(
            index,
            new NodeServiceList
            {
                Node = node,
                // Consul returns null for a node without services.
                Services = services.Count == 0 ? null : services.ConvertAll(record => record.Service),
            }
        );
    }

    internal static ServiceNode ToServiceNode(CheckServiceNode instance)
    {
        // Not null: an instance is made of a node and a service.
        var node = instance.Node!;
        var service = instance.Service!;
        return new ServiceNode
        {
            ID = node.ID,
            Node = node.Name,
            Address = node.Address,
            Datacenter = node.Datacenter,
            TaggedAddresses = node.TaggedAddresses,
            NodeMeta = node.Meta,
            ServiceKind = service.Kind,
            ServiceID = service.ID,
            ServiceName = service.Service,
            ServiceTags = service.Tags,
            ServiceAddress = service.Address,
            ServiceTaggedAddresses = service.TaggedAddresses,
            ServiceWeights = service.Weights ?? new Weights { Passing = 1, Warning = 1 },
            // Consul was observed to return an empty map here, even if the service's Meta is null.
            ServiceMeta = service.Meta ?? WireMap<string>.Empty,
            ServicePort = service.Port,
            ServicePorts = service.Ports,
            ServiceSocketPath = service.SocketPath,
            ServiceEnableTagOverride = service.EnableTagOverride,
            ServiceProxy = service.Proxy,
            ServiceConnect = service.Connect,
            ServiceLocality = service.Locality,
            PeerName = service.PeerName,
            CreateIndex = service.CreateIndex,
            ModifyIndex = service.ModifyIndex,
        };
    }

    private Node? FindNode(ServiceRecord record) =>
        Schema.Nodes.Find(_view, Keys.Create(record.Service.PeerName, record.Node));

    /// <summary>Finds a node by name, or else by its ID or a unique prefix of the ID.</summary>
    private Node? MatchNameOrId(WatchSet? watch, string nameOrId, string peer)
    {
        var byName = FindNodeByName(nameOrId, peer);
        if (byName is not null || nameOrId.Length < IdPrefixMin)
        {
            return byName;
        }

        // Removing the key's terminator byte turns the key into a prefix.
        var prefix = Keys.Create(peer, nameOrId).AsSpan()[..^1];
        watch?.AddPrefix(this, Schema.NodesById.Tree, prefix);
        var nodes = Schema.NodesById.Prefix(_view, prefix);
        var found = nodes.MoveNext() ? nodes.Current : null;
        return nodes.MoveNext() ? null : found;
    }

    /// <summary>
    /// The index of a node and its services. For a missing node, returns the index of the last node deletion, and
    /// watches the name.
    /// </summary>
    private ulong NodeIndex(WatchSet? watch, Node? node, string name, string peer)
    {
        var own = IndexTable.ForNode(node?.Name ?? name, peer);
        WatchIndex(watch, own);
        if (node is not null)
        {
            return IndexTable.Max(_view, own);
        }

        WatchIndex(watch, IndexTable.NodeExtinction(peer));
        return IndexTable.Max(_view, IndexTable.NodeExtinction(peer));
    }
}
