using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Mesh;

/// <summary>Reads and changes the configuration of the mesh's CA, and rotates its root certificate.</summary>
internal sealed class CAConfigurationEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "GET PUT /v1/connect/ca/configuration",
                Scope.Global,
                Common.Read,
                LargeBodies.Guard(agent, RespondAsync, AclAccess.Write, AclResource.Operator)
            ),
            new("PUT /v1/praetor/ca/rotate", Scope.Namespace, "dc root", RotateAsync)
            {
                ConsulPaths = static _ => ["/v1/connect/ca/configuration"],
            },
        ];

    private ValueTask RespondAsync(ApiExchange exchange) =>
        HttpMethods.IsPut(exchange.Method) ? SetAsync(exchange) : GetAsync(exchange);

    private ValueTask GetAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            CAMethods.ConfigurationGet,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );

    private async ValueTask SetAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<CAConfiguration>(exchange, settings) is not { } configuration)
        {
            return;
        }

        var request = new CARequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Config = new(configuration),
        };
        var error = (await agent.Server.CallAsync(CAMethods.ConfigurationSet, request, exchange.Aborted)).Error;
        if (error is null)
        {
            await exchange.RespondAsync(StatusCodes.Status200OK);
        }
        else if (error.Code == RpcErrorCode.ReadOnlyField)
        {
            await exchange.RespondWithErrorAsync(
                StatusCodes.Status400BadRequest,
                error with
                {
                    Text = WellKnownErrors.CAStateReadOnly,
                }
            );
        }
        else
        {
            await exchange.RespondWithErrorAsync(error);
        }
    }

    private async ValueTask RotateAsync(ApiExchange exchange)
    {
        var request = new CARotationRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            RootID = exchange.Query.Get("root"),
        };
        if (request.RootID.Length == 0)
        {
            await exchange.RespondBadRequestAsync("Missing root: pass the ActiveRootID from /v1/connect/ca/roots");
            return;
        }

        var error = (await agent.Server.CallAsync(CAMethods.Rotate, request, exchange.Aborted)).Error;
        if (error is { IsUnknownMethod: true })
        {
            error = new RpcError(
                RpcErrorCode.UnknownMethod,
                "the leader runs Consul, and cannot generate a root key on request. "
                    + "Set a new PrivateKey with `praetor connect ca set-config`"
            );
        }

        await (error is null ? exchange.RespondAsync(StatusCodes.Status200OK) : exchange.RespondWithErrorAsync(error));
    }
}
