using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Delta;

/// <summary>An ACL token with the permissions that a stream relies on. It wakes the stream when they change.</summary>
internal sealed class TokenLease : IDisposable
{
    private readonly TokenResolver _tokens;
    private readonly TokenWatch _watch;
    private readonly CancellationTokenRegistration _waking;

    private TokenLease(TokenResolver tokens, string secret, Authorizer permissions, Action wake)
    {
        // Without ACLs all tokens are equivalent, so their proxies share all nodes.
        (_tokens, Secret, Permissions) = (tokens, tokens.IsEnabled ? secret : "", permissions);
        _watch = tokens.Watch(secret, permissions);
        _waking = _watch.Changed.Register(wake);
    }

    public string Secret { get; }

    public Authorizer Permissions { get; }

    /// <summary>
    /// Whether the token's permissions have changed. The value can be up to 250 ms late, so use
    /// <see cref="HoldsAsync"/> for a current result.
    /// </summary>
    public bool HasChanged => _watch.Changed.IsCancellationRequested;

    public static async ValueTask<RpcResult<TokenLease>> OpenAsync(
        TokenResolver tokens,
        string secret,
        Action wake,
        CancellationToken cancellationToken
    ) =>
        (await tokens.ResolveAsync(secret, cancellationToken)).TryGet(out var permissions, out var error)
            ? new TokenLease(tokens, secret, permissions, wake)
            : error;

    /// <summary>Checks whether the token still has the same permissions.</summary>
    public async ValueTask<bool> HoldsAsync(CancellationToken cancellationToken) =>
        !HasChanged && await _tokens.StillHasAsync(Secret, Permissions, cancellationToken);

    public void Dispose()
    {
        _waking.Dispose();
        _watch.Dispose();
    }
}
