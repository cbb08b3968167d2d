using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>
/// Resolves permissions that the agent's own resolver cannot provide: the permissions of another token, or of a token
/// in another datacenter. It reads the expanded token in the request's datacenter, which also works with Consul's
/// servers. It does not cache the result.
/// </summary>
internal static class RemotePermissions
{
    /// <summary>Resolves the permissions of a token by its accessor ID. The caller needs <c>acl:read</c>.</summary>
    public static ValueTask<RpcResult<Authorizer>> ResolveByAccessorAsync(
        ApiExchange exchange,
        ApiAgent agent,
        string accessor
    ) =>
        ReadAsync(
            exchange,
            agent,
            new()
            {
                Token = exchange.Token,
                TokenID = accessor,
                TokenIDType = AclTokenReadRequest.ByAccessor,
            }
        );

    /// <summary>
    /// Resolves the request's permissions in another datacenter, where a local token counts as the anonymous token.
    /// </summary>
    public static async ValueTask<RpcResult<Authorizer>> ResolveCallerAsync(ApiExchange exchange, ApiAgent agent)
    {
        var resolved = await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted);
        var isLocal = resolved.TryGet(out var here, out _) && here.Token is { Local: true };
        var secret = isLocal || exchange.Token.Length == 0 ? AnonymousToken.Secret : exchange.Token;
        return await ReadAsync(
            exchange,
            agent,
            new()
            {
                Token = secret,
                TokenID = secret,
                TokenIDType = AclTokenReadRequest.BySecret,
            }
        );
    }

    private static async ValueTask<RpcResult<Authorizer>> ReadAsync(
        ApiExchange exchange,
        ApiAgent agent,
        AclTokenReadRequest request
    )
    {
        request = request with
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Expanded = true,
        };
        var result = await agent.Server.CallAsync(AclMethods.TokenRead, request, exchange.Aborted);
        return ExpandedTokens.ToPermissions(result, request.Datacenter);
    }
}
