using Praetor.Foundation;
using Praetor.Model.Catalog;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Joins a service with its node and checks at write time, so that a health query only enumerates ready results.
/// </summary>
internal static class Instances
{
    // Up to this many checks of a node are copied into each instance, because one array is the fastest to read. Longer
    // lists are shared, or time and memory would grow with instances times checks.
    private const int CopiedChecksMax = 16;

    /// <summary>Writes the instance of a service: with its node, the node's checks and then its own.</summary>
    public static void Join(StoreTransaction store, ServiceRecord record) =>
        Join(store, record, NodeChecks(store, record.Node, record.Service.PeerName));

    /// <summary>Writes the instances of all services of a node.</summary>
    public static void JoinAll(StoreTransaction store, string node, string peer)
    {
        HealthCheck[]? nodeChecks = null;
        foreach (var record in Schema.Services.Prefix(store, Keys.Create(peer, node)))
        {
            Join(store, record, nodeChecks ??= NodeChecks(store, node, peer));
        }
    }

    /// <summary>Must be called between a change of a node's own checks and the next join on that node.</summary>
    public static void ForgetNodeChecks(StoreTransaction store, string node, string peer) =>
        Schema.SharedNodeChecks.Remove(store, Keys.Create(peer, node));

    private static void Join(StoreTransaction store, ServiceRecord record, HealthCheck[] nodeChecks)
    {
        var (peer, service) = (record.Service.PeerName, record.Service);
        Span<byte> buffer = stackalloc byte[KeyWriter.StackSize];
        var node = Schema.Nodes.Find(store, Keys.In(buffer, peer, record.Node));
        Invariant.Check(node is not null, "A service has a node.");
        var own = Schema.ChecksByService.Prefix(store, Keys.In(buffer, peer, record.Node, service.ID));
        IReadOnlyList<HealthCheck> checks =
            nodeChecks.Length <= CopiedChecksMax
                ? Concat(nodeChecks, own)
                : new JoinedChecks(nodeChecks, Concat([], own));
        Schema.Instances.Put(
            store,
            new CheckServiceNode
            {
                Node = node,
                Service = service,
                Checks = checks,
            }
        );
    }

    /// <summary>The checks of a node that belong to no service.</summary>
    private static HealthCheck[] NodeChecks(StoreTransaction store, string node, string peer)
    {
        Span<byte> buffer = stackalloc byte[KeyWriter.StackSize];
        if (Schema.SharedNodeChecks.Find(store, Keys.In(buffer, peer, node)) is { } shared)
        {
            return shared;
        }

        var checks = Concat([], Schema.ChecksByService.Prefix(store, Keys.In(buffer, peer, node, "")));
        if (checks.Length > CopiedChecksMax)
        {
            Schema.SharedNodeChecks.Put(store, checks);
        }

        return checks;
    }

    private static HealthCheck[] Concat(HealthCheck[] first, TableCursor<HealthCheck> more)
    {
        // Counted first, so that the array is allocated once. A cursor that has not moved can be copied.
        var checks = first;
        Array.Resize(ref checks, first.Length + Count(more));
        for (var at = first.Length; more.MoveNext(); at++)
        {
            checks[at] = more.Current;
        }

        return checks;
    }

    public static int Count<T>(TableCursor<T> records)
        where T : class
    {
        var count = 0;
        while (records.MoveNext())
        {
            count++;
        }

        return count;
    }
}
