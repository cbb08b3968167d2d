using System.Runtime.CompilerServices;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Model.Summaries;

/// <summary>The records of a catalog that one caller may read, from which its summary is computed.</summary>
/// <param name="services">The instances of each service, by name. No list is empty.</param>
/// <param name="nodes">The nodes, sorted by name.</param>
/// <param name="failing">The checks that do not pass.</param>
/// <param name="dumpOf">Gives the services and checks of a node. Called only for the nodes that get a row.</param>
public sealed class ReadableCatalog(
    IEnumerable<IReadOnlyList<CheckServiceNode>> services,
    IReadOnlyList<Node> nodes,
    IEnumerable<HealthCheck> failing,
    Func<Node, NodeDump> dumpOf
)
{
    // About half a megabyte, which the web UI reads four times a second. The search finds the other rows.
    public const int RowsMax = 2000;
    private const int SearchLengthMax = 256;

    // More than a row can show. The page of the service has all tags, and the whole output.
    private const int ValuesMax = 32;
    private const int OutputLengthMax = 512;

    // The state store returns the same list until one of its instances changes, so a change recomputes only one
    // service's row.
    private static readonly ConditionalWeakTable<IReadOnlyList<CheckServiceNode>, ServiceRow> Rows = [];

    public static string? Validate(CatalogSummaryRequest request) =>
        request is { Services: >= 0 and <= RowsMax, Nodes: >= 0 and <= RowsMax, Search.Length: <= SearchLengthMax }
            ? null
            : $"A summary has 0 to {RowsMax} services and nodes, and a search of at most {SearchLengthMax} characters";

    /// <summary>Builds the catalog from the node dump of a Consul server, which cannot compute summaries.</summary>
    public static ReadableCatalog FromNodeDumps(IReadOnlyList<NodeDump> dumps)
    {
        var byName = dumps.ToLookup(static dump => dump.Node, StringComparer.Ordinal);
        return new ReadableCatalog(
            dumps
                .SelectMany(ListInstances)
                .GroupBy(static it => NameCase.Lower(it.Service?.Service ?? ""), StringComparer.Ordinal)
                .OrderBy(static group => group.Key, StringComparer.Ordinal)
                .Select(static group => group.ToList()),
            [.. dumps.Select(ToNode)],
            dumps.SelectMany(static dump => dump.Checks ?? []).Where(static it => it.Status != HealthStatus.Passing),
            node => byName[node.Name].First()
        );
    }

    public CatalogSummary Summarize(CatalogSummaryRequest request)
    {
        var search = new CatalogSearch(request.Search);
        var rows = services
            .Select(static it => (Instances: it, Row: it is InstanceList ? Rows.GetValue(it, BuildRow) : BuildRow(it)))
            .ToList();
        var counted = rows.Select(static it => it.Row).Where(static it => it.SidecarOf.Length == 0).ToList();
        var ranked = RankedNodes();
        return new CatalogSummary
        {
            ServiceCounts = Damage.Count(counted.Select(static it => Damage.RateService(it.Instances))),
            InstanceCounts = Sum(counted.ConvertAll(static it => it.Instances)),
            NodeCounts = Damage.Count(ranked.Select(static it => it.Severity)),
            Services =
            [
                .. rows.OrderBy(static it => Damage.RateService(it.Row.Instances))
                    .ThenByDescending(static it => Damage.FailedShare(it.Row.Instances))
                    .Where(it => search.MatchesAny(it.Instances))
                    .Take(request.Services)
                    .Select(static it => it.Row),
            ],
            Nodes =
            [
                .. ranked
                    .Where(it => search.Matches(it.Node))
                    .Take(request.Nodes)
                    .Select(it => BuildRow(dumpOf(it.Node))),
            ],
        };
    }

    /// <summary>The nodes that have a failing check, by the state of their own checks, and then the others.</summary>
    private List<(Node Node, Severity Severity)> RankedNodes()
    {
        var byNode = failing.ToLookup(static check => NameCase.Lower(check.Node), StringComparer.Ordinal);
        var isDamaged = nodes.ToLookup(node => byNode.Contains(NameCase.Lower(node.Name)));
        return
        [
            .. isDamaged[true]
                .Select(node => (node, Severity: Damage.GetSeverity(FindOwnCause(byNode[NameCase.Lower(node.Name)]))))
                .OrderBy(static it => it.Severity),
            .. isDamaged[false].Select(static node => (node, Severity.Passing)),
        ];
    }

    private static HealthCheck? FindOwnCause(IEnumerable<HealthCheck>? checks) =>
        Damage.FindCause(checks?.Where(static check => check.ServiceID.Length == 0));

    private static StateCounts Sum(List<StateCounts> all) =>
        new()
        {
            Critical = all.Sum(static it => it.Critical),
            Warning = all.Sum(static it => it.Warning),
            Maintenance = all.Sum(static it => it.Maintenance),
            Passing = all.Sum(static it => it.Passing),
        };

    private static ServiceRow BuildRow(IReadOnlyList<CheckServiceNode> instances)
    {
        var causes = instances.Select(static it => Damage.FindCause(it.Checks)).ToList();
        var all = instances.Select(static it => it.Service ?? NodeService.Empty).ToList();
        var common = all[0]
            .Meta?.Where(pair => all.TrueForAll(it => it.Meta?.GetValueOrDefault(pair.Key) == pair.Value));
        return new ServiceRow
        {
            Name = all[0].Service,
            SidecarOf = all.TrueForAll(static it => it.Kind == ServiceKinds.ConnectProxy)
                ? all[0].Proxy.DestinationServiceName
                : "",
            Instances = Damage.Count(causes.Select(Damage.GetSeverity)),
            Cause = Shortened(causes.MinBy(Damage.GetSeverity)),
            Tags = Some(all.SelectMany(static it => it.Tags ?? [])),
            Kinds = Some(all.Select(static it => it.Kind)),
            Sources = Some(all.Select(static it => it.Meta?.GetValueOrDefault("external-source") ?? "")),
            Meta = Some(CatalogSearch.FormatPairs(common)),
        };

        static List<string> Some(IEnumerable<string> values) =>
            [
                .. values
                    .Where(static it => it.Length is > 0 and <= OutputLengthMax)
                    .Distinct(StringComparer.Ordinal)
                    .Take(ValuesMax),
            ];
    }

    private static NodeRow BuildRow(NodeDump node) =>
        new()
        {
            Name = node.Node,
            Address = node.Address,
            Meta = node.Meta,
            HasAgent = (node.Checks ?? []).Any(static check => check.CheckID == Damage.SerfHealth),
            ServerPort = node.Services?.FirstOrDefault(static service => service.ID == "consul")?.Port ?? 0,
            Instances = Damage.Count(
                ListInstances(node).Select(static it => Damage.GetSeverity(Damage.FindCause(it.Checks)))
            ),
            Cause = Shortened(FindOwnCause(node.Checks)),
        };

    /// <summary>Returns a node's instances, each with only the checks that determine its state.</summary>
    private static IEnumerable<CheckServiceNode> ListInstances(NodeDump dump)
    {
        var node = ToNode(dump);
        HealthCheck[] ofNode = FindOwnCause(dump.Checks) is { } cause ? [cause] : [];
        var own = (dump.Checks ?? [])
            .Where(static check => check.Status != HealthStatus.Passing)
            .ToLookup(static check => NameCase.Lower(check.ServiceID), StringComparer.Ordinal);
        return (dump.Services ?? []).Select(service => new CheckServiceNode
        {
            Node = node,
            Service = service,
            Checks = own.Count == 0 ? null : [.. ofNode, .. own[NameCase.Lower(service.ID)]],
        });
    }

    private static Node ToNode(NodeDump dump) =>
        new()
        {
            Name = dump.Node,
            Address = dump.Address,
            Meta = dump.Meta,
        };

    private static HealthCheck? Shortened(HealthCheck? check) =>
        check is null
            ? null
            : check with
            {
                Output = Shortened(check.Output),
                Notes = Shortened(check.Notes),
                ServiceTags = null,
                Definition = HealthCheckDefinition.Empty,
            };

    private static string Shortened(string text) =>
        text.Length <= OutputLengthMax ? text : string.Concat(text.EnumerateRunes().Take(OutputLengthMax)) + "…";
}
