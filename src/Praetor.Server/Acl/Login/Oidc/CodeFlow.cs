using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Duende.IdentityModel.Client;
using Praetor.Foundation.Network;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Server.Acl.Login.Jwt;

namespace Praetor.Server.Acl.Login.Oidc;

/// <summary>The requests of the authorization code flow: OpenID Connect Core 1.0, section 3.1.</summary>
internal sealed class CodeFlow(OidcConfig config, ProviderMetadata provider)
{
    /// <summary>Where the user's browser is sent.</summary>
    public string AuthorizationUrl(PendingLogin login)
    {
        var usesPkce = login.Verifier.Length > 0;
        return new RequestUrl(
            provider.Endpoint("authorization_endpoint").GetLeftPart(UriPartial.Query)
        ).CreateAuthorizeUrl(
            config.OidcClientId,
            responseType: "code",
            scope: string.Join(' ', (config.OidcScopes ?? []).Prepend("openid").Distinct(StringComparer.Ordinal)),
            redirectUri: login.Request.RedirectUri,
            state: login.State,
            nonce: login.Nonce,
            acrValues: string.Join(' ', config.OidcAcrValues ?? []),
            codeChallenge: usesPkce
                ? Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(login.Verifier)))
                : null,
            codeChallengeMethod: usesPkce ? "S256" : null
        );
    }

    /// <summary>
    /// Exchanges the code for tokens. The client's secret is in a header, unless the provider accepts it only in the
    /// form.
    /// </summary>
    public WebCall TokenRequest(PendingLogin login, string code)
    {
        List<(string, string)> headers =
        [
            ("Content-Type", "application/x-www-form-urlencoded"),
            ("Accept", "application/json"),
        ];
        List<(string, string)> form =
        [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", login.Request.RedirectUri),
            ("code_verifier", login.Verifier),
        ];
        var methods = provider.Document["token_endpoint_auth_methods_supported"].Items;
        if (methods.Count == 0 || methods.Any(static method => method.Text == "client_secret_basic"))
        {
            var credential = BasicAuthenticationOAuthHeaderValue.EncodeCredential(
                config.OidcClientId,
                config.OidcClientSecret
            );
            headers.Add(("Authorization", $"Basic {credential}"));
        }
        else
        {
            form.AddRange(("client_id", config.OidcClientId), ("client_secret", config.OidcClientSecret));
        }

        return new WebCall(provider.Endpoint("token_endpoint")) { Headers = headers, Body = Form(form) };
    }

    /// <summary>
    /// Builds the UserInfo request (section 5.3). Returns null if the provider has no UserInfo endpoint.
    /// </summary>
    public WebCall? UserRequest(string accessToken) =>
        provider.Document["userinfo_endpoint"].Text.Length == 0
            ? null
            : new WebCall(provider.Endpoint("userinfo_endpoint"))
            {
                Headers = [("Authorization", $"Bearer {accessToken}"), ("Accept", "application/json")],
            };

    /// <summary>Parameters with an empty value are left out.</summary>
    private static string Form(params IEnumerable<(string Name, string Value)> parameters) =>
        string.Join(
            '&',
            parameters
                .Where(static it => it.Value.Length > 0)
                .Select(static it => $"{it.Name}={Uri.EscapeDataString(it.Value)}")
        );
}
