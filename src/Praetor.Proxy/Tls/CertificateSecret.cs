using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tls;

/// <summary>
/// A certificate from the secret discovery service (SDS), such as the files of a <c>file-system-certificate</c> config
/// entry. Only one loop calls <see cref="Reload"/>. The other members are thread-safe.
/// </summary>
internal sealed class CertificateSecret(string name, TlsCertificate source)
{
    private volatile TlsCertificate _source = source;
    private volatile Loaded? _loaded;
    private volatile string _fault = "";
    private (string Chain, string Key)? _parsed;

    /// <summary>The last usable certificate, or null if there has been none.</summary>
    public OwnCertificate? Certificate => _loaded?.Certificate;

    public GatewayCertificate? Validity => _loaded?.Validity;

    /// <summary>Why the current files are not in use; empty if they are.</summary>
    public string Fault => _fault;

    public void Replace(TlsCertificate replacement) => _source = replacement;

    public bool Covers(string host) => _loaded is { } loaded && CertificateTrust.HasName(loaded.Leaf, host);

    /// <summary>
    /// Reads the files again. The old certificate stays if they are unusable, for example because a renewal has
    /// replaced only one of them so far.
    /// </summary>
    /// <returns>Whether the certificate or the fault has changed.</returns>
    public bool Reload()
    {
        var before = (_loaded, _fault);
        try
        {
            var files = _source;
            var pem = (EnvoyValues.ReadText(files.CertificateChain), EnvoyValues.ReadText(files.PrivateKey));
            if (pem != _parsed)
            {
                _parsed = pem;
                _loaded = Parse(pem);
                _fault = "";
            }
        }
        catch (RejectedResourceException unreadable)
        {
            _parsed = null;
            _fault = $"the certificate {name} is unusable: {unreadable.Message}";
        }
        catch (CryptographicException invalid)
        {
            _fault = $"the certificate {name} is unusable: {invalid.Message}";
        }

        return before != (_loaded, _fault);
    }

    private Loaded Parse((string Chain, string Key) pem)
    {
        var certificate = OwnCertificate.FromPem(pem.Chain, pem.Key);
        var leaf = X509Certificate2.CreateFromPem(pem.Chain);
        var validity = new GatewayCertificate
        {
            Name = string.Concat(name.Take(ProxyTraffic.NamesLengthMax)),
            NotBefore = GoTime.From(leaf.NotBefore.ToUniversalTime()),
            NotAfter = GoTime.From(leaf.NotAfter.ToUniversalTime()),
        };
        return new(certificate, leaf, validity);
    }

    private sealed record Loaded(OwnCertificate Certificate, X509Certificate2 Leaf, GatewayCertificate Validity);
}
