using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;

namespace Praetor.Platform.Tls;

/// <summary>
/// Holds the certificates from the mesh CA for <c>auto_encrypt</c> and <c>auto_config</c>. A client agent keeps its own
/// certificate here, and a server keeps the root certificates that verify client agents. They survive a reload of the
/// files. Thread-safe.
/// </summary>
public sealed class MeshTls
{
    private volatile OwnLeaf? _own;
    private volatile Func<string>? _roots;
    private volatile ParsedRoots _parsed = new("", null);

    /// <summary>The certificate that the servers have signed for this agent; null before the first.</summary>
    internal OwnCertificate? Certificate => _own?.Certificate;

    /// <summary>Whether the servers have asked this agent to verify their names.</summary>
    internal bool VerifiesServerName => _own?.VerifiesServerName == true;

    /// <summary>Presents this certificate in all handshakes from now on.</summary>
    /// <exception cref="CryptographicException">
    /// The certificate is malformed or does not match the key. Nothing has changed.
    /// </exception>
    public void Use(string certificatePem, string keyPem, bool verifiesServerName, string rootsPem) =>
        _own = new OwnLeaf(OwnCertificate.FromPem(certificatePem, keyPem), verifiesServerName, rootsPem);

    /// <summary>
    /// Adds the root certificates that came with this agent's certificate. Only health checks may use the result,
    /// because every service in the mesh has a certificate from these roots.
    /// </summary>
    public CertificateTrust? ExtendForChecks(CertificateTrust? configured) =>
        configured is not null && _own is { } own
            ? own.Extended.GetValue(
                configured,
                it => CertificateTrust.FromPem(string.Concat([.. it.Pems, own.RootsPem])) ?? it
            )
            : configured;

    /// <summary>
    /// Trusts the given root certificates for clients of the server port. The function returns PEM, and is called
    /// during handshakes.
    /// </summary>
    public void TrustClientRoots(Func<string> roots) => _roots = roots;

    /// <summary>
    /// Returns the current CA certificates for client agents, or null. They are never trusted for a server.
    /// </summary>
    internal CertificateTrust? ClientTrust()
    {
        var (pem, parsed) = (_roots?.Invoke() ?? "", _parsed);
        return (_parsed = pem == parsed.Pem ? parsed : new ParsedRoots(pem, CertificateTrust.FromPem(pem))).Trust;
    }

    private sealed record OwnLeaf(OwnCertificate Certificate, bool VerifiesServerName, string RootsPem)
    {
        public ConditionalWeakTable<CertificateTrust, CertificateTrust> Extended { get; } = [];
    }

    private sealed record ParsedRoots(string Pem, CertificateTrust? Trust);
}
