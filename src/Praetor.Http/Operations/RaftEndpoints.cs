using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;

namespace Praetor.Http.Operations;

/// <summary>Manages the Raft peers at <c>/v1/operator/raft/</c>.</summary>
internal sealed class RaftEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/operator/raft/configuration", Scope.Global, Common.Read, ConfigurationAsync),
            new("POST /v1/operator/raft/transfer-leader", Scope.Global, "dc id", TransferLeaderAsync),
            new("DELETE /v1/operator/raft/peer", Scope.Global, "dc id address", RemovePeerAsync),
        ];

    private ValueTask ConfigurationAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            OperatorMethods.RaftGetConfiguration,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );

    private async ValueTask TransferLeaderAsync(ApiExchange exchange)
    {
        var request = BuildRequest(exchange) with { ID = exchange.Query.Get("id") };
        var result = await agent.Server.CallAsync(OperatorMethods.TransferLeader, request, exchange.Aborted);
        await (
            result.Error is { } error
                // Consul uses gRPC for this call, so forwarded errors have no prefix.
                ? exchange.RespondWithErrorAsync(error with { Text = error.OriginalText })
                : exchange.RespondWithJsonAsync(
                    true,
                    static (json, isDone) =>
                    {
                        json.WriteStartObject();
                        json.WriteBoolean("Success", isDone);
                        json.WriteEndObject();
                    }
                )
        );
    }

    private async ValueTask RemovePeerAsync(ApiExchange exchange)
    {
        var (hasId, hasAddress) = (exchange.Query.Has("id"), exchange.Query.Has("address"));
        if (hasId == hasAddress)
        {
            await exchange.RespondBadRequestAsync(
                hasId
                    ? "Must specify only one of ?id or ?address"
                    : "Must specify either ?id with the server's ID or ?address with IP:port of peer to remove"
            );
            return;
        }

        var request = BuildRequest(exchange) with
        {
            ID = exchange.Query.Get("id"),
            Address = exchange.Query.Get("address"),
        };
        var method = hasId ? OperatorMethods.RaftRemovePeerByID : OperatorMethods.RaftRemovePeerByAddress;
        var result = await agent.Server.CallAsync(method, request, exchange.Aborted);
        await (
            result.Error is { } error
                ? exchange.RespondWithErrorAsync(error)
                : exchange.RespondAsync(StatusCodes.Status200OK)
        );
    }

    private RaftPeerRequest BuildRequest(ApiExchange exchange) =>
        new() { Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter), Token = exchange.Token };
}
