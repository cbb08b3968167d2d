using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Login;

/// <summary>
/// Creates and destroys tokens through auth methods, with <c>/v1/acl/login</c>, <c>/v1/acl/logout</c> and
/// <c>/v1/acl/oidc</c>.
/// </summary>
public sealed class LoginApi
{
    private readonly ApiTransport _transport;

    internal LoginApi(ApiTransport transport) => _transport = transport;

    /// <summary>Exchanges a bearer token for a new token.</summary>
    public async Task<AclToken> LoginAsync(AclLoginParameters login, CancellationToken cancellationToken) =>
        (await PostAsync("/v1/acl/login", login, cancellationToken)).Record<AclToken>().Value;

    /// <summary>Deletes the token with this secret; for null, the token that this client uses.</summary>
    public async Task LogoutAsync(string? secret, CancellationToken cancellationToken) =>
        (
            await _transport.SendAsync(
                new ApiRequest(HttpMethod.Post, "/v1/acl/logout") { Token = secret },
                cancellationToken
            )
        ).RequireOk();

    /// <summary>The URL of the provider's page at which the user signs in.</summary>
    public async Task<string> BeginOidcAsync(OidcAuthUrlParameters login, CancellationToken cancellationToken) =>
        (await PostAsync("/v1/acl/oidc/auth-url", login, cancellationToken)).Record<OidcAuthUrlReply>().Value.AuthUrl;

    /// <summary>Exchanges the provider's code for a new token.</summary>
    public async Task<AclToken> FinishOidcAsync(OidcCallbackParameters callback, CancellationToken cancellationToken) =>
        (await PostAsync("/v1/acl/oidc/callback", callback, cancellationToken)).Record<AclToken>().Value;

    private Task<ApiResponse> PostAsync<T>(string path, T body, CancellationToken cancellationToken)
        where T : IJsonRecord<T> =>
        _transport.SendAsync(
            new ApiRequest(HttpMethod.Post, path) { Body = GoJson.Encode(body, GoJson.Compact) },
            cancellationToken
        );
}
