using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Http.Catalog;

/// <summary>The catalog's nodes and services: the reads of <c>/v1/catalog/</c>.</summary>
internal sealed class CatalogReadEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/catalog/datacenters", Scope.Global, "cached", DatacentersAsync),
            new("GET /v1/catalog/nodes", Scope.Partition, $"{Common.Catalog} near node-meta", NodesAsync),
            new("GET /v1/catalog/services", Scope.Namespace, $"{Common.Catalog} cached node-meta", ServicesAsync),
            CreateInstanceRoute("GET /v1/catalog/service/", connect: false),
            CreateInstanceRoute("GET /v1/catalog/connect/", connect: true),
            new("GET /v1/catalog/node/", Scope.Namespace, Common.Catalog, NodeAsync),
            new(
                "GET /v1/catalog/node-services/",
                Scope.Namespace,
                $"{Common.Catalog} merge-central-config",
                NodeServiceListAsync
            ),
            new(
                "GET /v1/catalog/gateway-services/",
                Scope.Namespace,
                $"{Common.Blocking} leader peer",
                GatewayServicesAsync
            ),
        ];

    private Route CreateInstanceRoute(string call, bool connect) =>
        new(call, Scope.Namespace, Common.Instances, exchange => ServiceNodesAsync(exchange, connect));

    private async ValueTask DatacentersAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = options.With(agent.Agent.Config.Http, exchange).ApplyTo(new DatacentersRequest());
        RpcResult<IReadOnlyList<string>?> result;
        if (request.UseCache)
        {
            var cached = await agent.Agent.Cache.KeepAsync(CatalogMethods.ListDatacenters, request, exchange.Aborted);
            MetaHeaders.SetCache(exchange.Headers, cached);
            result = cached.Result;
        }
        else
        {
            result = await agent.Server.CallAsync(CatalogMethods.ListDatacenters, request, exchange.Aborted);
        }

        await (
            result.TryGet(out var names, out var error)
                ? exchange.RespondWithJsonListAsync(names, static (json, name) => json.WriteStringValue(name))
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private ValueTask NodesAsync(ApiExchange exchange) =>
        Reads.ReadCatalogAsync(
            exchange,
            agent,
            CatalogMethods.ListNodes,
            datacenter => new DCSpecificRequest
            {
                Datacenter = datacenter,
                PeerName = exchange.Query.Get("peer"),
                NodeMetaFilters = Reads.NodeMeta(exchange.Query),
                Source = Reads.Near(exchange.Query, agent),
            },
            (it, reply) => it.RespondWithJsonListAsync(agent.ChooseTranslation(it).Translate(reply.Nodes))
        );

    private ValueTask ServicesAsync(ApiExchange exchange) =>
        Reads.ReadCatalogAsync(
            exchange,
            agent,
            CatalogMethods.ListServices,
            datacenter => new DCSpecificRequest
            {
                Datacenter = datacenter,
                PeerName = exchange.Query.Get("peer"),
                NodeMetaFilters = Reads.NodeMeta(exchange.Query),
            },
            static (it, reply) => ServiceListJson.RespondAsync(it, reply.Services)
        );

    private ValueTask GatewayServicesAsync(ApiExchange exchange)
    {
        if (exchange.PathRest.IsEmpty)
        {
            return exchange.RespondBadRequestAsync("Missing gateway name");
        }

        if (exchange.Query.Get("peer").Length > 0)
        {
            return exchange.RespondBadRequestAsync(
                "A cluster peer does not export the services of its gateways. Omit ?peer to "
                    + "list those of a local gateway"
            );
        }

        return Reads.ReadCatalogAsync(
            exchange,
            agent,
            CatalogMethods.GatewayServices,
            datacenter => new ServiceSpecificRequest { Datacenter = datacenter, ServiceName = exchange.PathRestText() },
            static (it, reply) =>
                it.RespondWithJsonListAsync(
                    reply.Services ?? [],
                    static (json, link) => Normalized.Create(link).WriteJson(json)
                )
        );
    }

    private ValueTask ServiceNodesAsync(ApiExchange exchange, bool connect)
    {
        if (exchange.PathRest.IsEmpty)
        {
            return exchange.RespondBadRequestAsync("Missing service name");
        }

        var tags = exchange.Query.All("tag").ToArray();
        return Reads.ReadCatalogAsync(
            exchange,
            agent,
            CatalogMethods.ServiceNodes,
            datacenter => new ServiceSpecificRequest
            {
                Datacenter = datacenter,
                PeerName = exchange.Query.Get("peer"),
                ServiceName = exchange.PathRestText(),
                ServiceTags = tags,
                TagFilter = tags.Length > 0,
                NodeMetaFilters = Reads.NodeMeta(exchange.Query),
                Source = Reads.Near(exchange.Query, agent),
                Connect = connect,
                MergeCentralConfig = exchange.Query.Has("merge-central-config"),
            },
            (it, reply) =>
                it.RespondWithJsonListAsync(
                    agent.ChooseTranslation(it).Translate(reply.ServiceNodes),
                    static (json, instance) => Normalized.Create(instance).WriteJson(json)
                )
        );
    }

    private ValueTask NodeAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing node name")
            : Reads.ReadCatalogAsync(
                exchange,
                agent,
                CatalogMethods.NodeServices,
                datacenter => new NodeSpecificRequest
                {
                    Datacenter = datacenter,
                    PeerName = exchange.Query.Get("peer"),
                    Node = exchange.PathRestText(),
                },
                (it, reply) =>
                    it.RespondWithJsonAsync(
                        Normalized.Create(agent.ChooseTranslation(it).Translate(reply.NodeServices)),
                        Reads.WriteOrNull
                    )
            );

    private ValueTask NodeServiceListAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing node name")
            : Reads.ReadCatalogAsync(
                exchange,
                agent,
                CatalogMethods.NodeServiceList,
                datacenter => new NodeSpecificRequest
                {
                    Datacenter = datacenter,
                    PeerName = exchange.Query.Get("peer"),
                    Node = exchange.PathRestText(),
                    MergeCentralConfig = exchange.Query.Has("merge-central-config"),
                },
                (it, reply) =>
                    it.RespondWithJsonAsync(
                        Normalized.Create(agent.ChooseTranslation(it).Translate(reply.NodeServices))
                    )
            );
}
