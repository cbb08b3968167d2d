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

    /// <summary>The prefix of our own services of a kind, or of the one with this name.</summary>
    public static byte[] BuildPrefix(string kind, string? name) => BuildKey(peer: "", kind, name);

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
                    new KindName(key, change > 0 ? service.Service : present?.Name ?? "", count)
                )
                : Schema.KindNames.Remove(store, key);
    }

    private static byte[] BuildKey(NodeService service) => BuildKey(service.PeerName, service.Kind, service.Service);

    private static byte[] BuildKey(string peer, string kind, string? name)
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Name(peer);
        key.Text(kind);
        if (name is not null)
        {
            key.Name(name);
        }

        return key.ToArray();
    }
}

/// <summary>
/// How many instances have one peer, name and kind; never 0. The name is spelt as in the newest instance.
/// </summary>
internal sealed record KindName(byte[] Key, string Name, int Count);
