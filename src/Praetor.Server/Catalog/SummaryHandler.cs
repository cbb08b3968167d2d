using Praetor.Acl.Authorizer;
using Praetor.Gossip.Pool;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Summaries;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>
/// Handles <c>Praetor.CatalogSummary</c>. The ACL filter runs before records are counted or searched.
/// </summary>
internal sealed class SummaryHandler(BlockingQuery queries, GossipPool lan)
{
    public void AddTo(MethodTable table) => table.Add(CatalogMethods.Summary, ServedBy.UpToDateServer, SummarizeAsync);

    private ValueTask<RpcResult<IndexedCatalogSummary>> SummarizeAsync(
        CatalogSummaryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadableCatalog.Validate(request) is { } fault
            ? ValueTask.FromResult<RpcResult<IndexedCatalogSummary>>(RpcError.Invalid(fault))
            : queries.RunAsync<IndexedCatalogSummary>(
                request,
                caller,
                (view, watch, permissions) => Summarize(request, view, watch, permissions),
                cancellationToken
            );

    private IndexedCatalogSummary Summarize(
        CatalogSummaryRequest request,
        StateView view,
        WatchSet? watch,
        Authorizer permissions
    )
    {
        var (catalog, index, isFiltered) = Read(view, watch, permissions);
        var summary = catalog.Summarize(request);
        return new IndexedCatalogSummary
        {
            Index = index,
            Summary = summary with { Nodes = summary.Nodes?.Select(AddVersion).ToList() },
            ResultsFilteredByAcls = isFiltered,
        };
    }

    /// <summary>The node metadata has only the version of Consul that an agent is compatible with.</summary>
    private NodeRow AddVersion(NodeRow row) =>
        lan.View.Find(row.Name) is { } member ? row with { Version = MemberVersion.Describe(member.Tags) } : row;

    public static (ReadableCatalog Catalog, ulong Index, bool IsFiltered) Read(
        StateView view,
        WatchSet? watch,
        Authorizer permissions
    )
    {
        var (index, services) = view.InstancesByService(watch);
        var readable = services.Select(it => permissions.Readable(it, CanRead)).ToList();
        var nodes = view.Nodes(null, peer: "").Value;
        var readableNodes = permissions.Readable(nodes, CatalogPermissions.CanRead);
        var catalog = new ReadableCatalog(
            readable.Where(static it => it.Count > 0),
            readableNodes,
            permissions.Readable(view.FailingChecks(), CatalogPermissions.CanRead),
            node => DumpHandlers.Readable(view.NodeDump(null, node.Name, peer: "").Value[0], permissions)
        );
        var isFiltered =
            readableNodes.Count < nodes.Count
            || readable.Sum(static it => it.Count) < services.Sum(static it => it.Count);
        return (catalog, index, isFiltered);
    }

    /// <summary>
    /// The row of a sidecar names the service behind it, so the token must be able to read that service.
    /// </summary>
    private static bool CanRead(Authorizer permissions, CheckServiceNode instance) =>
        permissions.CanRead(instance)
        && (
            instance.Service is not { Kind: ServiceKinds.ConnectProxy } proxy
            || permissions.CanReadService(proxy.Proxy.DestinationServiceName)
        );
}
