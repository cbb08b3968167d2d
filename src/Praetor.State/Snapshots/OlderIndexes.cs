using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>
/// Computes the indexes that snapshots before Consul 1.13 lack. These versions had no peer prefix in the names of
/// catalog indexes, and no per-node indexes.
/// </summary>
internal static class OlderIndexes
{
    private const string ServicePrefix = "service.";
    private const string ServiceExtinction = "service_last_extinction";

    public static void Complete(StoreTransaction content)
    {
        if (IndexTable.Find(content, IndexTable.Scoped(IndexTable.Nodes, peer: "")) is not null)
        {
            return;
        }

        foreach (var entry in StateView.ToList(Schema.Indexes.Prefix(content, [])))
        {
            var isCatalog =
                entry.Key is IndexTable.Nodes or IndexTable.Services or IndexTable.Checks or ServiceExtinction
                || entry.Key.StartsWith(ServicePrefix, StringComparison.Ordinal);
            if (isCatalog)
            {
                IndexTable.Set(content, IndexTable.Scoped(entry.Key, peer: ""), entry.Value);
            }
        }

        foreach (var node in StateView.ToList(Schema.Nodes.Prefix(content, Keys.Create(""))))
        {
            var index = node.ModifyIndex;
            foreach (var service in Schema.Services.Prefix(content, Keys.Create("", node.Name)))
            {
                index = Math.Max(index, service.Service.ModifyIndex);
            }

            IndexTable.Set(content, IndexTable.ForNode(node.Name, peer: ""), index);
        }
    }
}
