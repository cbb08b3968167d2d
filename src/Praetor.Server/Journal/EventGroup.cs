using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// Each group has its own queue. When the journal is full, the largest queue drops its oldest event, so frequent KV
/// writes do not displace a rare policy change. The numeric values are positions in the journal file.
/// </summary>
internal enum EventGroup
{
    Keys,
    KeysWithValues,
    Catalog,
    ConfigEntries,
    Acl,
    Cluster,
}

internal static class EventGroups
{
    public const int Count = (int)EventGroup.Cluster + 1;

    public static EventGroup Get(string kind, bool hasValues) =>
        kind switch
        {
            JournalKinds.Key => hasValues ? EventGroup.KeysWithValues : EventGroup.Keys,
            JournalKinds.Node or JournalKinds.Member or JournalKinds.Service or JournalKinds.Check =>
                EventGroup.Catalog,
            JournalKinds.ConfigEntry or JournalKinds.Intention => EventGroup.ConfigEntries,
            JournalKinds.Leader or JournalKinds.Snapshot or JournalKinds.Journal or JournalKinds.Setting =>
                EventGroup.Cluster,
            _ => EventGroup.Acl,
        };
}
