using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Http.Acl;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Requests;

/// <summary>
/// Denies a request before its large body is read, so that an unauthorized client cannot make the agent hold or forward
/// the body. A request that passes still gets the usual ACL check later.
/// </summary>
internal static class LargeBodies
{
    // A smaller body is already in the connection's buffers, so an early check would gain nothing.
    public const int SmallMax = 64 * 1024;

    /// <summary>Checks a request whose path determines the required permission. Returns the denial, or null.</summary>
    public static ValueTask<RpcError?> AuthorizeWriteAsync(
        ApiExchange exchange,
        ApiAgent agent,
        AclResource resource,
        ByteString name
    ) => IsLarge(exchange, agent) ? DecideAsync(exchange, agent, resource, name.ToString()) : default;

    /// <summary>
    /// Guards a handler whose body determines the required permission. A large body needs the access for at least one
    /// name of one of the resources.
    /// </summary>
    public static ApiHandler Guard(
        ApiAgent agent,
        ApiHandler response,
        AclAccess access,
        params AclResource[] resources
    )
    {
        return exchange => IsLarge(exchange, agent) ? GuardAsync(exchange) : response(exchange);

        async ValueTask GuardAsync(ApiExchange exchange)
        {
            // Some clients send every body in chunks, and a small one may name its own token or datacenter.
            if (exchange.BodyLength is null && await exchange.BodyEndsWithinAsync(SmallMax))
            {
                await response(exchange);
                return;
            }

            var denial = await AuthorizeAnyAsync(exchange, agent, access, resources);
            await (denial is null ? response(exchange) : exchange.RespondWithErrorAsync(denial));
        }
    }

    /// <summary>Null if the caller has the access to at least one name of one of the resources.</summary>
    public static async ValueTask<RpcError?> AuthorizeAnyAsync(
        ApiExchange exchange,
        ApiAgent agent,
        AclAccess access,
        AclResource[] resources
    )
    {
        var denial = agent.Tokens.IsEnabled
            ? Authorize(await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted))
            : null;
        return denial is not null && ReadDatacenter(exchange, agent) != agent.Datacenter
            ? Authorize(await RemotePermissions.ResolveCallerAsync(exchange, agent))
            : denial;

        RpcError? Authorize(RpcResult<Authorizer> resolved)
        {
            if (!resolved.TryGet(out var permissions, out var unknown))
            {
                return unknown;
            }

            if (resources.Any(it => permissions.AllowsAny(it, access)))
            {
                return null;
            }

            return permissions.Denial(resources[0], access);
        }
    }

    private static async ValueTask<RpcError?> DecideAsync(
        ApiExchange exchange,
        ApiAgent agent,
        AclResource resource,
        string name
    )
    {
        var resolved = await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted);
        var denial = resolved.TryGet(out var permissions, out var unknown)
            ? permissions.Require(resource, AclAccess.Write, name)
            : unknown;
        if (denial is null)
        {
            return null;
        }

        // Confirm the denial with a server. The agent's cached permissions may be outdated, and other policies apply in
        // another datacenter.
        var request = new AclAuthorizeRequest
        {
            Datacenter = ReadDatacenter(exchange, agent),
            Token = exchange.Token,
            Requests =
            [
                new AclAuthorizationRequest
                {
                    Resource = resource.Name,
                    Segment = name,
                    Access = AclAccess.Write.Name,
                },
            ],
        };
        var result = await agent.Server.CallAsync(AclMethods.Authorize, request, exchange.Aborted);
        return !result.TryGet(out var responses, out var error) ? error
            : responses is [{ Allow: true }] ? null
            : denial;
    }

    private static bool IsLarge(ApiExchange exchange, ApiAgent agent) =>
        agent.Tokens.IsEnabled && exchange.BodyLength is null or > SmallMax;

    private static string ReadDatacenter(ApiExchange exchange, ApiAgent agent) =>
        ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
}
