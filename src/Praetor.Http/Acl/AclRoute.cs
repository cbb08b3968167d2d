using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>
/// Makes a route respond with 401 if ACLs are disabled. Clients use that status to detect whether ACLs are enabled.
/// </summary>
internal static class AclRoute
{
    public static Route RequireAcls(ApiAgent agent, Route route) =>
        route with
        {
            Handler = exchange =>
                agent.Tokens.IsEnabled
                    ? route.Handler(exchange)
                    : exchange.RespondWithErrorAsync(
                        StatusCodes.Status401Unauthorized,
                        new RpcError(RpcErrorCode.AclDisabled, WellKnownErrors.AclDisabled)
                    ),
        };
}
