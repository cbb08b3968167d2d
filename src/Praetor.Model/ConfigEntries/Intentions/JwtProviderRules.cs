using System.Buffers.Text;
using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// Validates a <see cref="JwtProvider"/> in isolation. The error texts, with their misspelling of JWKS, and their order
/// are Consul's.
/// </summary>
internal static class JwtProviderRules
{
    public static string? Validate(JwtProvider provider) =>
        ValidateName(provider.Name)
        ?? ValidateMeta(provider.Meta)
        ?? provider.JsonWebKeySet switch
        {
            null => "JSONWebKeySet is required",
            { Local: { } local, Remote: null } => Validate(local),
            { Local: null, Remote: { } remote } => Validate(remote),
            _ => "must specify exactly one of Local or Remote JSON Web key set",
        }
        ?? ValidateAll((provider.Locations ?? []).Select(ValidateLocation).OfType<string>())
        ?? (provider.Forwarding is { HeaderName: "" } ? "Header name required for forwarding config" : null);

    private static string? Validate(LocalKeySet keys)
    {
        if (CountSet(keys.Jwks, keys.Filename) != 1)
        {
            return "must specify exactly one of String or filename for local keyset";
        }

        // Go's base64 decoder skips only line breaks, whereas .NET also skips spaces and tabs.
        if (keys.Jwks.AsSpan().ContainsAny(' ', '\t') || !Base64.IsValid(keys.Jwks))
        {
            return "JWKS must be valid base64 encoded string";
        }

        return null;
    }

    private static string? Validate(RemoteKeySet keys)
    {
        if (keys.Uri.Length == 0)
        {
            return "Remote JWKS URI is required";
        }

        if (!keys.Uri.StartsWith('/') && !Uri.TryCreate(keys.Uri, UriKind.Absolute, out _))
        {
            return $"Remote JWKS URI is invalid: parse {GoQuote.Quote(keys.Uri)}: invalid URI for request, uri: {keys.Uri}";
        }

        if (
            keys.RetryPolicy?.RetryPolicyBackOff is { } backoff
            && backoff.MaxInterval != GoDuration.Zero
            && backoff.MaxInterval < backoff.BaseInterval
        )
        {
            return "retry policy backoff's MaxInterval should be greater or equal to BaseInterval";
        }

        return Validate(keys.JwksCluster ?? KeySetCluster.Empty);
    }

    private static string? Validate(KeySetCluster cluster) =>
        cluster.DiscoveryType is not ("" or "STATIC" or "STRICT_DNS" or "LOGICAL_DNS" or "EDS" or "ORIGINAL_DST")
            ? $"unsupported jwks cluster discovery type: {GoQuote.Quote(cluster.DiscoveryType)}"
            : cluster.TlsCertificates switch
            {
                null or { CACertificateProviderInstance: not null, TrustedCA: null } => null,
                { CACertificateProviderInstance: null, TrustedCA: { } trusted } => Validate(trusted),
                _ =>
                    "must specify exactly one of: CaCertificateProviderInstance or TrustedCA for JKWS' TLSCertificates",
            };

    private static string? Validate(TrustedCA trusted) =>
        CountSet(trusted.Filename, trusted.EnvironmentVariable, trusted.InlineString)
        == (trusted.InlineBytes?.Length > 0 ? 0 : 1)
            ? null
            : "must specify exactly one of: Filename, EnvironmentVariable, InlineString or InlineBytes for JWKS' TrustedCA";

    private static string? ValidateLocation(JwtLocation location) =>
        (location.Header, location.QueryParam, location.Cookie) switch
        {
            ({ } header, null, null) => ValidateLocationName(header.Name, "header"),
            (null, { } query, null) => ValidateLocationName(query.Name, "query param"),
            (null, null, { } cookie) => ValidateLocationName(cookie.Name, "cookie"),
            _ => "must set exactly one of: JWT location header, query param or cookie",
        };

    private static string? ValidateLocationName(string name, string place) =>
        name.Length == 0 ? $"JWT location {place} name must be specified" : null;
}
