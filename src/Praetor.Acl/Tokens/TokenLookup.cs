using Praetor.Acl.Rules;
using Praetor.Foundation.Loops;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>A token with the sources of its rules.</summary>
/// <param name="Token">The token.</param>
/// <param name="Sources">The rule sources that apply in this datacenter.</param>
/// <param name="IsLimited">Whether the token or one of its sources is limited to some datacenters.</param>
/// <param name="StaleAt">The earliest timestamp at which one of the server replies expires.</param>
internal sealed record FoundToken(AclToken Token, RuleSource[] Sources, bool IsLimited, long StaleAt);

/// <summary>
/// Looks up a token, then its roles, then its policies. Each comes from the local state if that is complete, and
/// otherwise from a server.
/// </summary>
internal sealed class TokenLookup(string secret, IAclView? state, RemoteAcls remote, string datacenter)
{
    // As in Consul. Each retry needs another change of the token between two calls.
    private const int AttemptsMax = 5;

    private long _staleAt = Timestamps.Never;

    public async ValueTask<RpcResult<FoundToken>> RunAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            if (!(await TokenAsync(cancellationToken)).TryGet(out var token, out var error))
            {
                return error;
            }

            var roleIds = ListIds(token.Roles ?? []);
            if (
                (await RolesAsync(roleIds, cancellationToken)).TryGet(out var roles, out error)
                && (await PoliciesAsync(token, roles, cancellationToken)).TryGet(out var policyById, out error)
            )
            {
                var (sources, isLimited) = RuleSource.From(token, roles, policyById, datacenter);
                return new FoundToken(token, sources, isLimited || token.Local, _staleAt);
            }

            if (error.Kind != RpcErrorKind.PermissionDenied || attempt == AttemptsMax)
            {
                return error;
            }

            remote.Invalidate(secret, roleIds);
        }
    }

    private async ValueTask<RpcResult<AclToken>> TokenAsync(CancellationToken cancellationToken)
    {
        if (state?.Token(secret) is { } own)
        {
            return own;
        }

        if (state is { HasAllTokens: true })
        {
            return Missing();
        }

        if (!Used(await remote.TokenAsync(secret, cancellationToken)).TryGet(out var reply, out var error))
        {
            return error.IsAclNotFound ? Missing() : error;
        }

        return reply.Token switch
        {
            null => Missing(),
            { Local: true } when reply.SourceDatacenter != datacenter => TokenErrors.LocalIn(reply.SourceDatacenter),
            var token => token,
        };
    }

    // The anonymous token is missing only until the first leader has written it.
    private RpcResult<AclToken> Missing()
    {
        if (secret == AnonymousToken.Secret)
        {
            return new AclToken { AccessorID = AnonymousToken.AccessorId };
        }

        if (state is { AwaitsBootstrap: true })
        {
            return TokenErrors.NotBootstrapped;
        }

        return RpcError.TokenNotFound;
    }

    private async ValueTask<RpcResult<AclRole[]>> RolesAsync(string[] ids, CancellationToken cancellationToken)
    {
        if (ids.Length == 0 || state is { HasAllRoles: true })
        {
            return ids.Select(id => state?.Role(id)).OfType<AclRole>().ToArray();
        }

        return Used(await remote.RolesAsync(secret, ids, cancellationToken)).TryGet(out var reply, out var error)
            ? (reply.Roles ?? []).ToArray()
            : error;
    }

    private async ValueTask<RpcResult<Func<string, AclPolicy?>>> PoliciesAsync(
        AclToken token,
        AclRole[] roles,
        CancellationToken cancellationToken
    )
    {
        if (
            state is { HasAllPolicies: true }
            || ListIds(roles.SelectMany(role => role.Policies ?? []).Concat(token.Policies ?? []))
                is not { Length: > 0 } ids
        )
        {
            return RpcResult.Success((string id) => state?.Policy(id));
        }

        return Used(await remote.PoliciesAsync(secret, ids, cancellationToken)).TryGet(out var reply, out var error)
            ? RpcResult.Success((string id) => reply.Policies?.FirstOrDefault(policy => policy.ID == id))
            : error;
    }

    /// <summary>
    /// Unwraps a reply and records when it expires. After an error, the result is valid only for this request.
    /// </summary>
    private RpcResult<T> Used<T>(RpcResult<CachedReply<T>> result)
    {
        if (!result.TryGet(out var cached, out var error))
        {
            _staleAt = long.MinValue;
            return error;
        }

        _staleAt = Math.Min(_staleAt, cached.StaleAt);
        return cached.Reply;
    }

    private static string[] ListIds(IEnumerable<AclLink> links) => [.. links.Select(link => link.ID).Distinct()];
}
