using Microsoft.Extensions.Logging;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Server.Acl.Login.Jwt;

namespace Praetor.Server.Acl.Login.Oidc;

/// <summary>
/// The type <c>oidc</c>: a person signs in at the provider with a browser, between <see cref="BeginAsync"/> and
/// <see cref="FinishAsync"/>.
/// </summary>
internal sealed partial class OidcValidator : IValidator
{
    // Limits the data that an unauthenticated client can make the server keep. With PendingLogins.CountMax, the total
    // is about 15 MB for each auth method.
    private const int KeptLengthMax = 1024;
    private const int MetaPairsMax = 16;

    private readonly OidcConfig _config;
    private readonly LoginSeams _seams;
    private readonly OpenIdProvider _provider;
    private readonly PendingLogins _pending;

    /// <exception cref="AuthMethodException">The configuration is invalid.</exception>
    public OidcValidator(OidcConfig config, LoginSeams seams)
    {
        var missing = config switch
        {
            { OidcDiscoveryUrl: "" } => OpenIdProvider.Setting,
            { OidcClientId: "" } => "OIDCClientID",
            { OidcClientSecret: "" } => "OIDCClientSecret",
            { AllowedRedirectUris: null or [] } => "AllowedRedirectURIs",
            _ => null,
        };
        AuthMethodException.ThrowIf(missing is not null, $"'{missing}' must be set for type \"oidc\"");
        ClaimRules.CheckConfig(config);
        (_config, _seams) = (config, seams);
        _provider = new OpenIdProvider(config, seams);
        _pending = new PendingLogins(seams.Time);
    }

    public LoginIdentity EmptyIdentity => ClaimsIdentity.Create(default, _config);

    public Task CheckProviderAsync(CancellationToken cancellationToken) =>
        _provider.Keys.CheckAsync(OpenIdProvider.Setting, cancellationToken);

    public Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken) =>
        throw new AuthMethodException("an auth method of type \"oidc\" does not accept bearer tokens");

    /// <summary>The URL of the provider's page for a new login.</summary>
    /// <exception cref="AuthMethodException">The request is invalid, or the call to the provider fails.</exception>
    public async Task<string> BeginAsync(OidcAuthUrlParameters request, CancellationToken cancellationToken)
    {
        var meta = request.Meta ?? WireMap<string>.Empty;
        AuthMethodException.ThrowIf(
            meta.Count > MetaPairsMax
                || request.ClientNonce.Length + meta.Sum(static pair => pair.Key.Length + pair.Value.Length)
                    > KeptLengthMax,
            $"ClientNonce and Meta may have {KeptLengthMax} characters together, and Meta {MetaPairsMax} pairs"
        );
        AuthMethodException.ThrowIf(
            _config.AllowedRedirectUris?.Contains(request.RedirectUri, StringComparer.Ordinal) is not true,
            $"unauthorized redirect_uri: {request.RedirectUri} is not in the AllowedRedirectURIs of the auth method"
        );
        var login = new PendingLogin
        {
            Request = request,
            State = _seams.Ids.NewUuid(),
            Nonce = _seams.Ids.NewUuid(),
            // A PKCE verifier needs at least 43 characters, so one UUID is too short.
            Verifier = _config.OidcClientUsePkce is false ? "" : _seams.Ids.NewUuid() + _seams.Ids.NewUuid(),
        };
        var url = new CodeFlow(_config, await _provider.Metadata.GetAsync(cancellationToken)).AuthorizationUrl(login);
        _pending.Add(login);
        return url;
    }

    /// <summary>
    /// Completes a login. Returns the user's identity, the provider's ID for the user, and the metadata from the start
    /// of the login.
    /// </summary>
    /// <exception cref="AuthMethodException">The callback proves no identity.</exception>
    public async Task<(LoginIdentity Identity, string Subject, IReadOnlyDictionary<string, string>? Meta)> FinishAsync(
        OidcCallbackParameters callback,
        CancellationToken cancellationToken
    )
    {
        var login = _pending.Take(callback.State) ?? throw new AuthMethodException("Expired or missing OAuth state");
        AuthMethodException.ThrowIf(login.Request.ClientNonce != callback.ClientNonce, "invalid ClientNonce");
        AuthMethodException.ThrowIf(callback.Code.Length == 0, "OAuth code parameter not provided");

        var flow = new CodeFlow(_config, await _provider.Metadata.GetAsync(cancellationToken));
        var tokens = await _provider.Client.JsonAsync(flow.TokenRequest(login, callback.Code), cancellationToken);
        var claims = await VerifyAsync(tokens["id_token"].Text, login, cancellationToken);
        if (flow.UserRequest(tokens["access_token"].Text) is { } request)
        {
            // A failure ends the login: without these claims a selector such as `"guests" not in list.groups` would
            // match.
            var user = await _provider.Client.JsonAsync(request, cancellationToken);
            AuthMethodException.ThrowIf(
                user["sub"].Text != claims["sub"].Text,
                "the subject of the UserInfo response differs from the subject of the ID token"
            );
            claims = new ForeignJson(WireMap.From(user.Members.Concat(claims.Members)));
        }

        if (_config.VerboseOidcLogging && _seams.Logger.IsEnabled(LogLevel.Debug))
        {
            var json = claims.ToJson();
            LogClaims(_seams.Logger, callback.AuthMethod, json);
        }

        return (ClaimsIdentity.Create(claims, _config), claims["sub"].Text, login.Request.Meta);
    }

    /// <summary>OpenID Connect Core 1.0, section 3.1.3.7.</summary>
    private async Task<ForeignJson> VerifyAsync(string idToken, PendingLogin login, CancellationToken cancellationToken)
    {
        var token = SignedToken.Parse(idToken, "error parsing ID token");
        ClaimRules.CheckAlgorithm(token, _config);
        AuthMethodException.ThrowIf(
            !await _provider.Keys.HaveSignedAsync(token, cancellationToken),
            ClaimRules.BadSignature
        );

        var claims = ForeignJson.Read(token.Payload);
        ClaimRules.CheckIssuer(claims, _config.OidcDiscoveryUrl);
        ClaimRules.CheckAudience(claims, [_config.OidcClientId]);
        ClaimRules.CheckAudience(claims, _config.BoundAudiences);
        ClaimRules.CheckTimes(claims, Leeways.Default, _seams.Time.GetUtcNow());
        AuthMethodException.ThrowIf(
            claims["azp"].Value is string party && party != _config.OidcClientId,
            "the ID token was issued to another client"
        );
        AuthMethodException.ThrowIf(claims["sub"].Text.Length == 0, "the ID token has no subject");
        AuthMethodException.ThrowIf(claims["nonce"].Text != login.Nonce, "invalid ID token nonce");
        return claims;
    }

    [LoggerMessage(LogLevel.Debug, "Claims of an OIDC login: method={Method} claims={Claims}")]
    private static partial void LogClaims(ILogger logger, string method, string claims);
}
