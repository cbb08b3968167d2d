using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.State.ConfigEntries;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>A config entry; null if it does not exist.</summary>
    public Indexed<ConfigEntry?> ConfigEntry(WatchSet? watch, string kind, string name)
    {
        var key = Keys.Create(kind, name);
        watch?.AddKey(this, Schema.ConfigEntries.Tree, key);
        return new(ConfigEntriesIndex(), Schema.ConfigEntries.Find(_view, key));
    }

    /// <summary>The config entries of a kind, by name.</summary>
    public Indexed<IReadOnlyList<ConfigEntry>> ConfigEntries(WatchSet? watch, string kind)
    {
        var prefix = Keys.Create(kind);
        watch?.AddPrefix(this, Schema.ConfigEntries.Tree, prefix);
        return new(ConfigEntriesIndex(), ToList(Schema.ConfigEntries.Prefix(_view, prefix)));
    }

    /// <summary>All config entries, by kind and name.</summary>
    public Indexed<IReadOnlyList<ConfigEntry>> ConfigEntries(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.ConfigEntries);
        return new(ConfigEntriesIndex(), ToList(Schema.ConfigEntries.Prefix(_view, [])));
    }

    /// <summary>A sameness group; null if it does not exist.</summary>
    public Indexed<SamenessGroup?> SamenessGroup(WatchSet? watch, string name) =>
        new(ConfigEntriesIndex(), ConfigEntry(watch, ConfigEntryKinds.SamenessGroup, name).Value?.As<SamenessGroup>());

    /// <summary>Gives the mesh rules access to config entries. Each entry that a rule reads is watched.</summary>
    public Indexed<EntrySet> EntrySet(WatchSet? watch) =>
        new(
            ConfigEntriesIndex(),
            new(
                (kind, name) => ConfigEntry(watch, kind, name).Value,
                kind => ConfigEntries(watch, kind).Value,
                (kind, key) => LinkedEntries(watch, Keys.Create(kind, key))
            )
            {
                Unchecked = CheckHistory.Find(_view),
            }
        );

    private List<ConfigEntry> LinkedEntries(WatchSet? watch, byte[] prefix)
    {
        watch?.AddPrefix(this, Schema.ConfigEntriesByLink.Tree, prefix);
        return ToList(Schema.ConfigEntriesByLink.Prefix(_view, prefix));
    }

    private ulong ConfigEntriesIndex() => IndexTable.Max(_view, IndexTable.ConfigEntries);
}
