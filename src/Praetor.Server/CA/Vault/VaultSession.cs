using Praetor.Acl.Jwt;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA.Vault;

/// <summary>
/// Sends requests to Vault with a token, and renews that token. The token is configured or comes from a login. This
/// class is thread-safe.
/// </summary>
/// <remarks>Every method can throw <see cref="CAException"/>.</remarks>
internal sealed class VaultSession(VaultConfig config, ServerSeams seams)
{
    private const int Forbidden = 403;

    // The minimum time between logins. Otherwise an incomplete Vault policy or a wrong credential would cause a login
    // for each leaf certificate.
    private static readonly TimeSpan LoginPause = TimeSpan.FromSeconds(5);

    private readonly VaultApi _api = new(config, seams);

    // Held during a login. Guards writes to _login.
    private readonly AsyncSlots _turn = new(1);
    private volatile Login? _login;

    /// <summary>
    /// Returns the response regardless of its status. If Vault rejects a token from a login, logs in again and repeats
    /// the request.
    /// </summary>
    public async ValueTask<WebReply> SendAsync(VaultCall call, CancellationToken cancellationToken)
    {
        var token = await TokenAsync(spent: null, cancellationToken);
        var response = await _api.SendAsync(call, token, cancellationToken);
        return response.Status == Forbidden && await TokenAsync(token, cancellationToken) is var next && next != token
            ? await _api.SendAsync(call, next, cancellationToken)
            : response;
    }

    /// <summary>Returns the member <c>data</c> of a successful response.</summary>
    public async ValueTask<ForeignJson> DataAsync(VaultCall call, CancellationToken cancellationToken) =>
        VaultApi.ParseJson(VaultApi.EnsureSuccess(call, await SendAsync(call, cancellationToken)))["data"];

    /// <summary>
    /// Renews the token once half of its TTL has passed. Logs in again if the renewal adds too little time.
    /// </summary>
    /// <returns>
    /// The token's remaining TTL. Null if the token does not expire, or can be neither renewed nor replaced.
    /// </returns>
    public async ValueTask<TimeSpan?> KeepAliveAsync(CancellationToken cancellationToken)
    {
        var token = await DataAsync(new("GET", "auth/token/lookup-self", config.Namespace), cancellationToken);
        var (left, lease) = (ReadSeconds(token["ttl"]), ReadSeconds(token["creation_ttl"]));
        var isRenewable = token["renewable"].Value is true;
        if (left == 0 || (!isRenewable && config.AuthMethod is null))
        {
            return null;
        }

        if (isRenewable && 2 * left <= lease)
        {
            var call = new VaultCall("PUT", "auth/token/renew-self", config.Namespace, [("increment", lease)]);
            var renewed = VaultApi.EnsureSuccess(call, await SendAsync(call, cancellationToken));
            left = ReadSeconds(VaultApi.ParseJson(renewed)["auth"]["lease_duration"]);
        }

        if (2 * left <= lease)
        {
            // The token has reached its maximum TTL.
            await TokenAsync(_login?.Token, cancellationToken);
        }

        return TimeSpan.FromSeconds(left);
    }

    private static long ReadSeconds(ForeignJson value) =>
        value.Value is double seconds ? (long)Math.Clamp(seconds, 0, int.MaxValue) : 0;

    /// <param name="spent">A token that is to be replaced, if that is possible now.</param>
    /// <param name="cancellationToken">Cancels the login.</param>
    private async ValueTask<string> TokenAsync(string? spent, CancellationToken cancellationToken)
    {
        if (config.AuthMethod is not { } method)
        {
            return config.Token;
        }

        if (_login is { Token: { } usable } && usable != spent)
        {
            return usable;
        }

        await _turn.AcquireAsync(cancellationToken);
        try
        {
            var last = _login;
            if (
                last is null
                || ((last.Token is null || last.Token == spent) && seams.Time.GetElapsedTime(last.At) >= LoginPause)
            )
            {
                var result = await CAException.CatchAsync(() => LogInAsync(method, cancellationToken));
                _login = last = result.TryGet(out var token, out var error)
                    ? new Login(token, null, seams.Time.GetTimestamp())
                    : new Login(null, error, seams.Time.GetTimestamp());
            }

            return last.Token ?? throw new CAException(last.Failure!); // A login without a token has failed.
        }
        finally
        {
            _turn.Release();
        }
    }

    private async ValueTask<string> LogInAsync(VaultAuthMethod method, CancellationToken cancellationToken)
    {
        var call = await new VaultLogin(method, _api, seams).CallAsync(config.Namespace, cancellationToken);
        var response = VaultApi.EnsureSuccess(call, await _api.SendAsync(call, token: "", cancellationToken));
        return VaultApi.ParseJson(response)["auth"]["client_token"].Text is { Length: > 0 } token
            ? token
            : throw new CAException("login response did not return client token");
    }

    /// <summary>
    /// The latest login attempt, with its timestamp and either its token or the reason why it failed.
    /// </summary>
    private sealed record Login(string? Token, RpcError? Failure, long At);
}
