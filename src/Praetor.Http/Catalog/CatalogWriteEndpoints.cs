using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Catalog;

/// <summary>
/// Changes of the catalog: <c>/v1/catalog/register</c> and <c>/v1/catalog/deregister</c>, and the virtual addresses
/// that operators give to services.
/// </summary>
internal sealed class CatalogWriteEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "PUT /v1/catalog/register",
                Scope.Namespace,
                "",
                LargeBodies.Guard(agent, RegisterAsync, AclAccess.Write, AclResource.Node, AclResource.Service)
            ),
            new(
                "PUT /v1/catalog/deregister",
                Scope.Namespace,
                "",
                LargeBodies.Guard(agent, DeregisterAsync, AclAccess.Write, AclResource.Node, AclResource.Service)
            ),
            new(
                "PUT /v1/internal/service-virtual-ip",
                Scope.Namespace,
                "",
                LargeBodies.Guard(agent, AssignAddressesAsync, AclAccess.Write, AclResource.Mesh)
            ),
        ];

    private ValueTask RegisterAsync(ApiExchange exchange) =>
        WriteAsync(
            exchange,
            CatalogMethods.Register,
            (request, datacenter) =>
                request with
                {
                    // A client that writes back what it has read sends Port and Ports, which a Consul leader rejects.
                    Service = request.Service is { } service ? NamedPorts.Normalize(service) : null,
                    Datacenter = request.Datacenter.Length > 0 ? request.Datacenter : datacenter,
                    Token = exchange.TokenOr(request.Token),
                }
        );

    private ValueTask DeregisterAsync(ApiExchange exchange) =>
        WriteAsync(
            exchange,
            CatalogMethods.Deregister,
            (request, datacenter) =>
                request with
                {
                    Datacenter = request.Datacenter.Length > 0 ? request.Datacenter : datacenter,
                    Token = exchange.TokenOr(request.Token),
                }
        );

    private ValueTask AssignAddressesAsync(ApiExchange exchange) =>
        WriteAsync(
            exchange,
            TopologyMethods.AssignManualVirtualIPs,
            (request, datacenter) => request with { Datacenter = datacenter, Token = exchange.Token },
            reply => exchange.RespondWithJsonAsync(reply)
        );

    /// <summary>Decodes the body and calls the method. By default, the response is <c>true</c>.</summary>
    private async ValueTask WriteAsync<TRequest, TReply>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        Func<TRequest, string, TRequest> complete,
        Func<TReply, ValueTask>? response = null
    )
        where TRequest : class, IJsonRecord<TRequest>
    {
        if (await AgentRequests.DecodeBodyAsync<TRequest>(exchange, settings) is not { } body)
        {
            return;
        }

        // Consul takes the datacenter from the body alone; a parameter does not count here.
        var request = complete(body, agent.Datacenter);
        var result = await agent.Server.CallAsync(method, request, exchange.Aborted);
        await (
            result.TryGet(out var reply, out var error)
                ? response?.Invoke(reply) ?? exchange.RespondWithJsonAsync(true)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
