using System.Runtime.CompilerServices;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;

namespace Praetor.Server.Queries;

/// <summary>
/// Bounds what a reply repeats: each instance its node and that node's checks. The state has these once, but
/// an agent that encodes, decodes or groups the reply has every copy. From any thread.
/// </summary>
/// <remarks>The tags that checks repeat are limited when they are written: any service could otherwise make an agent's read of its own node fail.</remarks>
internal static class Repetitions
{
    // For each instance, so that no number of ordinary ones reaches the limit: a node with a dozen checks.
    private const int FreeBytes = 8 * 1024;

    // 5,000 instances on a node with four checks that have the longest output.
    private const long BytesMax = 64 * 1024 * 1024;

    // What a decoded key or value takes beside its text.
    private const int TextBytes = 32;

    private static readonly RpcError TooLong = RpcError.Invalid(
        $"The answer would repeat nodes and their checks for more than {BytesMax} bytes"
    );

    // The state hands out the same list until an instance in it changes.
    private static readonly ConditionalWeakTable<InstanceList, StrongBox<long>> OfLists = [];

    public static RpcError? FaultOf(QueryMeta reply) => BytesOf(reply) > BytesMax ? TooLong : null;

    private static long BytesOf(QueryMeta reply) =>
        reply switch
        {
            IndexedCheckServiceNodes { Nodes: InstanceList list } => OfLists
                .GetValue(list, static it => new(OfInstances(it)))
                .Value,
            IndexedCheckServiceNodes it => OfInstances(it.Nodes),
            PreparedQueryExecuteResponse it => OfInstances(it.Nodes),
            ServiceDump it => OfInstances(it.Nodes) + OfInstances(it.ImportedNodes),
            IndexedServiceTopology { ServiceTopology: { } it } => OfInstances(it.Upstreams)
                + OfInstances(it.Downstreams),
            GatewayServiceDump { Dump: { } all } => OfInstances([
                .. all.Select(static it => new CheckServiceNode { Node = it.Node, Checks = it.Checks }),
            ]),
            IndexedServiceNodes found => OfNodes(
                found.ServiceNodes,
                static it => (it.PeerName, it.Node),
                static it =>
                    LengthOf(
                        new Node
                        {
                            Datacenter = it.Datacenter,
                            TaggedAddresses = it.TaggedAddresses,
                            Meta = it.NodeMeta,
                        }
                    )
            ),
            _ => 0,
        };

    private static long OfInstances(IReadOnlyList<CheckServiceNode>? instances) =>
        OfNodes(
            instances,
            static it => (it.Node?.PeerName, it.Node?.Name),
            static it =>
                LengthOf(it.Node ?? Node.Empty)
                + Sum(it.Checks, static check => check.ServiceID.Length == 0 ? WireRecords.LengthOf(check) : 0)
        );

    /// <summary>A node is measured when it comes for the second time, which most do not.</summary>
    private static long OfNodes<T>(
        IReadOnlyList<T>? instances,
        Func<T, (string? Peer, string? Name)> nodeOf,
        Func<T, long> measure
    )
    {
        var lengths = new Dictionary<(string?, string?), long?>();
        return Sum(instances, it => lengths.TryAdd(nodeOf(it), null) ? 0 : Excess(lengths[nodeOf(it)] ??= measure(it)));
    }

    private static long LengthOf(Node node) =>
        WireRecords.LengthOf(node) + (2L * TextBytes * ((node.Meta?.Count ?? 0) + (node.TaggedAddresses?.Count ?? 0)));

    private static long Excess(long bytes) => Math.Max(0, bytes - FreeBytes);

    /// <summary>Ends well above the limit, so that measuring is bounded too.</summary>
    private static long Sum<T>(IReadOnlyList<T>? items, Func<T, long> measure)
    {
        var sum = 0L;
        for (var i = 0; items is not null && i < items.Count && sum <= 2 * BytesMax; i++)
        {
            sum += measure(items[i]);
        }

        return sum;
    }
}
