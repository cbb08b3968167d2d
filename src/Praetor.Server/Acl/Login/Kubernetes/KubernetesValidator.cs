using System.Text.Json;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Kubernetes;

/// <summary>
/// Validates logins of the auth method type <c>kubernetes</c>. The API server reviews the service account's token. An
/// annotation on the account can override the account's name.
/// </summary>
internal sealed class KubernetesValidator : IValidator
{
    private const string NameAnnotation = "consul.hashicorp.com/service-name";

    private readonly ProviderClient _apiServer;
    private readonly string _root;
    private readonly string _reviewerToken;

    /// <exception cref="AuthMethodException">The configuration is invalid.</exception>
    public KubernetesValidator(KubernetesConfig config, LoginSeams seams)
    {
        AuthMethodException.ThrowIf(config.Host.Length == 0, "Config.Host is required");
        AuthMethodException.ThrowIf(
            config.CACert.Length > 0 && !ProviderClient.HasCertificates(config.CACert),
            "error parsing kubernetes ca cert: data does not contain any valid RSA or ECDSA certificates"
        );
        AuthMethodException.ThrowIf(config.CACert.Length == 0, "Config.CACert is required");
        AuthMethodException.ThrowIf(config.ServiceAccountJwt.Length == 0, "Config.ServiceAccountJWT is required");
        SignedToken.Parse(config.ServiceAccountJwt, "Config.ServiceAccountJWT is not a valid JWT");

        var url = config.Host.Contains("://", StringComparison.Ordinal) ? config.Host : $"https://{config.Host}";
        _root = ProviderClient.ParseUrl(url, "Config.Host").OriginalString.Trim().Split('?', '#')[0].TrimEnd('/');
        _apiServer = new ProviderClient(seams, config.CACert);
        _reviewerToken = config.ServiceAccountJwt.Trim();
    }

    public LoginIdentity EmptyIdentity => new ServiceAccountIdentity();

    public async Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken)
    {
        SignedToken.Parse(bearerToken, "failed to parse and validate JWT");
        var user = await ReviewAsync(bearerToken.Trim(), cancellationToken);
        if (
            user["username"].Text.Split(':') is not ["system", "serviceaccount", var space, var name]
            || !IsName(space)
            || !IsName(name)
        )
        {
            throw new AuthMethodException("lookup failed: username returned is not a service account");
        }

        var account = await _apiServer.JsonAsync(
            Request($"api/v1/namespaces/{space}/serviceaccounts/{name}"),
            cancellationToken
        );
        return new ServiceAccountIdentity
        {
            Subject = user["username"].Text,
            Namespace = space,
            Name = account["metadata"]["annotations"][NameAnnotation].Value as string ?? name,
            Uid = user["uid"].Text,
        };
    }

    /// <summary>
    /// Asks the API server who owns the token:
    /// https://kubernetes.io/docs/reference/kubernetes-api/authentication-resources/token-review-v1/
    /// </summary>
    private async Task<ForeignJson> ReviewAsync(string token, CancellationToken cancellationToken)
    {
        var request = Request("apis/authentication.k8s.io/v1/tokenreviews") with
        {
            Body =
                $$$"""{"apiVersion":"authentication.k8s.io/v1","kind":"TokenReview","spec":{"token":"{{{JsonEncodedText.Encode(token)}}}"}}""",
        };
        var status = (await _apiServer.JsonAsync(request, cancellationToken))["status"];
        AuthMethodException.ThrowIf(status["error"].Text.Length > 0, $"lookup failed: {status["error"].Text}");
        AuthMethodException.ThrowIf(
            status["authenticated"].Value is not true,
            "lookup failed: service account jwt not valid"
        );
        return status["user"];
    }

    /// <summary>Whether the name is safe to use in a URL path.</summary>
    private static bool IsName(string name) =>
        name is [not '.', ..] && name.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '.');

    private WebCall Request(string path) =>
        new(new Uri($"{_root}/{path}"))
        {
            Headers =
            [
                ("Authorization", $"Bearer {_reviewerToken}"),
                ("Accept", "application/json"),
                ("Content-Type", "application/json"),
            ],
        };
}
