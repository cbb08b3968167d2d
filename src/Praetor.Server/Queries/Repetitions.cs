using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.PeerStreams;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Queries;

/// <summary>
/// Bounds what a list repeats: each instance its node and that node's checks. The state has these once, but an agent that encodes, decodes or
/// groups the list has every copy. A node above its share gets its <see cref="NodeAbbreviation"/>: a refusal would let the token of one node
/// hide the instances on all others. From any thread; an object serves one list.
/// </summary>
/// <remarks>The tags that checks repeat are limited when they are written: any service could otherwise make an agent's read of its own node fail.</remarks>
internal sealed class Repetitions
{
    // A copy that is never abbreviated: a node with ten short checks. Encoded, 5,000 of them fit the reply of a server with 1 GiB.
    private const int FreeBytes = 6 * 1024;

    // 200 instances on a node with four checks that have the longest output. Those of all services count, whichever the list has: a subscriber
    // collects them from many events, and an agent from many lists.
    private const long NodeBytesMax = 8 * 1024 * 1024;

    // Every node counts with so many, because one instance of a gateway is in the lists of many services.
    private const int CopiesMin = 32;

    // What all nodes of a list may repeat beyond the free bytes. Further repetitions are abbreviated.
    private const long ListBytesMax = 64 * 1024 * 1024;

    // The state hands out the same list until an instance in it changes.
    private static readonly ConditionalWeakTable<InstanceList, InstanceList> OfLists = [];

    private readonly StateView _view;
    private readonly long _share;
    private readonly Dictionary<(string Peer, string Name), LongNode> _long = [];
    private long _repeated;

    private Repetitions(StateView view, long share = NodeBytesMax) => (_view, _share) = (view, share);

    /// <summary>Call it after filters, which must see whole nodes.</summary>
    public static QueryMeta Bound(QueryMeta reply, StateView view) =>
        reply switch
        {
            IndexedCheckServiceNodes { Nodes: { } all } it when Bound(all, view) is var bounded && bounded != all =>
                it with
                {
                    Nodes = bounded,
                },
            PreparedQueryExecuteResponse it => it with { Nodes = Bound(it.Nodes, view) },
            ServiceDump it => it with { Nodes = Bound(it.Nodes, view), ImportedNodes = Bound(it.ImportedNodes, view) },
            IndexedServiceTopology { ServiceTopology: { } all } it => it with
            {
                ServiceTopology = all with
                {
                    Upstreams = Bound(all.Upstreams, view),
                    Downstreams = Bound(all.Downstreams, view),
                },
            },
            GatewayServiceDump { Dump: { } all } it => it with { Dump = Replace(all, new Repetitions(view).Next) },
            IndexedServiceNodes { ServiceNodes: { } all } it => it with
            {
                ServiceNodes = Replace(all, new Repetitions(view).Next),
            },
            _ => reply,
        };

    [return: NotNullIfNotNull(nameof(instances))]
    public static IReadOnlyList<CheckServiceNode>? Bound(IReadOnlyList<CheckServiceNode>? instances, StateView view) =>
        instances switch
        {
            null => null,
            InstanceList list => OfLists.GetOrAdd(
                list,
                static (all, state) =>
                    Replace(all, new Repetitions(state).Next) is CheckServiceNode[] bounded ? new(bounded) : all,
                view
            ),
            _ => Replace(instances, new Repetitions(view).Next),
        };

    public static IReadOnlyList<InstanceChange> Bound(IReadOnlyList<InstanceChange> changes, StateView view) =>
        Replace(changes, new Repetitions(view).Next);

    /// <summary>A peer gets no checks of nodes, and all instances in one message, in which a character can take three bytes.</summary>
    public static IReadOnlyList<CheckServiceNode> BoundForPeer(IReadOnlyList<CheckServiceNode> exported, StateView view)
    {
        var repetitions = new Repetitions(view, PeerLimits.MessageBytesMax / 2);
        return Replace(
            exported,
            it => repetitions.Count(it.Node, null) is { } node ? (true, it with { Node = node }) : default
        );
    }

    /// <summary>The same list if no item is replaced.</summary>
    private static IReadOnlyList<T> Replace<T>(IReadOnlyList<T> items, Func<T, (bool IsReplaced, T By)> next)
    {
        T[]? copy = null;
        for (var i = 0; i < items.Count; i++)
        {
            if (next(items[i]) is (true, var item))
            {
                (copy ??= [.. items])[i] = item;
            }
        }

        return copy ?? items;
    }

    private (bool, CheckServiceNode) Next(CheckServiceNode it) =>
        Count(it.Node, it.Checks) is { } node
            ? (true, it with { Node = node, Checks = NodeAbbreviation.Of(node, it.Checks) })
            : default;

    private (bool, GatewayInstance) Next(GatewayInstance it) =>
        Count(it.Node, it.Checks) is { } node
            ? (true, it with { Node = node, Checks = NodeAbbreviation.Of(node, it.Checks) })
            : default;

    private (bool, InstanceChange) Next(InstanceChange it) =>
        Next(it.Instance) is (true, var instance) ? (true, it with { Instance = instance }) : default;

    private (bool, ServiceNode) Next(ServiceNode it)
    {
        var whole = new Node
        {
            Name = it.Node,
            PeerName = it.PeerName,
            Datacenter = it.Datacenter,
            TaggedAddresses = it.TaggedAddresses,
            Meta = it.NodeMeta,
        };
        return Count(whole, null) is { } node
            ? (
                true,
                it with
                {
                    Datacenter = node.Datacenter,
                    TaggedAddresses = node.TaggedAddresses,
                    NodeMeta = node.Meta,
                }
            )
            : default;
    }

    /// <summary>Counts one copy, and returns the abbreviated node; null if the copy stays whole.</summary>
    private Node? Count(Node? node, IReadOnlyList<HealthCheck>? checks)
    {
        if (node is null)
        {
            return null;
        }

        // An abbreviated node is not measured again, so that measuring is bounded too.
        if (
            _long.TryGetValue((node.PeerName, node.Name), out var known)
            && known.Abbreviated is var (whole, brief)
            && whole == node
        )
        {
            return brief;
        }

        var bytes = node.HeapBytes();

        // The checks of the node come first.
        for (var i = 0; i < checks?.Count && checks[i].ServiceID.Length == 0; i++)
        {
            bytes += checks[i].HeapBytes();
        }

        if (bytes <= FreeBytes)
        {
            return null;
        }

        known ??= _long[(node.PeerName, node.Name)] = new(Math.Max(CopiesMin, _view.InstanceCount(node)));
        var repeated = _repeated + (known.Listed++ > 0 ? bytes - FreeBytes : 0);

        // The list has more instances than the state if they are gone, or are in another datacenter.
        if (bytes * Math.Max(known.Stored, known.Listed) <= _share && repeated <= ListBytesMax)
        {
            _repeated = repeated;
            return null;
        }

        known.Abbreviated = (node, NodeAbbreviation.Of(node));
        return known.Abbreviated.Value.Brief;
    }

    private sealed class LongNode(int stored)
    {
        public int Stored => stored;

        public int Listed { get; set; }

        public (Node Whole, Node Brief)? Abbreviated { get; set; }
    }
}
