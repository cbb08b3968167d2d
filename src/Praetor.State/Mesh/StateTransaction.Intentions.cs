using Praetor.Mesh.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State.Operations;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Intentions are stored as the sources of a service-intentions config entry. Consul before 1.9 had a separate table,
/// which an old log may still write. The legacy API changes one source at a time.
/// </summary>
public sealed partial class StateTransaction
{
    /// <summary>Writes an intention into the old table.</summary>
    public void SetLegacyIntention(StoredRecord<Intention> intention) =>
        PutRecord(Schema.Intentions, intention, IndexTable.Intentions);

    /// <summary>Deletes an intention from the old table, if it exists.</summary>
    public void DeleteLegacyIntention(string id) =>
        RemoveRecord(Schema.Intentions, Keys.Create(id), IndexTable.Intentions);

    /// <summary>Empties the old table: from now on intentions are config entries.</summary>
    public void DeleteLegacyIntentions()
    {
        Schema.Intentions.RemovePrefix(_store, []);
        IndexTable.Set(_store, IndexTable.Intentions, Index);
        IndexTable.Set(_store, IndexTable.ConfigEntries, Index);
        SetSystemMetadata(new SystemMetadataEntry { Key = FeatureFlags.IntentionFormat, Value = "config-entry" });
    }

    /// <summary>
    /// Adds, replaces or deletes one source of an entry. The operation is one of <see cref="IntentionRequest"/>.
    /// </summary>
    public WriteOutcome MutateIntention(string op, IntentionMutation mutation) =>
        IntentionEdit.Plan(Entries, op, mutation) switch
        {
            { Fault: { } fault } => WriteOutcome.Rejected(fault),
            { Entry: { } entry, IsDeleted: true } => DeleteConfigEntry(entry.Kind, entry.Name),
            { Entry: { } entry } => SetConfigEntry(entry),
            _ => WriteOutcome.Done,
        };
}
