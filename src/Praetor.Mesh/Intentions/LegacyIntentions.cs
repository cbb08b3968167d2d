using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Intentions;

/// <summary>Converts the table of intentions from before Consul 1.9 to config entries. Pure.</summary>
public static class LegacyIntentions
{
    /// <summary>
    /// One entry for each destination, whose sources keep their IDs, times and metadata. As in Consul, the namespace
    /// <c>*</c> counts as <c>default</c> unless that intention exists too, and intentions of other namespaces are
    /// dropped.
    /// </summary>
    public static IEnumerable<ServiceIntentions> ToEntries(IEnumerable<Intention> table) =>
        table
            .Where(static it => IsLocal(it.SourceNS) && IsLocal(it.DestinationNS))
            .OrderBy(static it => it.DestinationNS == ServiceIntentions.Wildcard)
            .ThenBy(static it => it.SourceNS == ServiceIntentions.Wildcard)
            .GroupBy(static it => NameCase.Lower(it.DestinationName), StringComparer.Ordinal)
            .OrderBy(static it => it.Key, StringComparer.Ordinal)
            .Select(static it => BuildEntry([.. it]));

    private static bool IsLocal(string space) =>
        space is "" or Intention.DefaultNamespace or ServiceIntentions.Wildcard;

    private static ServiceIntentions BuildEntry(List<Intention> intentions)
    {
        // Names that differ only in case share one config entry, which applies to only one spelling. The lower-case
        // spelling is preferred.
        var destination = intentions.Select(static it => it.DestinationName).Order(StringComparer.Ordinal).Last();
        var sources = intentions
            .Where(it => it.DestinationName == destination)
            .DistinctBy(static it => it.SourceName, StringComparer.Ordinal)
            .Select(it =>
                IntentionSet.ToSource(it with { Meta = it.Meta ?? WireMap<string>.Empty }).Normalize(destination)
            )
            .OrderByDescending(static it => it.Precedence);
        return new ServiceIntentions { Name = destination, Sources = [.. sources] };
    }
}
