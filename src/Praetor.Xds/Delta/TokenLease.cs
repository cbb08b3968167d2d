using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Delta;

/// <summary>A token with the rights that a stream relies on. It wakes the stream when they change.</summary>
internal sealed class TokenLease : IDisposable
{
    private readonly TokenResolver _tokens;
    private readonly TokenWatch _watch;
    private readonly CancellationTokenRegistration _waking;

    private TokenLease(TokenResolver tokens, string secret, Authorizer rights, Action wake)
    {
        // Without access control all secrets are one, and their proxies share everything.
        (_tokens, Secret, Rights) = (tokens, tokens.IsEnabled ? secret : "", rights);
        _watch = tokens.Watch(secret, rights);
        _waking = _watch.Changed.Register(wake);
    }

    public string Secret { get; }

    public Authorizer Rights { get; }

    /// <summary>Up to a quarter of a second late; see <see cref="HoldsAsync"/>.</summary>
    public bool HasChanged => _watch.Changed.IsCancellationRequested;

    public static async ValueTask<RpcResult<TokenLease>> OpenAsync(
        TokenResolver tokens,
        string secret,
        Action wake,
        CancellationToken cancellationToken
    ) =>
        (await tokens.ResolveAsync(secret, cancellationToken)).TryGet(out var rights, out var error)
            ? new TokenLease(tokens, secret, rights, wake)
            : error;

    /// <summary>Whether the token has its rights at this moment.</summary>
    public async ValueTask<bool> HoldsAsync(CancellationToken cancellationToken) =>
        !HasChanged && await _tokens.StillHasAsync(Secret, Rights, cancellationToken);

    public void Dispose()
    {
        _waking.Dispose();
        _watch.Dispose();
    }
}
