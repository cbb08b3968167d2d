using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Rotation;

namespace Praetor.Http.Rotation;

/// <summary>Drops the old root certificates of the mesh, and revokes old ACL tokens.</summary>
internal sealed class RotationEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("PUT /v1/praetor/ca/drop-old-roots", Scope.Namespace, "dc force", DropRootsAsync)
            {
                ConsulPaths = static _ => ["/v1/connect/ca/configuration"],
            },
            new("PUT /v1/praetor/acl/revoke-older", Scope.Namespace, "dc before apply force", RevokeOlderAsync)
            {
                ConsulPaths = static _ => ["/v1/acl/token/", "/v1/acl/tokens"],
            },
        ];

    private async ValueTask DropRootsAsync(ApiExchange exchange)
    {
        var request = new DropRootsRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Force = exchange.Query.Get("force") == "true",
        };
        var result = await agent.Server.CallAsync(RotationMethods.DropOldRoots, request, exchange.Aborted);
        await (
            result.TryGet(out var dropped, out var error)
                ? exchange.RespondWithJsonAsync(dropped)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask RevokeOlderAsync(ApiExchange exchange)
    {
        if (!GoTime.TryParse(exchange.Query.Get("before"), out var before))
        {
            await exchange.RespondBadRequestAsync("The parameter before must be a time such as 2027-01-31T09:00:00Z");
            return;
        }

        var request = new RevokeOlderRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Before = before,
            Apply = exchange.Query.Get("apply") == "true",
            Force = exchange.Query.Get("force") == "true",
        };
        var result = await agent.Server.CallAsync(RotationMethods.RevokeOlderTokens, request, exchange.Aborted);
        await (
            result.TryGet(out var older, out var error)
                ? exchange.RespondWithJsonAsync(older)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
