using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>A provider that publishes its endpoints and keys by OpenID Connect Discovery 1.0.</summary>
internal sealed class OpenIdProvider
{
    public const string Setting = "OIDCDiscoveryURL";

    private readonly string _issuer;
    private readonly Uri _metadataUrl;

    /// <exception cref="AuthMethodException">The URL or the CA certificate is malformed.</exception>
    public OpenIdProvider(ClaimsConfig config, LoginSeams seams)
    {
        AuthMethodException.ThrowIf(
            config.OidcDiscoveryCACert.Length > 0 && !ProviderClient.HasCertificates(config.OidcDiscoveryCACert),
            $"error checking {Setting}: could not parse CA PEM value successfully"
        );
        _issuer = config.OidcDiscoveryUrl;
        _metadataUrl = ProviderClient.ParseUrl($"{_issuer.TrimEnd('/')}/.well-known/openid-configuration", Setting);
        Client = new ProviderClient(seams, config.OidcDiscoveryCACert);
        Metadata = new Published<ProviderMetadata>(DiscoverAsync, seams.Time, seams.Logger);
        Keys = new PublishedKeys(
            Client,
            async () => (await Metadata.GetAsync(CancellationToken.None)).Endpoint("jwks_uri"),
            seams
        );
    }

    public ProviderClient Client { get; }

    public Published<ProviderMetadata> Metadata { get; }

    public PublishedKeys Keys { get; }

    private async Task<ProviderMetadata> DiscoverAsync()
    {
        var document = await Client.JsonAsync(new WebCall(_metadataUrl), CancellationToken.None);
        // OpenID Connect Discovery 1.0, section 4.3: the issuer must match the configured URL.
        return document["issuer"].Text == _issuer
            ? new ProviderMetadata(document, _metadataUrl.Scheme == "https")
            : throw new AuthMethodException(
                $"oidc: issuer did not match the issuer returned by provider, expected {GoQuote.Quote(_issuer)} got {GoQuote.Quote(document["issuer"].Text)}"
            );
    }
}

/// <summary>The discovery document of an OpenID provider.</summary>
/// <param name="Document">The members of section 3.</param>
/// <param name="RequiresTls">Whether the issuer uses HTTPS. If so, its endpoints must use HTTPS too.</param>
internal sealed record ProviderMetadata(ForeignJson Document, bool RequiresTls)
{
    /// <exception cref="AuthMethodException">The provider has no usable endpoint of this name.</exception>
    public Uri Endpoint(string name)
    {
        var url = ProviderClient.ParseUrl(Document[name].Text, $"the provider's {name}");
        return RequiresTls && url.Scheme != "https"
            ? throw new AuthMethodException($"the provider's {name} does not use HTTPS")
            : url;
    }
}
