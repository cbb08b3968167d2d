using Praetor.Acl.Authorizer;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Gateways;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Mesh;

/// <summary>
/// Handles the topology and virtual IP methods of <see cref="TopologyMethods"/>. <c>IntentionReadHandlers</c> handles
/// the intentions of gateways.
/// </summary>
internal sealed class TopologyHandlers(BlockingQuery queries, Proposals proposals, ServerSettings settings)
{
    // As in Consul.
    private const int ManualAddressesMax = 8;

    public void AddTo(MethodTable table)
    {
        table.Add(
            TopologyMethods.IntentionUpstreams,
            ServedBy.UpToDateServer,
            (request, caller, ended) => UpstreamsAsync(request, caller, areDestinations: false, ended)
        );
        table.Add(
            TopologyMethods.IntentionDestinations,
            ServedBy.UpToDateServer,
            (request, caller, ended) => UpstreamsAsync(request, caller, areDestinations: true, ended)
        );
        table.Add(TopologyMethods.ServiceGateways, ServedBy.UpToDateServer, GatewaysAsync);
        table.Add(TopologyMethods.ServiceTopology, ServedBy.UpToDateServer, TopologyAsync);
        table.Add(TopologyMethods.AssignManualVirtualIPs, ServedBy.Leader, AssignAsync);
        table.Add(TopologyMethods.PeeredUpstreams, ServedBy.UpToDateServer, ImportsAsync);
    }

    private ValueTask<RpcResult<IndexedServiceList>> UpstreamsAsync(
        ServiceSpecificRequest request,
        Caller caller,
        bool areDestinations,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedServiceList>(
            request,
            caller,
            _ => ValidateName(request),
            UnchangedReplies.Skip<IndexedServiceList>(
                request,
                (view, watch, permissions) =>
                {
                    var (index, names) = new Topology(
                        view,
                        watch,
                        request.ServiceName,
                        settings.Acl.AllowsWithoutIntention
                    ).AllowedUpstreams(areDestinations);
                    var readable = permissions.Readable(names, static (it, name) => it.CanReadService(name));
                    return new IndexedServiceList
                    {
                        Index = index,
                        Services = [.. readable.Select(static name => new ServiceName { Name = name })],
                        ResultsFilteredByAcls = readable.Count < names.Count,
                    };
                }
            ),
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedCheckServiceNodes>> GatewaysAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedCheckServiceNodes>(
            request,
            caller,
            view => ValidateName(request) ?? caller.Permissions.RequireDefaultsRead(view, request.ServiceName),
            (view, watch, permissions) =>
            {
                var (index, instances) = request.ServiceKind switch
                {
                    ServiceKinds.TerminatingGateway => view.TerminatingInstances(watch, request.ServiceName),
                    ServiceKinds.IngressGateway => new GatewayLinks(view, watch).IngressInstances(request.ServiceName),
                    _ => new(0, []),
                };
                var readable = permissions.Readable(instances, CatalogPermissions.CanRead);
                return new IndexedCheckServiceNodes
                {
                    Index = index,
                    Nodes = readable,
                    ResultsFilteredByAcls = readable.Count < instances.Count,
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedServiceTopology>> TopologyAsync(
        ServiceSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedServiceTopology>(
            request,
            caller,
            view => AuthorizeTopology(request, caller.Permissions, view),
            (view, watch, permissions) =>
                new Topology(view, watch, request.ServiceName, settings.Acl.AllowsWithoutIntention)
                {
                    Datacenter = settings.Datacenter,
                }.Neighbours(request.ServiceKind, permissions),
            cancellationToken
        );

    private static RpcError? AuthorizeTopology(ServiceSpecificRequest request, Authorizer permissions, StateView view)
    {
        if (ValidateName(request) is { } fault)
        {
            return fault;
        }

        if (request.ServiceKind is not (ServiceKinds.Typical or ServiceKinds.IngressGateway or ServiceKinds.ApiGateway))
        {
            return RpcError.Invalid($"unsupported kind {GoQuote.Quote(request.ServiceKind)}");
        }

        if (permissions.RequireDefaultsRead(view, request.ServiceName) is { } denial)
        {
            return denial;
        }

        return permissions.RequireGatewayRead(view, request.ServiceName);
    }

    /// <summary>Any proxy may list all imported services, because it may read all imported instances.</summary>
    private ValueTask<RpcResult<IndexedPeeredServices>> ImportsAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedPeeredServices>(
            request,
            caller,
            _ => caller.Permissions.AllowsAny(AclResource.Service, AclAccess.Write) ? null : RpcError.PermissionDenied,
            static (view, watch, _) =>
            {
                var (index, names) = view.ImportedMeshNames(watch);
                return new IndexedPeeredServices { Index = index, Services = names.Count > 0 ? names : null };
            },
            cancellationToken
        );

    private static RpcError? ValidateName(ServiceSpecificRequest request) =>
        request.ServiceName.Length == 0 ? RpcError.Invalid("Must provide a service name") : null;

    private async ValueTask<RpcResult<ManualVirtualIPsReply>> AssignAsync(
        ManualVirtualIPsRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Mesh, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        var addresses = request.ManualVIPs ?? [];
        if (addresses.Count > ManualAddressesMax)
        {
            return RpcError.Invalid(
                $"cannot associate more than {ManualAddressesMax} manual virtual IPs with the same service"
            );
        }

        if (!addresses.All(static it => IPText.TryParse(it, out _)))
        {
            // This is the text of Consul 1.16, which shows <nil> for an unparsable address.
            return RpcError.Invalid("\"<nil>\" is not a valid IPv4 address");
        }

        // The state store compares the texts, so two spellings of one address could belong to two services.
        var canonical = addresses.Select(static it => IPText.ParseHost(it).Unmap().ToString());
        var command = new ServiceVirtualIP
        {
            Service = new() { ServiceName = new() { Name = request.Service } },
            ManualIPs = [.. canonical.Distinct(StringComparer.Ordinal)],
        };
        return await proposals.ProposeAddressesAsync(command, cancellationToken);
    }
}
