using System.Runtime.CompilerServices;
using Praetor.Mesh.Entries;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.ConfigEntries;

/// <summary>
/// Keeps the <see cref="UncheckedNames"/> of each version of the config entries. The record of the table's index identifies
/// the version, so a rollback returns to the earlier names, and a restored state has none.
/// </summary>
internal static class CheckHistory
{
    private static readonly ConditionalWeakTable<IndexEntry, UncheckedNames?> Known = [];

    public static UncheckedNames? Find(StoreView view) =>
        IndexTable.FindEntry(view, IndexTable.ConfigEntries) is { } version && Known.TryGetValue(version, out var names)
            ? names
            : null;

    /// <summary>Advances the table's index for a change that has passed its checks.</summary>
    public static void RecordChange(StoreTransaction store, ulong index, string kind, string name, bool isDeleted)
    {
        var names = UncheckedNames.After(Find(store), kind, name, isDeleted);
        IndexTable.Set(store, IndexTable.ConfigEntries, index);
        Known.AddOrUpdate(IndexTable.FindEntry(store, IndexTable.ConfigEntries)!, names); // It has just been set.
    }
}
