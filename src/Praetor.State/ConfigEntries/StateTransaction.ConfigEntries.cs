using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.State.ConfigEntries;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private EntrySet Entries =>
        new(
            (kind, name) => Schema.ConfigEntries.Find(_store, Keys.Create(kind, name)),
            ListEntries,
            (kind, key) => StateView.ToList(Schema.ConfigEntriesByLink.Prefix(_store, Keys.Create(kind, key)))
        )
        {
            Unchecked = CheckHistory.Find(_store),
        };

    /// <summary>
    /// Writes a config entry, unless it conflicts with other entries. Controllers own the status of gateways and
    /// routes, so the stored status is kept unless <c>withStatus</c> is set.
    /// </summary>
    public WriteOutcome SetConfigEntry(ConfigEntry entry, bool withStatus = false)
    {
        if (entry.Name.Length == 0)
        {
            return WriteOutcome.Rejected(
                entry.Kind == ConfigEntryKinds.IngressGateway
                    ? "failed inserting config entry: object missing primary index"
                    : "serviceName is required"
            );
        }

        var logged = entry;
        if (entry.Kind == ConfigEntryKinds.ProxyDefaults && !ProxyProtocol.TryCopy(entry, out entry, out var fault))
        {
            return WriteOutcome.Rejected(fault);
        }

        if (EntryChecks.ValidateWrite(Entries, ProxyProtocol.AsChecked(logged)) is { } conflict)
        {
            return WriteOutcome.Rejected(conflict);
        }

        var present = Schema.ConfigEntries.Find(_store, Schema.ConfigEntries.GetKey(entry));
        var written = (withStatus ? entry : entry.WithStatusFrom(present)).WithIndexes(
            present?.CreateIndex ?? Index,
            Index
        );
        Schema.ConfigEntries.Put(_store, written);
        CheckHistory.RecordChange(_store, Index, entry.Kind, entry.Name, isDeleted: false);
        ConfigEntryChanged(present, written);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Writes a config entry if the stored ModifyIndex matches the argument's. Index 0 requires that the entry does not
    /// exist.
    /// </summary>
    public WriteOutcome SetConfigEntryIfUnchanged(ConfigEntry entry, bool withStatus = false) =>
        HasCurrentIndex(entry) ? SetConfigEntry(entry, withStatus) : WriteOutcome.NotDone;

    /// <summary>Deletes a config entry, if it exists. Fails if other entries depend on it.</summary>
    public WriteOutcome DeleteConfigEntry(string kind, string name)
    {
        var key = Keys.Create(kind, name);
        if (Schema.ConfigEntries.Find(_store, key) is not { } stored)
        {
            return WriteOutcome.Done;
        }

        // The checks depend on the spelling in the log, as they do for a write.
        var named = ConfigEntry.ForDeletion(kind, name, stored.ModifyIndex);
        if (EntryChecks.ValidateDeletion(Entries, named) is { } conflict)
        {
            return WriteOutcome.Rejected(conflict);
        }

        Schema.ConfigEntries.Remove(_store, key);
        CheckHistory.RecordChange(_store, Index, kind, name, isDeleted: true);
        ConfigEntryChanged(stored, null);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a config entry if the stored ModifyIndex matches the argument's.</summary>
    public WriteOutcome DeleteConfigEntryIfUnchanged(ConfigEntry entry) =>
        HasCurrentIndex(entry) ? DeleteConfigEntry(entry.Kind, entry.Name) : WriteOutcome.NotDone;

    private bool HasCurrentIndex(ConfigEntry entry) =>
        (Schema.ConfigEntries.Find(_store, Schema.ConfigEntries.GetKey(entry))?.ModifyIndex ?? 0) == entry.ModifyIndex;

    /// <summary>
    /// Updates the state that is derived from a config entry. One argument is null if the entry was created or deleted.
    /// </summary>
    private void ConfigEntryChanged(ConfigEntry? before, ConfigEntry? after)
    {
        // Not null: one of them is there.
        var entry = (after ?? before)!;
        VirtualIPOfEntryChanged(entry, isDeleted: after is null);
        switch (entry.Kind)
        {
            case ConfigEntryKinds.ServiceDefaults:
                DestinationChanged(before, after);
                break;
            case ConfigEntryKinds.TerminatingGateway when LinksDiffer(before, after):
                IndexTable.Set(_store, IndexTable.GatewayServices, Index);
                // Deleting the config entry releases no virtual IP, and the gateway's instances keep their tagged
                // addresses.
                if (after is not null)
                {
                    TerminatingGatewayWritten(before, after);
                }

                break;
            case ConfigEntryKinds.IngressGateway when LinksDiffer(before, after):
                IndexTable.Set(_store, IndexTable.GatewayServices, Index);
                IndexTable.Set(_store, IndexTable.MeshTopology, Index);
                break;
        }
    }

    private static bool LinksDiffer(ConfigEntry? before, ConfigEntry? after) =>
        before is null || after is null || !before.HasSameLinks(after);

    /// <summary>
    /// A service-defaults entry with a destination describes a service outside the mesh. Such names are indexed as a
    /// separate kind.
    /// </summary>
    private void DestinationChanged(ConfigEntry? before, ConfigEntry? after)
    {
        if (HasDestination(before) != HasDestination(after))
        {
            IndexTable.Set(_store, IndexTable.ForKindNames(IndexTable.KindDestination), Index);
        }
    }

    private static bool HasDestination(ConfigEntry? defaults) =>
        defaults?.As<ServiceDefaults>().Destination is not null;
}
