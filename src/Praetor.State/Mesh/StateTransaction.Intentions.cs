using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.State.Operations;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Intentions are the sources in a service's configuration entry. Consul before 1.9 had a table of them, which an old log may still
/// write; the interface of that time changes single sources.
/// </summary>
public sealed partial class StateTransaction
{
    /// <summary>Writes an intention into the old table.</summary>
    public void SetLegacyIntention(StoredRecord<Intention> intention) =>
        PutRecord(Schema.Intentions, intention, IndexTable.Intentions);

    /// <summary>Deletes an intention from the old table, if it exists.</summary>
    public void DeleteLegacyIntention(string id) => RemoveRecord(Schema.Intentions, Keys.Of(id), IndexTable.Intentions);

    /// <summary>Empties the old table: from now on intentions are configuration entries.</summary>
    public void DeleteLegacyIntentions()
    {
        Schema.Intentions.RemovePrefix(_store, []);
        IndexTable.Set(_store, IndexTable.Intentions, Index);
        IndexTable.Set(_store, IndexTable.ConfigEntries, Index);
        SetSystemMetadata(new SystemMetadataEntry { Key = ServerFacts.IntentionFormat, Value = "config-entry" });
    }

    /// <summary>Adds a source of the old interface to a destination that does not have it yet, and has only such sources.</summary>
    public WriteOutcome CreateIntention(string destination, StoredRecord<IntentionSource> source)
    {
        var entry = IntentionsOf(destination) ?? StoredSources.NewEntry(destination);
        var sources = StoredSources.Of(entry);
        if (sources.Exists(static it => it.Value.LegacyID.Length == 0))
        {
            return WriteOutcome.Refused(
                $"cannot use legacy intention API to edit intentions with a destination of {GoQuote.Quote(destination)}"
                    + " after editing them via a service-intentions config entry"
            );
        }

        return SetSources(entry, [.. sources, WithLegacyMeta(source)], hasIds: true);
    }

    /// <summary>Adds a source to a destination, or replaces the one of that name.</summary>
    public WriteOutcome UpsertIntention(string destination, StoredRecord<IntentionSource> source)
    {
        var entry = IntentionsOf(destination) ?? StoredSources.NewEntry(destination);
        var sources = StoredSources.Of(entry);
        if (IndexOfSource(entry, source.Value.Name) is var place and >= 0)
        {
            sources[place] = source;
        }
        else
        {
            sources.Add(source);
        }

        return SetSourcesWithoutIds(entry, sources);
    }

    /// <summary>Replaces the source with the ID that the old interface gave it. Its time of creation stays.</summary>
    public WriteOutcome UpdateIntention(string id, StoredRecord<IntentionSource> source)
    {
        if (FindIntention(id) is not var (entry, place))
        {
            return WriteOutcome.Refused(WellKnownErrors.IntentionNotFound);
        }

        var sources = StoredSources.Of(entry);
        var created = sources[place].Value.LegacyCreateTime;
        sources[place] = WithLegacyMeta(source.With(source.Value with { LegacyCreateTime = created }));
        return SetSources(entry, sources, hasIds: true);
    }

    /// <summary>Deletes the source with the ID that the old interface gave it, if it exists.</summary>
    public WriteOutcome DeleteIntention(string id) =>
        FindIntention(id) is var (entry, place)
            ? SetSources(entry, SourcesWithout(entry, place), hasIds: true)
            : WriteOutcome.Done;

    /// <summary>Deletes a source of a destination, if it exists.</summary>
    /// <param name="destination">The service that is called.</param>
    /// <param name="source">The calling service.</param>
    public WriteOutcome DeleteIntention(string destination, string source) =>
        IntentionsOf(destination) is { } entry && IndexOfSource(entry, source) is var place and >= 0
            ? SetSourcesWithoutIds(entry, SourcesWithout(entry, place))
            : WriteOutcome.Done;

    private static List<StoredRecord<IntentionSource>> SourcesWithout(ConfigEntry entry, int place) =>
        [.. StoredSources.Of(entry).Where((_, at) => at != place)];

    /// <summary>A source of the old interface has a map of metadata also when it came without one.</summary>
    private static StoredRecord<IntentionSource> WithLegacyMeta(StoredRecord<IntentionSource> source) =>
        source.With(source.Value with { LegacyMeta = source.Value.LegacyMeta ?? WireMap<string>.Empty });

    /// <summary>A change by the newer interface removes the IDs and times from all sources.</summary>
    private WriteOutcome SetSourcesWithoutIds(ConfigEntry entry, List<StoredRecord<IntentionSource>> sources) =>
        SetSources(entry, sources.ConvertAll(static it => it.With(it.Value.WithoutId())), hasIds: false);

    /// <summary>Normalizes, sorts and validates the sources, as every server of Consul does here. An entry ends with its last source.</summary>
    private WriteOutcome SetSources(ConfigEntry entry, List<StoredRecord<IntentionSource>> sources, bool hasIds)
    {
        var destination = entry.Name;
        if (sources.Count == 0)
        {
            return DeleteConfigEntry(entry.Kind, destination);
        }

        var changed = StoredSources.Replace(
            entry,
            sources
                .Select(it => it.With(it.Value.Normalize(destination)))
                .OrderByDescending(static it => it.Value.Precedence)
        );
        return IntentionRules.FaultOf(changed.As<ServiceIntentions>(), hasIds) is { } fault
            ? WriteOutcome.Refused(fault)
            : SetConfigEntry(changed);
    }

    private ConfigEntry? IntentionsOf(string destination) =>
        Schema.ConfigEntries.Find(_store, Keys.Of(ConfigEntryKinds.ServiceIntentions, destination));

    private (ConfigEntry Entry, int Place)? FindIntention(string id)
    {
        foreach (var entry in Schema.ConfigEntries.Prefix(_store, Keys.Of(ConfigEntryKinds.ServiceIntentions)))
        {
            var sources = entry.As<ServiceIntentions>().Sources ?? [];
            for (var place = 0; place < sources.Count; place++)
            {
                if (id.Length > 0 && NameCase.Same(sources[place].LegacyID, id))
                {
                    return (entry, place);
                }
            }
        }

        return null;
    }

    /// <summary>By name alone, as Consul 1.16 does: a change of a single intention can replace the source of a peer.</summary>
    private static int IndexOfSource(ConfigEntry entry, string name) =>
        (entry.As<ServiceIntentions>().Sources ?? []).ToList().FindIndex(it => it.Name == name);
}
