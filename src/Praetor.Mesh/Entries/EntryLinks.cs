using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Defines the index that finds routing entries by the services that they name, so that the checks of a change need
/// not read unrelated config entries. The index may find too much, but never too little.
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
            var names = RoutingEntries
                .ServicesNamedBy(entry)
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

    /// <summary>The services whose chains may read the config entries of a service, in each stored spelling.</summary>
    internal static IEnumerable<string> ChainsReading(EntrySet entries, string service)
    {
        List<string> reached = [service, Any];
        var seen = new HashSet<string>(reached, NameCase.Comparer);
        for (var at = 0; at < reached.Count; at++)
        {
            foreach (var kind in RoutingEntries.Kinds)
            {
                reached.AddRange(entries.Linked(kind, reached[at]).Select(static it => it.Name).Where(seen.Add));
            }
        }

        return RoutingEntries
            .Kinds.Append(ConfigEntryKinds.ServiceIntentions)
            .SelectMany(kind => reached.Select(name => entries.Find(kind, name)?.Name).Order(StringComparer.Ordinal))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
    }
}
