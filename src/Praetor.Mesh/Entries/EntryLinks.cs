using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Defines the index that finds routing entries and ingress gateways by the services that they name, so that the checks of a
/// change need not read unrelated config entries. The index may find too much, but never too little.
/// </summary>
public static class EntryLinks
{
    /// <summary>The key of the config entries that may name any service.</summary>
    internal const string Any = "";

    // The time to update an index grows with the square of a record's keys.
    private const int KeysMax = 32;

    public static IReadOnlyList<string> ListKeys(ConfigEntry entry)
    {
        try
        {
            // The checks also read the local resolver of a failover target at a peer.
            var failovers =
                entry.Kind == ConfigEntryKinds.ServiceResolver ? entry.As<ServiceResolver>().Failover : null;
            var targets = (failovers?.Values ?? [])
                .SelectMany(static it => it.Targets ?? [])
                .Select(static it => it.Service);
            var listed = entry.Kind == ConfigEntryKinds.IngressGateway ? ChainChecks.ListedBy(entry) : [];
            var names = RoutingEntries
                .ServicesNamedBy(entry)
                .Concat(listed.Select(static it => it.Service))
                .Union(targets.Where(static it => it.Length > 0), NameCase.Comparer)
                .ToList();
            return names.Count > KeysMax ? [Any] : names;
        }
        catch (WireFormatException)
        {
            // A snapshot can contain such a config entry. The checks that read it report the error.
            return [Any];
        }
    }

    /// <summary>The routing entries that name the service, other than as a failover target at a peer.</summary>
    internal static IEnumerable<ConfigEntry> FindEntriesThatName(EntrySet entries, string service) =>
        RoutingEntries
            .Kinds.SelectMany(kind => entries.Linked(kind, service).Concat(entries.Linked(kind, Any)))
            .Where(it => RoutingEntries.ServicesNamedBy(it).Contains(service, NameCase.Comparer));

    /// <summary>The ingress gateways that may list the service, in the order of the list of their kind.</summary>
    internal static IEnumerable<ConfigEntry> FindIngressGateways(EntrySet entries, string service) =>
        InStoredOrder(
            entries
                .Linked(ConfigEntryKinds.IngressGateway, service)
                .UnionBy(
                    entries.Linked(ConfigEntryKinds.IngressGateway, Any),
                    static it => it.Name,
                    StringComparer.Ordinal
                )
        );

    /// <summary>
    /// The intentions of the services whose chains may read the config entries of these services, in the order of the list of
    /// their kind.
    /// </summary>
    internal static IEnumerable<ConfigEntry> FindIntentionsReading(EntrySet entries, IEnumerable<string> services) =>
        InStoredOrder(
            ListReaders(entries, services)
                .Select(name => entries.Find(ConfigEntryKinds.ServiceIntentions, name))
                .OfType<ConfigEntry>()
        );

    /// <summary>The services whose chains may read the config entries of a service, in each stored spelling.</summary>
    internal static IEnumerable<string> ChainsReading(EntrySet entries, string service)
    {
        var reached = ListReaders(entries, [service]);
        return RoutingEntries
            .Kinds.Append(ConfigEntryKinds.ServiceIntentions)
            .SelectMany(kind => reached.Select(name => entries.Find(kind, name)?.Name).Order(StringComparer.Ordinal))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
    }

    /// <summary>Returns the services, and all services whose routing entries lead to them.</summary>
    private static List<string> ListReaders(EntrySet entries, IEnumerable<string> services)
    {
        var seen = new HashSet<string>(NameCase.Comparer);
        List<string> reached = [.. services.Append(Any).Where(seen.Add)];
        for (var at = 0; at < reached.Count; at++)
        {
            foreach (var kind in RoutingEntries.Kinds)
            {
                reached.AddRange(entries.Linked(kind, reached[at]).Select(static it => it.Name).Where(seen.Add));
            }
        }

        return reached;
    }

    // The order decides which of several errors a log entry gets.
    private static IEnumerable<ConfigEntry> InStoredOrder(IEnumerable<ConfigEntry> entries) =>
        entries.OrderBy(static it => NameCase.Lower(it.Name), Utf8Order.Comparer);
}
