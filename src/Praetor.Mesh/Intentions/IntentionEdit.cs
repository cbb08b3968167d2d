using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.Intentions;

/// <summary>
/// The effect of changing one intention on its destination's config entry. Every server computes it when it applies the
/// log, as Consul's servers do. A Praetor leader also computes it before it proposes the change. Pure.
/// </summary>
/// <param name="Entry">The config entry to write or delete, or null if the change is rejected or has no effect.</param>
/// <param name="IsDeleted">Whether the entry has lost its last source.</param>
/// <param name="Fault">Consul's error text if the change is rejected, and otherwise null.</param>
public readonly record struct IntentionEdit(ConfigEntry? Entry, bool IsDeleted, string? Fault)
{
    /// <summary>The error for a single intention whose source has a sameness group.</summary>
    public const string GroupRejected =
        "SourceSamenessGroup field is not supported on this endpoint. Use config entries instead";

    public static IntentionEdit Plan(EntrySet entries, string op, IntentionMutation mutation)
    {
        var source = mutation.Value ?? StoredRecord<IntentionSource>.Empty;
        var stored = entries.Find(ConfigEntryKinds.ServiceIntentions, mutation.Destination.Name);
        return op switch
        {
            // A leader of Consul proposes such a source, and its servers reject it here.
            not IntentionRequest.Delete when source.Value.SamenessGroup.Length > 0 => Rejected(GroupRejected),
            IntentionRequest.Create => Create(
                stored ?? StoredSources.NewEntry(mutation.Destination.Name),
                mutation.Destination.Name,
                source
            ),
            IntentionRequest.Upsert => Upsert(stored ?? StoredSources.NewEntry(mutation.Destination.Name), source),
            IntentionRequest.Update => Find(entries, mutation.ID) is var (entry, place)
                ? Update(entry, place, source)
                : Rejected(WellKnownErrors.IntentionNotFound),
            IntentionRequest.Delete when mutation.ID.Length > 0 => Find(entries, mutation.ID) is var (entry, place)
                ? With(entry, SourcesWithout(entry, place), hasIds: true)
                : default,
            IntentionRequest.Delete => stored is not null && IndexOf(stored, mutation.Source.Name) is var place and >= 0
                ? WithoutIds(stored, SourcesWithout(stored, place))
                : default,
            _ => Rejected($"Invalid Intention operation '{op}'"),
        };
    }

    private static IntentionEdit Rejected(string fault) => new(null, IsDeleted: false, fault);

    /// <summary>Adds a legacy source. The destination must have only legacy sources.</summary>
    private static IntentionEdit Create(ConfigEntry entry, string destination, StoredRecord<IntentionSource> source)
    {
        var sources = StoredSources.Read(entry);
        return sources.Exists(static it => it.Value.LegacyID.Length == 0)
            ? Rejected(
                $"cannot use legacy intention API to edit intentions with a destination of {GoQuote.Quote(destination)}"
                    + " after editing them via a service-intentions config entry"
            )
            : With(entry, [.. sources, WithLegacyMeta(source)], hasIds: true);
    }

    /// <summary>Adds a source, or replaces the one of that name.</summary>
    private static IntentionEdit Upsert(ConfigEntry entry, StoredRecord<IntentionSource> source)
    {
        var sources = StoredSources.Read(entry);
        if (IndexOf(entry, source.Value.Name) is var place and >= 0)
        {
            sources[place] = source;
        }
        else
        {
            sources.Add(source);
        }

        return WithoutIds(entry, sources);
    }

    /// <summary>Replaces a legacy source, and keeps its creation time.</summary>
    private static IntentionEdit Update(ConfigEntry entry, int place, StoredRecord<IntentionSource> source)
    {
        var sources = StoredSources.Read(entry);
        var created = sources[place].Value.LegacyCreateTime;
        sources[place] = WithLegacyMeta(source.With(source.Value with { LegacyCreateTime = created }));
        return With(entry, sources, hasIds: true);
    }

    private static List<StoredRecord<IntentionSource>> SourcesWithout(ConfigEntry entry, int place) =>
        [.. StoredSources.Read(entry).Where((_, at) => at != place)];

    /// <summary>A legacy source always has a metadata map, even if the request had none.</summary>
    private static StoredRecord<IntentionSource> WithLegacyMeta(StoredRecord<IntentionSource> source) =>
        source.With(source.Value with { LegacyMeta = source.Value.LegacyMeta ?? WireMap<string>.Empty });

    /// <summary>A change through the name-based API removes the legacy IDs and timestamps from all sources.</summary>
    private static IntentionEdit WithoutIds(ConfigEntry entry, List<StoredRecord<IntentionSource>> sources) =>
        With(entry, sources.ConvertAll(static it => it.With(it.Value.WithoutId())), hasIds: false);

    /// <summary>Normalizes, sorts and validates the sources. A config entry without sources is deleted.</summary>
    private static IntentionEdit With(ConfigEntry entry, List<StoredRecord<IntentionSource>> sources, bool hasIds)
    {
        if (sources.Count == 0)
        {
            return new(entry, IsDeleted: true, null);
        }

        var destination = entry.Name;
        var changed = StoredSources.Replace(
            entry,
            sources
                .Select(it => it.With(it.Value.Normalize(destination)))
                .OrderByDescending(static it => it.Value.Precedence)
        );
        return IntentionRules.Validate(changed.As<ServiceIntentions>(), hasIds) is { } fault
            ? Rejected(fault)
            : new(changed, IsDeleted: false, null);
    }

    private static (ConfigEntry Entry, int Place)? Find(EntrySet entries, string id)
    {
        foreach (var entry in entries.ListKind(ConfigEntryKinds.ServiceIntentions))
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

    /// <summary>
    /// Matches by name alone, as Consul 1.16 does. A change of a single intention can therefore replace a peer's
    /// source.
    /// </summary>
    private static int IndexOf(ConfigEntry entry, string name) =>
        (entry.As<ServiceIntentions>().Sources ?? []).ToList().FindIndex(it => it.Name == name);
}
