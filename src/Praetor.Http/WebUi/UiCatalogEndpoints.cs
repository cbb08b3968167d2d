using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.WebUi;

/// <summary>Serves the web UI's views of the catalog under <c>/v1/internal/ui/</c>.</summary>
internal sealed class UiCatalogEndpoints(ApiAgent agent)
{
    private const string VersionKey = "consul-version";

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/internal/ui/nodes", Scope.Namespace, $"{Common.Blocking} filter peer", NodesAsync),
            new("GET /v1/internal/ui/node/", Scope.Namespace, $"{Common.Blocking} peer", NodeAsync),
            new("GET /v1/internal/ui/services", Scope.Namespace, $"{Common.Blocking} filter peer", ServicesAsync),
            new(
                "GET /v1/internal/ui/exported-services",
                Scope.Namespace,
                $"{Common.Blocking} peer",
                ExportedServicesAsync
            ),
            new("GET /v1/internal/ui/gateway-services-nodes/", Scope.Namespace, Common.Blocking, GatewayServicesAsync),
            new("GET /v1/internal/ui/catalog-overview", Scope.Global, Common.Read, OverviewAsync),
        ];

    private ValueTask NodesAsync(ApiExchange exchange) =>
        ReadAsync(
            exchange,
            CatalogMethods.NodeDump,
            datacenter => new DCSpecificRequest { Datacenter = datacenter, PeerName = exchange.Query.Get("peer") },
            async (it, reply) =>
                await it.RespondWithJsonListAsync<NodeDump>(
                    [.. await WithVersionsAsync(it, reply.Dump ?? []), .. reply.ImportedDump ?? []],
                    static (json, node) => WithLists(node).WriteJson(json)
                )
        );

    private ValueTask NodeAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing node name")
            : Reads.ReadAsync(
                exchange,
                agent,
                CatalogMethods.NodeInfo,
                datacenter => new NodeSpecificRequest
                {
                    Datacenter = datacenter,
                    Node = exchange.PathRestText(),
                    PeerName = exchange.Query.Get("peer"),
                },
                headers: static (_, _) => { },
                RespondWithNodeAsync,
                fallsBackToStale: true
            );

    private async ValueTask RespondWithNodeAsync(ApiExchange exchange, IndexedNodeDump reply)
    {
        if (await WithVersionsAsync(exchange, reply.Dump ?? []) is not [var node, ..])
        {
            MetaHeaders.SetAfterStatus(exchange, reply);
            await exchange.RespondAsync(StatusCodes.Status404NotFound);
            return;
        }

        MetaHeaders.Set(exchange.Headers, reply);
        await exchange.RespondWithJsonAsync(WithLists(node));
    }

    /// <summary>
    /// Agents before Consul 1.16 do not register their version: a node gets that of the member at its address, if the
    /// client may read that member.
    /// </summary>
    private async ValueTask<IReadOnlyList<NodeDump>> WithVersionsAsync(
        ApiExchange exchange,
        IReadOnlyList<NodeDump> nodes
    )
    {
        if (
            !nodes.Any(LacksVersion)
            || !(await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted)).TryGet(out var permissions, out _)
        )
        {
            return nodes;
        }

        var members = agent
            .Agent.Members.Where(it => permissions.CanReadNode(it.Name))
            .ToLookup(static it => it.Address);
        return
        [
            .. nodes.Select(node =>
                LacksVersion(node)
                && members[node.Address].Select(static it => MemberVersion.Parse(it.Tags)).LastOrDefault()
                    is { } version
                    ? node with
                    {
                        Meta = WireMap.From(
                            (node.Meta ?? WireMap<string>.Empty).Append(new(VersionKey, version.ToString()))
                        ),
                    }
                    : node
            ),
        ];

        static bool LacksVersion(NodeDump node) =>
            node.PeerName.Length == 0 && node.Meta?.ContainsKey(VersionKey) != true;
    }

    private static NodeDump WithLists(NodeDump node) =>
        node with
        {
            Services = [.. (node.Services ?? []).Select(NamedPorts.ShowDefault)],
            Checks = node.Checks ?? [],
        };

    private ValueTask ServicesAsync(ApiExchange exchange) =>
        ReadAsync(
            exchange,
            CatalogMethods.ServiceDump,
            datacenter => new ServiceDumpRequest { Datacenter = datacenter, PeerName = exchange.Query.Get("peer") },
            static (it, reply) =>
                it.RespondWithJsonListAsync(
                    ServiceSummaries.Build(reply),
                    static (json, service) => service.Write(json, withConnections: true)
                )
        );

    private ValueTask ExportedServicesAsync(ApiExchange exchange) =>
        ReadAsync(
            exchange,
            TopologyMethods.ExportedServicesForPeer,
            datacenter => new ServiceDumpRequest { Datacenter = datacenter, PeerName = exchange.Query.Get("peer") },
            (it, reply) =>
                it.RespondWithJsonListAsync(
                    reply.Services ?? [],
                    (json, service) =>
                        new ServiceSummary
                        {
                            Name = service.Name,
                            Peer = "",
                            Datacenter = ReadOptions.GetDatacenter(it.Query, agent.Datacenter),
                        }.Write(json, withConnections: true)
                )
        );

    private ValueTask GatewayServicesAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing gateway name")
            : ReadAsync(
                exchange,
                CatalogMethods.GatewayServiceDump,
                datacenter => new ServiceSpecificRequest
                {
                    Datacenter = datacenter,
                    ServiceName = exchange.PathRestText(),
                },
                (it, reply) =>
                    it.RespondWithJsonListAsync(
                        ServiceSummaries.Build(reply, IngressZones(it)),
                        static (json, service) => service.Write(json, withConnections: false)
                    )
            );

    private string[] IngressZones(ApiExchange exchange)
    {
        var datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
        string[] domains = [agent.Agent.Config.Node.Domain, agent.Agent.Config.Node.AltDomain];
        return
        [
            .. domains
                .Where(static domain => domain.Length > 0)
                .Select(domain => $"ingress.{datacenter}.{domain.Trim('.')}"),
        ];
    }

    private ValueTask OverviewAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            CatalogMethods.Overview,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );

    /// <summary>Falls back to a stale read, so that the web UI also works without a leader.</summary>
    private ValueTask ReadAsync<TRequest, TReply>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        Func<string, TRequest> request,
        Func<ApiExchange, TReply, ValueTask> response
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta =>
        Reads.ReadAsync(exchange, agent, method, request, MetaHeaders.Set, response, fallsBackToStale: true);
}
