using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Json;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;

namespace Praetor.Http.Peerings;

/// <summary>Peerings: <c>/v1/peering/</c> and <c>/v1/peerings</c>.</summary>
internal sealed class PeeringEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("POST /v1/peering/token", Scope.Partition, "", OnlyLocal(WithBody(GenerateTokenAsync))),
            new("POST /v1/peering/establish", Scope.Global, "", OnlyLocal(WithBody(EstablishAsync))),
            new(
                "GET DELETE /v1/peering/",
                Scope.Partition,
                "stale consistent max_stale index wait",
                OnlyLocal(OneAsync)
            ),
            new("GET /v1/peerings", Scope.Partition, "stale consistent max_stale index wait", OnlyLocal(ListAsync)),
        ];

    /// <summary>The calls for peerings have no datacenter, so the servers cannot forward them.</summary>
    private ApiHandler OnlyLocal(ApiHandler handler) =>
        exchange =>
            ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter) is var named
            && NameCase.Same(named, agent.Datacenter)
                ? handler(exchange)
                : exchange.RespondBadRequestAsync(
                    $"This agent manages only the peerings of the datacenter {GoQuote.Quote(agent.Datacenter)}. "
                        + $"Send the request to an agent in {GoQuote.Quote(named)}, or omit ?dc"
                );

    private async ValueTask GenerateTokenAsync(ApiExchange exchange, PeeringParameters body)
    {
        if (body.PeerName.Length == 0)
        {
            await exchange.RespondBadRequestAsync(
                "PeerName is required in the payload when generating a new peering token."
            );
            return;
        }

        var request = new PeeringTokenRequest
        {
            Token = exchange.Token,
            PeerName = body.PeerName,
            Meta = body.Meta,
            ServerExternalAddresses = body.ServerExternalAddresses,
        };
        var result = await agent.Server.CallAsync(PeeringMethods.GenerateToken, request, exchange.Aborted);
        await result.Match(reply => exchange.RespondWithJsonAsync(reply), exchange.RespondWithErrorAsync);
    }

    private async ValueTask EstablishAsync(ApiExchange exchange, PeeringParameters body)
    {
        if (body.PeerName.Length == 0 || body.PeeringToken.Length == 0)
        {
            var missing = body.PeerName.Length == 0 ? "PeerName" : "PeeringToken";
            await exchange.RespondBadRequestAsync($"{missing} is required in the payload when establishing a peering.");
            return;
        }

        var request = new EstablishPeeringRequest
        {
            Token = exchange.Token,
            PeerName = body.PeerName,
            PeeringToken = body.PeeringToken,
            Meta = body.Meta,
        };
        var result = await agent.Server.CallAsync(PeeringMethods.Establish, request, exchange.Aborted);

        // An object without members.
        await result.Match(_ => exchange.RespondWithJsonAsync(PeeringParameters.Empty), exchange.RespondWithErrorAsync);
    }

    private ValueTask OneAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty ? exchange.RespondBadRequestAsync("Must specify a name to fetch.")
        : exchange.Method == "GET" ? ReadAsync(exchange, exchange.PathRestText())
        : DeleteAsync(exchange, exchange.PathRestText());

    private ValueTask ReadAsync(ApiExchange exchange, string name) =>
        Reads.ReadAsync(
            exchange,
            agent,
            PeeringMethods.Read,
            _ => new PeeringQuery { Name = name },
            static (headers, reply) =>
            {
                if (reply is IndexedPeering { Peering: not null })
                {
                    MetaHeaders.Set(headers, reply);
                }
            },
            (it, reply) =>
                reply.Peering is { } peering
                    ? it.RespondWithJsonAsync(peering)
                    : it.RespondWithTextAsync(
                        StatusCodes.Status404NotFound,
                        $"Peering not found for {GoQuote.Quote(name)}"
                    ),
            marksErrors: false
        );

    private async ValueTask DeleteAsync(ApiExchange exchange, string name)
    {
        var request = new PeeringChange
        {
            Token = exchange.Token,
            Peering = new() { Name = name },
        };
        var result = await agent.Server.CallAsync(PeeringMethods.Delete, request, exchange.Aborted);
        await result.Match(_ => exchange.RespondAsync(StatusCodes.Status200OK), exchange.RespondWithErrorAsync);
    }

    private ValueTask ListAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            PeeringMethods.List,
            static _ => PeeringQuery.Empty,
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Peerings ?? []),
            marksErrors: false
        );

    private ApiHandler WithBody(Func<ApiExchange, PeeringParameters, ValueTask> response) =>
        LargeBodies.Guard(agent, exchange => DecodeAsync(exchange, response), AclAccess.Write, AclResource.Peering);

    private static async ValueTask DecodeAsync(
        ApiExchange exchange,
        Func<ApiExchange, PeeringParameters, ValueTask> response
    )
    {
        var body = await exchange.ReadBodyAsync(PeeringMethods.RequestLengthMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, PeeringMethods.RequestLengthMax);
            return;
        }

        PeeringParameters parameters;
        try
        {
            parameters = GoJson.Decode<PeeringParameters>(body.Bytes);
        }
        catch (JsonFormatException malformed)
        {
            await exchange.RespondBadRequestAsync($"Body decoding failed: {malformed.Message}");
            return;
        }

        await (
            parameters.Partition is "" or "default"
                ? response(exchange, parameters)
                : exchange.RespondWithErrorAsync(RpcError.Invalid(WellKnownErrors.PartitionsNotSupported))
        );
    }
}
