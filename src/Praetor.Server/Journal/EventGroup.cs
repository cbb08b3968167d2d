using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// Each group has a queue, and the largest queue loses its oldest event when the journal is full. So the keys of a busy
/// Vault do not displace the one change of a policy. The numbers are positions in the journal's file.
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

    public static EventGroup Of(string kind, bool hasValues) =>
        kind switch
        {
            JournalKinds.Key => hasValues ? EventGroup.KeysWithValues : EventGroup.Keys,
            JournalKinds.Node or JournalKinds.Member or JournalKinds.Service or JournalKinds.Check =>
                EventGroup.Catalog,
            JournalKinds.ConfigEntry or JournalKinds.Intention => EventGroup.ConfigEntries,
            JournalKinds.Leader or JournalKinds.Snapshot or JournalKinds.Journal => EventGroup.Cluster,
            _ => EventGroup.Acl,
        };
}
