using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.State.PreparedQueries;

namespace Praetor.Migration.Findings;

/// <summary>Finds the stored objects that exceed a limit which only Praetor has.</summary>
internal static class LimitFindings
{
    // Enough to recognize a name that is too long to print.
    private const int PrintedLengthMax = 80;

    public static IEnumerable<Finding> Examine(ClusterInventory cluster) =>
        [
            .. cluster.Nodes.SelectMany(CheckNames),
            .. cluster.Nodes.SelectMany(CheckPorts),
            .. CheckChains(cluster),
            .. CheckQueries(cluster),
        ];

    private static IEnumerable<Finding> CheckNames(NodeInventory node)
    {
        IEnumerable<(string Subject, string? Fault)> names =
        [
            ($"node {Quote(node.Name)}", NameLength.Validate(("Node name", node.Name))),
            .. node.Services.Select(it => (FormatSubject(it, node), CatalogSizes.ValidateNames(it))),
            .. node
                .Checks.Select(static it => it.CheckID)
                .Select(id => ($"check {Quote(id)} on node {Quote(node.Name)}", NameLength.Validate(("Check ID", id)))),
        ];
        return from name in names
            where name.Fault is not null
            select new Finding(
                Severity.WouldBreak,
                Areas.Catalog,
                name.Subject,
                $"Praetor would reject the registration, so it could disappear from the catalog: {name.Fault}",
                "Register it with a shorter value."
            );
    }

    /// <summary>Finds ports that overflow 32 bits. The inventory has clamped them, as a server would.</summary>
    private static IEnumerable<Finding> CheckPorts(NodeInventory node) =>
        from service in node.Services
        where service.Port is int.MaxValue or int.MinValue
        select new Finding(
            Severity.WouldBreak,
            Areas.Catalog,
            FormatSubject(service, node),
            "The port does not fit into 32 bits, so Praetor would store another number.",
            "Register the service with a port from 0 to 65535."
        );

    private static IEnumerable<Finding> CheckChains(ClusterInventory cluster) =>
        from chain in EntryChecks.OversizedChains(cluster.IndexEntries())
        select new Finding(
            Severity.WouldBreak,
            Areas.ConfigEntries,
            $"discovery chain {Quote(chain.Service)}",
            $"Proxies would get no routes to the service: {chain.Fault}",
            "Use fewer routes or fewer nested splitters."
        );

    private static IEnumerable<Finding> CheckQueries(ClusterInventory cluster)
    {
        foreach (var query in cluster.QueryTemplates)
        {
            if (!QueryTemplate.TryRead(query, out _, out var fault))
            {
                yield return new(
                    Severity.WouldBreak,
                    Areas.Catalog,
                    $"prepared query template {Quote(query.Name)}",
                    $"Executing the query would fail: {fault}",
                    "Simplify the template, or delete the query."
                );
            }
        }
    }

    private static string FormatSubject(NodeService service, NodeInventory node) =>
        $"service {Quote(service.ID)} on node {Quote(node.Name)}";

    private static string Quote(string name)
    {
        var start = string.Concat(name.EnumerateRunes().Take(PrintedLengthMax));
        return GoQuote.Quote(start.Length < name.Length ? $"{start}..." : name);
    }
}
