using Praetor.Model.Catalog;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>Defines the keys of <see cref="Schema.NodesByMeta"/>, and finds nodes by their metadata.</summary>
internal static class NodeMetaIndex
{
    // Consul's agents accept 64 pairs and add a few, but the catalog accepts more. The time to update an index grows with
    // the square of a record's keys, so a node with more pairs gets one key that turns the index off.
    private const int PairsMax = 80;

    public static void AddKeys(Node node, ref IndexKeys keys)
    {
        if (node.Meta is not { Count: > 0 } meta)
        {
            return;
        }

        if (meta.Count > PairsMax)
        {
            keys.Add(BuildUnindexedKey(node.PeerName));
            return;
        }

        foreach (var pair in meta)
        {
            keys.Add(BuildKey(node.PeerName, pair));
        }
    }

    /// <summary>
    /// Returns the nodes that have all pairs, by name. Returns null if the caller must test its records itself, for
    /// example because there is no condition.
    /// </summary>
    /// <param name="view">The state.</param>
    /// <param name="peer">The peer that the nodes were imported from; empty for our own.</param>
    /// <param name="meta">The wanted pairs.</param>
    /// <param name="countMax">The search also returns null if each pair occurs on more nodes than this.</param>
    public static List<Node>? Find(
        StoreView view,
        string peer,
        IReadOnlyDictionary<string, string>? meta,
        int countMax = int.MaxValue
    )
    {
        if (meta is not { Count: > 0 and <= PairsMax } || Schema.NodesByMeta.Any(view, BuildUnindexedKey(peer)))
        {
            return null;
        }

        // All cursors advance in turn, so the one of the rarest pair ends first.
        byte[][] keys = [.. meta.Select(pair => BuildKey(peer, pair))];
        var cursors = Array.ConvertAll(keys, key => Schema.NodesByMeta.Prefix(view, key));
        for (var steps = 0L; steps <= countMax; steps++)
        {
            for (var at = 0; at < cursors.Length; at++)
            {
                if (!cursors[at].MoveNext())
                {
                    var nodes = StateView.ToList(Schema.NodesByMeta.Prefix(view, keys[at]));
                    nodes.RemoveAll(node => !InstanceFilter.HasMeta(node.Meta, meta));
                    return nodes;
                }
            }
        }

        return null;
    }

    // A hash keeps the keys short, because a value can have 512 bytes. It differs between processes, which no result shows.
    private static byte[] BuildKey(string peer, KeyValuePair<string, string> pair) =>
        BuildKey(peer, (uint)HashCode.Combine(pair.Key, pair.Value));

    private static byte[] BuildUnindexedKey(string peer) => BuildKey(peer, ulong.MaxValue);

    private static byte[] BuildKey(string peer, ulong hash)
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Name(peer);
        key.Number(hash);
        return key.ToArray();
    }
}
