using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Network;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tls;

/// <summary>A certificate that the proxy presents, and its URI, which is empty unless there is exactly one.</summary>
internal sealed record OwnIdentity(OwnCertificate Certificate, string Uri);

/// <summary>
/// Parses the TLS settings that listeners and clusters have in common. The clusters of one xDS response repeat the same
/// certificates, which are parsed only once. Invalid settings cause a <see cref="RejectedResourceException"/>.
/// </summary>
/// <param name="warn">Logs a problem with a certificate.</param>
internal sealed class TlsMaterials(Action<string> warn)
{
    private readonly Dictionary<(string Chain, string Key), OwnIdentity> _identities = [];
    private readonly Dictionary<string, CertificateTrust> _trusts = [];

    /// <summary>Finds the secret that has a name at the time of the call.</summary>
    public Func<string, CertificateSecret?> FindSecret { get; init; } = static _ => null;

    /// <summary>Returns the certificate to present, or null if the context has none.</summary>
    /// <param name="context">The new settings.</param>
    /// <param name="previous">The certificate that has served the same connections until now, or null.</param>
    /// <remarks>
    /// If handshakes would fail, only the certificate is rejected. Rejecting its listener would also stop the hosts with
    /// other certificates, and keeping the old listener would keep the old intentions.
    /// </remarks>
    public OwnIdentity? ChooseIdentity(CommonTlsContext context, OwnIdentity? previous)
    {
        var offered = ParseIdentity(context);
        if (offered?.Certificate.Fault is not { } fault)
        {
            return offered;
        }

        // A certificate with another URI would make the proxy act as another service.
        if (previous is { Certificate.Fault: null } && previous.Uri == offered.Uri)
        {
            warn($"Rejected a new certificate, and kept the old one: {fault}");
            return previous;
        }

        warn($"TLS handshakes will fail: {fault}");
        return offered;
    }

    private OwnIdentity? ParseIdentity(CommonTlsContext context)
    {
        if (context.TlsCertificateSdsSecretConfigs.Count > 0)
        {
            throw RejectedResourceException.Unsupported("a certificate from SDS for mTLS or for an upstream");
        }

        if (context.TlsCertificates is not [var only])
        {
            return context.TlsCertificates.Count == 0
                ? null
                : throw RejectedResourceException.Unsupported("more than one certificate in a TLS context");
        }

        var pem = (Chain: EnvoyValues.ReadText(only.CertificateChain), Key: EnvoyValues.ReadText(only.PrivateKey));
        try
        {
            if (!_identities.TryGetValue(pem, out var identity))
            {
                var own = OwnCertificate.Parse(pem.Chain, pem.Key, trust: null);
                ReportOmitted(own);
                _identities[pem] = identity = new(own, own.Uris is [var uri] ? uri : "");
            }

            return identity;
        }
        catch (CryptographicException unusable)
        {
            throw new RejectedResourceException($"the certificate cannot be used: {unusable.Message}");
        }
    }

    private void ReportOmitted(OwnCertificate own)
    {
        foreach (var subject in own.Omitted)
        {
            warn($"Omitted a certificate from the TLS chain, because OpenSSL rejects it as too weak. Remove {subject}");
        }
    }

    /// <summary>The root certificates of each trust domain; null unless the listener accepts cluster peers.</summary>
    public Dictionary<string, CertificateTrust>? ReadDomains(CommonTlsContext context)
    {
        if (context.ValidationContext?.CustomValidatorConfig is not { } validator)
        {
            return null;
        }

        if (ResourceReader.Unpack(validator.TypedConfig) is not SPIFFECertValidatorConfig spiffe)
        {
            throw RejectedResourceException.Unsupported(validator.Name);
        }

        // Envoy rejects a domain that is named twice, and agents never send such a list.
        return spiffe
            .TrustDomains.DistinctBy(static it => it.Name)
            .ToDictionary(static it => it.Name, it => ReadTrust(it.TrustBundle));
    }

    /// <summary>Null if the context has no trusted CA certificates.</summary>
    public CertificateTrust? ReadTrust(CommonTlsContext context) =>
        context.ValidationContext?.TrustedCa is { } source ? ReadTrust(source) : null;

    private CertificateTrust ReadTrust(Envoy.Config.Core.V3.DataSource? source)
    {
        var pem = EnvoyValues.ReadText(source);
        if (!_trusts.TryGetValue(pem, out var trust))
        {
            _trusts[pem] = trust =
                CertificateTrust.FromPem(pem) ?? throw new RejectedResourceException("trusted_ca has no certificate");
        }

        return trust;
    }

    /// <summary>Versions before TLS 1.2 are never enabled.</summary>
#pragma warning disable CA5397 // It takes the numbers of Envoy's versions for those of .NET.
    public static SslProtocols ChooseVersions(TlsParameters? parameters) =>
        (parameters?.TlsMinimumProtocolVersion, parameters?.TlsMaximumProtocolVersion) switch
        {
            (_, TlsParameters.Types.TlsProtocol.Tlsv10 or TlsParameters.Types.TlsProtocol.Tlsv11) =>
                throw RejectedResourceException.Unsupported("TLS before 1.2"),
            (TlsParameters.Types.TlsProtocol.Tlsv13, _) => SslProtocols.Tls13,
            (_, TlsParameters.Types.TlsProtocol.Tlsv12) => SslProtocols.Tls12,
            _ => SslProtocols.Tls12 | SslProtocols.Tls13,
        };
#pragma warning restore CA5397

    /// <summary>The cipher suites for TLS 1.2; null for the library's defaults.</summary>
    public static CipherSuitesPolicy? ChooseSuites(TlsParameters? parameters)
    {
        if (parameters is not { CipherSuites.Count: > 0 })
        {
            return null;
        }

        if (OperatingSystem.IsWindows())
        {
            throw RejectedResourceException.Unsupported("a choice of cipher suites on Windows");
        }

        return CipherSuites.CreatePolicy(parameters.CipherSuites.Select(ParseSuite));
    }

    /// <summary>The ALPN protocols; null if there are none.</summary>
    public static List<SslApplicationProtocol>? ChooseProtocols(CommonTlsContext context)
    {
        if (context.AlpnProtocols.Count == 0)
        {
            return null;
        }

        if (context.AlpnProtocols.All(static it => it.Length is > 0 and < 64))
        {
            return [.. context.AlpnProtocols.Select(static it => new SslApplicationProtocol(it))];
        }

        throw new RejectedResourceException("a protocol for ALPN is empty or too long");
    }

    private static TlsCipherSuite ParseSuite(string name) =>
        CipherSuiteNames.FindSuite(name) ?? throw RejectedResourceException.Unsupported($"the cipher suite {name}");
}
