using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Gateways;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Catalog;

/// <summary>Checks, and instances of services with their checks: <c>Health.*</c>.</summary>
internal sealed class HealthHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table)
    {
        table.Add(HealthMethods.NodeChecks, AnsweredBy.UpToDateServer, NodeChecksAsync);
        table.Add(HealthMethods.ServiceChecks, AnsweredBy.UpToDateServer, ServiceChecksAsync);
        table.Add(HealthMethods.ChecksInState, AnsweredBy.UpToDateServer, ChecksInStateAsync);
        table.Add(HealthMethods.ServiceNodes, AnsweredBy.UpToDateServer, ServiceNodesAsync);
        table.Add(HealthMethods.ServiceVersions, AnsweredBy.UpToDateServer, ServiceVersionsAsync);
    }

    private ValueTask<RpcResult<IndexedHealthChecks>> NodeChecksAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            QuerySource.Empty,
            nodeMeta: null,
            (view, watch, _) => view.NodeChecks(watch, request.Node, request.PeerName),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedHealthChecks>> ServiceChecksAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            request.Source,
            request.NodeMetaFilters,
            (view, watch, meta) => view.ServiceChecks(watch, request.ServiceName, meta, request.PeerName),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedHealthChecks>> ChecksInStateAsync(
        ChecksInStateRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadChecksAsync(
            request,
            caller,
            request.Source,
            request.NodeMetaFilters,
            (view, watch, meta) => view.ChecksInState(watch, request.State, meta, request.PeerName),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedCheckServiceNodes>> ServiceNodesAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.ServiceName.Length == 0)
        {
            return ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(
                RpcError.Invalid("Must provide service name")
            );
        }

        if (request.SamenessGroup.Length > 0)
        {
            return InGroupAsync(request, caller, cancellationToken);
        }

        if (!MayAsk(request, caller.Rights))
        {
            return ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(RpcError.PermissionDenied);
        }

        var central = request.MergeCentralConfig ? new CentralConfigQuery() : null;
        var answering = queries.RunFilteredAsync<CheckServiceNode, IndexedCheckServiceNodes>(
            request,
            caller,
            (view, watch, rights, filter) => ServiceNodes(request, central, view, watch, rights, filter),
            cancellationToken
        );
        return central is null ? answering : central.UnlessCutOffAsync(answering);
    }

    /// <summary>Proxies and gateways have other names than the service behind them, so filtering them does not protect that service.</summary>
    private static bool MayAsk(ServiceSpecificRequest request, Authorizer rights) =>
        !(request.Connect || request.Ingress)
        || rights.CanRead(AclResource.Service, request.ServiceName, request.PeerName);

    /// <summary>The answer of the first member of a sameness group that has an instance which is not critical, or else of its first member.</summary>
    private async ValueTask<RpcResult<IndexedCheckServiceNodes>> InGroupAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.PeerName.Length > 0 || request.MergeCentralConfig)
        {
            return RpcError.Invalid("A sameness group cannot be combined with a peer or with merge-central-config");
        }

        var result = await queries.RunFilteredAsync<CheckServiceNode, IndexedCheckServiceNodes>(
            request,
            caller,
            (view, watch, rights, filter) =>
            {
                var (index, group) = view.SamenessGroup(watch, request.SamenessGroup);
                IndexedCheckServiceNodes? chosen = null;
                var asked = (group?.Clusters() ?? [])
                    .Select(peer => request with { PeerName = peer })
                    .Where(it => MayAsk(it, rights));
                foreach (var found in asked.Select(it => ServiceNodes(it, central: null, view, watch, rights, filter)))
                {
                    // All members are read, so that the index does not fall when an earlier one recovers.
                    index = Math.Max(index, found.Index);
                    chosen = chosen is null || (!IsUp(chosen) && IsUp(found)) ? found : chosen;
                }

                // The largest index marks the error, which is not waited for.
                return (chosen ?? new() { Nodes = [] }) with
                {
                    Index = group is null ? ulong.MaxValue : index,
                };
            },
            cancellationToken
        );
        return result.TryGet(out var reply, out _) && reply.Index == ulong.MaxValue
            ? RpcError.Invalid(SamenessUses.MissingText(request.SamenessGroup))
            : result;

        static bool IsUp(IndexedCheckServiceNodes found) => found.Nodes?.Any(InstanceFilter.IsNotCritical) == true;
    }

    private IndexedCheckServiceNodes ServiceNodes(
        ServiceSpecificRequest request,
        CentralConfigQuery? central,
        StateView view,
        WatchSet? watch,
        Authorizer rights,
        RecordFilter<CheckServiceNode> filter
    )
    {
        // Ingress gateways offer no services of peers.
        var found =
            request.Ingress
                ? (
                    request.PeerName.Length == 0
                        ? new GatewayLinks(view, watch).IngressInstances(request.ServiceName)
                        : new(0, [])
                )
            : request.Connect ? view.CheckConnectServiceNodes(watch, request.ServiceName, request.PeerName)
            : view.CheckServiceNodes(watch, request.ServiceName, request.PeerName);
        var readable = found with { Value = rights.Readable(found.Value, CatalogRights.CanRead) };
        var (index, instances) = central?.Merge(readable, view, watch) ?? readable;
        var wanted = request.Select(filter.Apply(instances));
        return new IndexedCheckServiceNodes
        {
            Index = index,
            Nodes = wanted.NearestFirst(request.Source, settings, view, static instance => instance.Node?.Name ?? ""),
            ResultsFilteredByAcls = instances.Count < found.Value.Count,
        };
    }

    private ValueTask<RpcResult<ServiceVersions>> ServiceVersionsAsync(
        ServiceVersionsRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        request.Services?.Count > ServiceVersionsRequest.ServicesMax
            ? ValueTask.FromResult<RpcResult<ServiceVersions>>(RpcError.Invalid("Too many services"))
            : queries.RunAsync(
                request with
                {
                    MinQueryIndex = 0,
                },
                caller,
                (view, _, rights) => new ServiceVersions { Services = [.. VersionsOf(request, view, rights)] },
                cancellationToken
            );

    private static IEnumerable<ServiceVersion> VersionsOf(
        ServiceVersionsRequest request,
        StateView view,
        Authorizer rights
    ) =>
        from name in (request.Services ?? []).Distinct(NameCase.Comparer)
        where name.Length > 0 && rights.CanRead(AclResource.Service, name, "")
        let found = view.CheckServiceNodes(null, name)
        let readable = rights.Readable(found.Value, CatalogRights.CanRead).Count
        // An anonymous client is not told that there is more.
        where readable > 0 && (readable == found.Value.Count || rights.IsAnonymous)
        select new ServiceVersion
        {
            Name = name,
            Index = found.Index,
            Instances = readable,
        };

    private ValueTask<RpcResult<IndexedHealthChecks>> ReadChecksAsync(
        QueryOptions request,
        Caller caller,
        QuerySource source,
        IReadOnlyDictionary<string, string>? nodeMeta,
        Func<StateView, WatchSet?, IReadOnlyDictionary<string, string>?, Indexed<IReadOnlyList<HealthCheck>>> query,
        CancellationToken cancellationToken
    ) =>
        queries.RunFilteredAsync<HealthCheck, IndexedHealthChecks>(
            request,
            caller,
            (view, watch, rights, filter) =>
            {
                var (index, checks) = query(view, watch, nodeMeta);
                var readable = rights.Readable(checks, CatalogRights.CanRead);

                // Whether something is hidden must not depend on the metadata, or it would confirm a guess at that of a hidden node.
                var isFiltered =
                    nodeMeta is null || rights.AllowsEverything
                        ? readable.Count < checks.Count
                        : !query(view, null, null).Value.All(rights.CanRead);
                return new IndexedHealthChecks
                {
                    Index = index,
                    HealthChecks = filter
                        .Apply(readable)
                        .NearestFirst(source, settings, view, static check => check.Node),
                    ResultsFilteredByAcls = isFiltered,
                };
            },
            cancellationToken
        );
}
