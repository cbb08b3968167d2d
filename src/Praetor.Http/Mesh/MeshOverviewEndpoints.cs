using Praetor.Acl.Authorizer;
using Praetor.Agent.Calls;
using Praetor.Foundation.Loops;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Mesh;

/// <summary>The mesh of a datacenter as a whole: <c>/v1/praetor/mesh/</c>.</summary>
internal sealed class MeshOverviewEndpoints(ApiAgent agent)
{
    // A name is repeated in many queries and steps. Four times what DNS allows.
    private const int NameLengthMax = 1024;

    // Without a leader the call would wait for seven seconds.
    private static readonly TimeSpan TrafficWaitMax = TimeSpan.FromSeconds(2);

    private static readonly string[] GatewayKinds =
    [
        ServiceKinds.ApiGateway,
        ServiceKinds.IngressGateway,
        ServiceKinds.MeshGateway,
        ServiceKinds.TerminatingGateway,
    ];

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/mesh/explain", Scope.Namespace, "dc source destination", ExplainAsync)
            {
                ConsulPaths = static _ => ["/v1/connect/intentions/", "/v1/discovery-chain/", "/v1/health/service/"],
            },
            new("GET /v1/praetor/mesh/proxies", Scope.Namespace, "dc", ProxiesAsync)
            {
                ConsulPaths = static _ => ["/v1/health/connect/"],
            },
            new("GET /v1/praetor/mesh/topology", Scope.Namespace, "dc", TopologyAsync)
            {
                ConsulPaths = static _ => ["/v1/connect/intentions/", "/v1/discovery-chain/", "/v1/health/service/"],
            },
            new("GET /v1/praetor/mesh/traffic", Scope.Namespace, "dc service source subset", ServiceTrafficAsync)
            {
                ConsulPaths = static _ => ["/v1/connect/intentions/", "/v1/discovery-chain/", "/v1/health/service/"],
            },
        ];

    private async ValueTask ExplainAsync(ApiExchange exchange)
    {
        var (source, destination) = (exchange.Query.Get("source"), exchange.Query.Get("destination"));
        if (source.Length is 0 or > NameLengthMax || destination.Length is 0 or > NameLengthMax)
        {
            await exchange.RespondBadRequestAsync("The parameters source and destination must each name a service");
        }
        else if (
            await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Read, source)
            && await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Read, destination)
            && await _permissions.ResolveAsync(exchange) is { } permissions
        )
        {
            var survey = new CallSurvey(agent.Agent, RequestFor(exchange, source), permissions, exchange.Aborted);
            var result = await survey.ExplainAsync(destination);
            await (
                result.TryGet(out var steps, out var error)
                    ? exchange.RespondWithJsonAsync(steps)
                    : exchange.RespondWithErrorAsync(error)
            );
        }
    }

    private ServiceSpecificRequest RequestFor(ApiExchange exchange, string service) =>
        new()
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            ServiceName = service,
        };

    private async ValueTask ProxiesAsync(ApiExchange exchange)
    {
        var result = await agent.Server.CallAsync(
            TopologyMethods.ListProxies,
            RequestFor(exchange, ""),
            exchange.Aborted
        );
        await (
            result.TryGet(out var reply, out var error)
                ? exchange.RespondWithJsonListAsync(reply.Proxies ?? [])
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask ServiceTrafficAsync(ApiExchange exchange)
    {
        var request = new ServiceTrafficRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Service = exchange.Query.Get("service"),
            Source = exchange.Query.Get("source"),
            Subset = exchange.Query.Get("subset"),
        };
        if (request.Service.Length is 0 or > NameLengthMax)
        {
            await exchange.RespondBadRequestAsync("The parameter service must name a service");
        }
        else if (request.Datacenter != agent.Datacenter || !agent.Agent.Pools.HasConsulServer)
        {
            var result = await agent.Server.CallAsync(TopologyMethods.ServiceTraffic, request, exchange.Aborted);
            await (
                result.TryGet(out var traffic, out var error)
                    ? exchange.RespondWithJsonAsync(traffic)
                    : exchange.RespondWithErrorAsync(error)
            );
        }
        else if (await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Read, request.Service))
        {
            await exchange.RespondWithJsonAsync(new ServiceTraffic { HasConsulServer = true });
        }
    }

    private async ValueTask TopologyAsync(ApiExchange exchange)
    {
        if (await _permissions.ResolveAsync(exchange) is { } permissions)
        {
            var result = await ReadTopologyAsync(exchange, permissions);
            await (
                result.TryGet(out var topology, out var error)
                    ? exchange.RespondWithJsonAsync(topology)
                    : exchange.RespondWithErrorAsync(error)
            );
        }
    }

    private async ValueTask<RpcResult<MeshTopology>> ReadTopologyAsync(ApiExchange exchange, Authorizer permissions)
    {
        var datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
        var list = new IntentionListRequest
        {
            Datacenter = datacenter,
            Token = exchange.Token,
            AllowStale = true,
        };
        var listed = await agent.Server.CallAsync(IntentionMethods.List, list, exchange.Aborted);
        if (!listed.TryGet(out var intentions, out var error))
        {
            return error;
        }

        var dumped = await ReadProxiesAsync(exchange, datacenter);
        if (!dumped.TryGet(out var proxies, out error))
        {
            return error;
        }

        var traffic =
            datacenter == agent.Datacenter && agent.Agent.Pools.HasConsulServer
                ? []
                : await ReadTrafficAsync(exchange, datacenter);
        return BuildGraph(intentions.Intentions ?? [], permissions).Build(proxies, datacenter, traffic);
    }

    /// <summary>Reads one kind at a time, because the rest of the catalog can be far larger than the mesh.</summary>
    private async ValueTask<RpcResult<ServiceDump>> ReadProxiesAsync(ApiExchange exchange, string datacenter)
    {
        var dump = new ServiceDumpRequest
        {
            Datacenter = datacenter,
            Token = exchange.Token,
            AllowStale = true,
            UseServiceKind = true,
            ServiceKind = ServiceKinds.ConnectProxy,
        };
        var dumped = await agent.Server.CallAsync(CatalogMethods.ServiceDump, dump, exchange.Aborted);
        if (!dumped.TryGet(out var sidecars, out var error))
        {
            return error;
        }

        List<CheckServiceNode> instances = [.. sidecars.Nodes ?? []];
        foreach (var kind in GatewayKinds)
        {
            var ofKind = dump with { ServiceKind = kind, NodesOnly = true };
            dumped = await agent.Server.CallAsync(CatalogMethods.ServiceDump, ofKind, exchange.Aborted);
            if (!dumped.TryGet(out var gateways, out error))
            {
                return error;
            }

            instances.AddRange(gateways.Nodes ?? []);
        }

        return sidecars with
        {
            Nodes = instances,
        };
    }

    private CallGraph BuildGraph(IReadOnlyList<Intention> intentions, Authorizer permissions) =>
        new(
            intentions,
            agent.Agent.Config.Acl.Settings.ProxiesAllowWithoutIntention,
            service => permissions.Allows(AclResource.Intention, AclAccess.Read, service)
        );

    /// <summary>
    /// Returns an empty list if there is no leader or the leader runs Consul, so that the rest of the topology is still
    /// served.
    /// </summary>
    private async ValueTask<IReadOnlyList<EdgeTraffic>> ReadTrafficAsync(ApiExchange exchange, string datacenter)
    {
        using var timeout = new ResettableTimeout(TrafficWaitMax, agent.Agent.Time, exchange.Aborted);
        try
        {
            var request = new DCSpecificRequest { Datacenter = datacenter, Token = exchange.Token };
            var result = await agent.Server.CallAsync(TopologyMethods.ListTraffic, request, timeout.Token);
            return result.TryGet(out var reply, out _) ? reply.Edges ?? [] : [];
        }
        catch (OperationCanceledException) when (timeout.IsOver)
        {
            return [];
        }
    }
}
