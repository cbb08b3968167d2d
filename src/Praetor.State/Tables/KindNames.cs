using Praetor.Model.Catalog;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Counts the instances of each name and kind, so that a write need not search all instances of a name for one of its
/// kind.
/// </summary>
internal static class KindNames
{
    /// <summary>Whether any instance has the peer, name and kind of the given one.</summary>
    public static bool Has(StoreView view, NodeService service) =>
        Schema.KindNames.Find(view, BuildKey(service)) is not null;

    /// <summary>
    /// Updates the counts. <c>before</c> is null for a new instance, and <c>after</c> for a deleted one.
    /// </summary>
    public static void Replace(StoreTransaction store, NodeService? before, NodeService? after)
    {
        if (before?.Service != after?.Service || before?.Kind != after?.Kind)
        {
            Add(store, before, -1);
            Add(store, after, 1);
        }
    }

    private static void Add(StoreTransaction store, NodeService? service, int change)
    {
        if (service is null)
        {
            return;
        }

        var key = BuildKey(service);
        var present = Schema.KindNames.Find(store, key);
        var count = (present?.Count ?? 0) + change;
        _ =
            count > 0
                ? Schema.KindNames.Put(
                    store,
                    new KindName(key, service.Kind, change > 0 ? service.Service : present?.Name ?? "", count)
                )
                : Schema.KindNames.Remove(store, key);
    }

    private static byte[] BuildKey(NodeService service)
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Name(service.PeerName);
        key.Name(service.Service);
        key.Text(service.Kind);
        return key.ToArray();
    }
}

/// <summary>
/// How many instances have one peer, name and kind; never 0. The name is spelt as in the newest instance.
/// </summary>
internal sealed record KindName(byte[] Key, string Kind, string Name, int Count);
