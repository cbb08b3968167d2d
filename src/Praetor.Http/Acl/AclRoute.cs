using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>
/// Creates routes that respond with 401 if ACLs are disabled. Clients use that status to detect whether ACLs are
/// enabled.
/// </summary>
internal static class AclRoute
{
    public static Route Create(ApiAgent agent, string pattern, IReadOnlyList<string> methods, ApiHandler handler) =>
        new(
            pattern,
            methods,
            exchange =>
                agent.Tokens.IsEnabled
                    ? handler(exchange)
                    : exchange.RespondWithErrorAsync(
                        StatusCodes.Status401Unauthorized,
                        new RpcError(RpcErrorCode.AclDisabled, WellKnownErrors.AclDisabled)
                    )
        );

    /// <summary>A route whose body is an object to store.</summary>
    public static Route Writing(ApiAgent agent, string pattern, IReadOnlyList<string> methods, ApiHandler handler) =>
        Create(agent, pattern, methods, LargeBodies.Guard(agent, handler, AclAccess.Write, AclResource.Acl));
}
