using Praetor.Foundation.Text;
using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.State.Operations;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

/// <summary>
/// Reads intentions from the configuration entries, or from the old table while that is in use. Lists are in the order
/// in which they decide.
/// </summary>
public sealed partial class StateView
{
    // A change of any intention wakes the queries of all transparent proxies, so only the first of them reads all
    // entries.
    private static readonly BranchValues<
        ConfigEntry,
        ILookup<string, (ServiceIntentions Entry, IntentionSource Source)>
    > LocalSources = new(
        Schema.ConfigEntries,
        static entries =>
            (
                from entry in entries.Select(static it => it.As<ServiceIntentions>())
                from source in entry.Sources ?? []
                where source.Peer.Length == 0
                select (entry, source)
            ).ToLookup(static it => it.source.Name, StringComparer.Ordinal)
    );

    /// <summary>Whether a leader has noted that intentions are configuration entries.</summary>
    public bool IntentionsAreEntries => SystemMetadata(null, FeatureFlags.IntentionFormat).Value is not null;

    /// <summary>
    /// Whether there are intentions from before they were configuration entries, which no leader has converted yet.
    /// </summary>
    public bool HasLegacyIntentions => Schema.Intentions.Count(_view) > 0 && !IntentionsAreEntries;

    /// <summary>The index of every answer about intentions.</summary>
    public ulong IntentionsIndex => IndexTable.Max(_view, IndexTable.ConfigEntries, IndexTable.Intentions);

    /// <summary>The rows of the table from before Consul 1.9.</summary>
    public Indexed<IReadOnlyList<Intention>> LegacyIntentions(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Intentions);
        var rows = ListOf(Schema.Intentions.Prefix(_view, [])).Select(static it => it.Value);
        return new(IndexTable.Max(_view, IndexTable.Intentions), IntentionSet.Ordered(rows));
    }

    /// <summary>All intentions, of this cluster's services and of peers'.</summary>
    public IReadOnlyList<Intention> Intentions(WatchSet? watch) =>
        FindIntentions(watch, destinations: null, static _ => true);

    /// <summary>The intention that the old interface gave this ID; null if there is none.</summary>
    public Intention? IntentionWithId(WatchSet? watch, string id) =>
        FindIntentions(watch, destinations: null, it => id.Length > 0 && NameCase.Same(it.LegacyID, id))
            .FirstOrDefault();

    /// <summary>
    /// The intention with exactly this source at a destination, which is found without regard to case; null if there is
    /// none.
    /// </summary>
    public Intention? IntentionBetween(WatchSet? watch, IntentionQueryExact ends) =>
        FindIntentions(
                watch,
                [ends.DestinationName],
                it =>
                    it.Name == ends.SourceName
                    && it.Peer == ends.SourcePeer
                    && it.SamenessGroup == ends.SourceSamenessGroup
            )
            .FirstOrDefault();

    /// <summary>
    /// The intentions of destinations, which are found without regard to case, and those of the wildcard. Sameness
    /// groups are replaced by their members.
    /// </summary>
    public IReadOnlyList<Intention> IntentionsTo(WatchSet? watch, params IEnumerable<string> destinations) =>
        ForMembers(
            watch,
            FindIntentions(
                watch,
                [.. destinations.Append(ServiceIntentions.Wildcard).Distinct(NameCase.Comparer)],
                static _ => true
            )
        );

    /// <summary>
    /// The intentions that apply to a calling service of this cluster. As in Consul, destinations outside the catalog
    /// are left out.
    /// </summary>
    public IReadOnlyList<Intention> IntentionsFrom(WatchSet? watch, string source) =>
        [.. AllIntentionsFrom(watch, source).Where(it => !IsOutsideCatalog(watch, it.DestinationName))];

    /// <summary>The same with the destinations outside the catalog.</summary>
    public IReadOnlyList<Intention> AllIntentionsFrom(WatchSet? watch, string source)
    {
        if (HasLegacyIntentions)
        {
            return FindIntentions(
                watch,
                destinations: null,
                it => it.Peer.Length == 0 && IntentionSet.Covers(it.Name, source)
            );
        }

        var prefix = Keys.Of(ConfigEntryKinds.ServiceIntentions);
        watch?.AddPrefix(this, Schema.ConfigEntries.Tree, prefix);
        WatchIndex(watch, IndexTable.Intentions);
        var sources = LocalSources.Of(_view, prefix);
        var found = IntentionSet.Ordered(
            sources[ServiceIntentions.Wildcard]
                .Concat(source == ServiceIntentions.Wildcard ? [] : sources[source])
                .Select(static it => IntentionSet.Of(it.Entry, it.Source))
        );
        return ForMembers(watch, found).FindAll(static it => it.SourcePeer.Length == 0);
    }

    private List<Intention> ForMembers(WatchSet? watch, List<Intention> ordered) =>
        IntentionSet.ForMembers(ordered, name => SamenessGroup(watch, name).Value);

    private bool IsOutsideCatalog(WatchSet? watch, string service) =>
        ConfigEntry(watch, ConfigEntryKinds.ServiceDefaults, service).Value?.As<ServiceDefaults>().Destination
            is not null
        && ServiceNodes(null, service, peer: "").Value.Count == 0;

    /// <summary>
    /// The intentions with a wanted source at some destinations, or with null at all. Only these are made and hashed.
    /// </summary>
    private List<Intention> FindIntentions(
        WatchSet? watch,
        string[]? destinations,
        Func<IntentionSource, bool> isWanted
    )
    {
        // The conversion moves this index too.
        WatchIndex(watch, IndexTable.Intentions);
        if (HasLegacyIntentions)
        {
            return
            [
                .. LegacyIntentions(null)
                    .Value.Where(it =>
                        destinations?.Any(name => NameCase.Same(name, it.DestinationName)) != false
                        && isWanted(IntentionSet.SourceOf(it))
                    ),
            ];
        }

        const string Kind = ConfigEntryKinds.ServiceIntentions;
        var entries =
            destinations?.Select(name => ConfigEntry(watch, Kind, name).Value).OfType<ConfigEntry>()
            ?? ConfigEntries(watch, Kind).Value;
        return IntentionSet.Ordered(
            entries
                .Select(static entry => entry.As<ServiceIntentions>())
                .SelectMany(entry =>
                    (entry.Sources ?? []).Where(isWanted).Select(source => IntentionSet.Of(entry, source))
                )
        );
    }
}
