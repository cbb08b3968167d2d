using Praetor.Foundation.Text;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.State.Operations;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

/// <summary>
/// Reads intentions from config entries, or from the legacy table while that is in use. Lists are sorted by precedence.
/// </summary>
public sealed partial class StateView
{
    // Any change to an intention wakes the queries of all transparent proxies. With this cache, only the first query
    // reads all entries.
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

    /// <summary>Whether a leader has noted that intentions are config entries.</summary>
    public bool IntentionsAreEntries => SystemMetadata(null, FeatureFlags.IntentionFormat).Value is not null;

    /// <summary>Whether the legacy table has intentions that no leader has converted to config entries yet.</summary>
    public bool HasLegacyIntentions => Schema.Intentions.Count(_view) > 0 && !IntentionsAreEntries;

    /// <summary>The index that intention queries return.</summary>
    public ulong IntentionsIndex => IndexTable.Max(_view, IndexTable.ConfigEntries, IndexTable.Intentions);

    /// <summary>The rows of the table from before Consul 1.9.</summary>
    public Indexed<IReadOnlyList<Intention>> LegacyIntentions(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Intentions);
        var rows = ToList(Schema.Intentions.Prefix(_view, [])).Select(static it => it.Value);
        return new(IndexTable.Max(_view, IndexTable.Intentions), IntentionSet.Ordered(rows));
    }

    /// <summary>All intentions, including those whose source is in a peer.</summary>
    public IReadOnlyList<Intention> Intentions(WatchSet? watch) =>
        FindIntentions(watch, destinations: null, static _ => true);

    /// <summary>The intention with this legacy ID, or null.</summary>
    public Intention? IntentionWithId(WatchSet? watch, string id) =>
        FindIntentions(watch, destinations: null, it => id.Length > 0 && NameCase.Same(it.LegacyID, id))
            .FirstOrDefault();

    /// <summary>
    /// The intention with exactly this source and destination, or null. The destination's case is ignored.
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
    /// The intentions for the given destinations, ignoring case, and for the wildcard destination. Sameness groups are
    /// expanded to their members.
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

    /// <summary>
    /// The intentions that apply to a local source service, including destinations outside the catalog.
    /// </summary>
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

        var prefix = Keys.Create(ConfigEntryKinds.ServiceIntentions);
        watch?.AddPrefix(this, Schema.ConfigEntries.Tree, prefix);
        WatchIndex(watch, IndexTable.Intentions);
        var sources = LocalSources.Get(_view, prefix);
        var found = IntentionSet.Ordered(
            sources[ServiceIntentions.Wildcard]
                .Concat(source == ServiceIntentions.Wildcard ? [] : sources[source])
                .Select(static it => IntentionSet.ToIntention(it.Entry, it.Source))
        );
        return ForMembers(watch, found).FindAll(static it => it.SourcePeer.Length == 0);
    }

    private List<Intention> ForMembers(WatchSet? watch, List<Intention> ordered) =>
        IntentionSet.ForMembers(ordered, name => SamenessGroup(watch, name).Value);

    private bool IsOutsideCatalog(WatchSet? watch, string service) =>
        ConfigEntry(watch, ConfigEntryKinds.ServiceDefaults, service).Value?.As<ServiceDefaults>().Destination
            is not null
        && ServiceNodes(null, ServiceKey.Local(service)).Value.Count == 0;

    /// <summary>
    /// Finds the intentions with a matching source. Null destinations means all. Only matching intentions are built and
    /// hashed.
    /// </summary>
    private List<Intention> FindIntentions(
        WatchSet? watch,
        string[]? destinations,
        Func<IntentionSource, bool> isWanted
    )
    {
        // The conversion of legacy intentions also advances this index.
        WatchIndex(watch, IndexTable.Intentions);
        if (HasLegacyIntentions)
        {
            return
            [
                .. LegacyIntentions(null)
                    .Value.Where(it =>
                        destinations?.Any(name => NameCase.Same(name, it.DestinationName)) != false
                        && isWanted(IntentionSet.ToSource(it))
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
                    (entry.Sources ?? []).Where(isWanted).Select(source => IntentionSet.ToIntention(entry, source))
                )
        );
    }
}
