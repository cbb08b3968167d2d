using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Handles <c>Internal.CatalogOverview</c>. Counting reads the whole catalog, so the counts are refreshed at most once
/// per interval.
/// </summary>
internal sealed class OverviewHandlers(StateStore store, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    // Two requests may count at the same time; either result is recent enough.
    private volatile Counted? _last;

    public void AddTo(MethodTable table) => table.Add(CatalogMethods.Overview, ServedBy.Leader, OverviewAsync);

    private ValueTask<RpcResult<CatalogOverview>> OverviewAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<CatalogOverview>>(
            caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial ? denial : Recent()
        );

    private CatalogOverview Recent()
    {
        var last = _last;
        if (last is null || time.GetElapsedTime(last.At) >= Interval)
        {
            last = new Counted(Count(store.View()), time.GetTimestamp());
            _last = last;
        }

        return last.Overview;
    }

    /// <summary>The status of a node or an instance depends only on its own checks.</summary>
    private static CatalogOverview Count(StateView view)
    {
        var nodes = view.NodeDumps(null, peer: "").Value;
        return new CatalogOverview
        {
            Nodes = ByName(nodes.Select(static node => ("", Worst(node.Checks, serviceId: "")))),
            Services = ByName(
                view.AllInstances(null, peer: "")
                    .Value.Select(static it => (it.Service?.Service ?? "", Worst(it.Checks, it.Service?.ID)))
            ),
            Checks = ByName(
                nodes.SelectMany(static node => node.Checks ?? []).Select(static check => (check.Name, check.Status))
            ),
        };
    }

    private static string Worst(IReadOnlyList<HealthCheck>? checks, string? serviceId)
    {
        return Has(HealthStatus.Critical) ? HealthStatus.Critical
            : Has(HealthStatus.Warning) ? HealthStatus.Warning
            : HealthStatus.Passing;

        bool Has(string status) =>
            JoinedChecks.Decisive(checks).Any(check => check.ServiceID == serviceId && check.Status == status);
    }

    private static List<HealthCounts> ByName(IEnumerable<(string Name, string Status)> items) =>
        [
            .. items
                .GroupBy(static item => item.Name, static item => item.Status)
                .OrderBy(static group => group.Key, StringComparer.Ordinal)
                .Select(static group => new HealthCounts
                {
                    Name = group.Key,
                    Total = group.Count(),
                    Passing = group.Count(static status => status == HealthStatus.Passing),
                    Warning = group.Count(static status => status == HealthStatus.Warning),
                    Critical = group.Count(static status => status == HealthStatus.Critical),
                }),
        ];

    private sealed record Counted(CatalogOverview Overview, long At);
}
