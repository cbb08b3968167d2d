using System.Security.Cryptography;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;

namespace Praetor.Platform.Tls;

/// <summary>
/// What the mesh's authority adds to the certificates of an agent's files, with <c>auto_encrypt</c> or
/// <c>auto_config</c>: in a client agent its own certificate, and in a server the roots of the clients' certificates.
/// It stays when the files are reloaded. From any thread.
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

    /// <summary>Shows this certificate in all handshakes from now on.</summary>
    /// <exception cref="CryptographicException">It is malformed, or not for the key. Nothing has changed.</exception>
    public void Use(string certificatePem, string keyPem, bool verifiesServerName) =>
        _own = new OwnLeaf(OwnCertificate.FromPem(certificatePem, keyPem), verifiesServerName);

    /// <summary>
    /// Accepts clients of the server port under the roots that a function gives, in PEM. It is asked in each handshake.
    /// </summary>
    public void TrustClientsOf(Func<string> roots) => _roots = roots;

    /// <summary>
    /// The authorities of client agents at this moment; null for none. They never vouch for a server.
    /// </summary>
    internal CertificateTrust? ClientTrust()
    {
        var (pem, parsed) = (_roots?.Invoke() ?? "", _parsed);
        return (_parsed = pem == parsed.Pem ? parsed : new ParsedRoots(pem, CertificateTrust.FromPem(pem))).Trust;
    }

    private sealed record OwnLeaf(OwnCertificate Certificate, bool VerifiesServerName);

    private sealed record ParsedRoots(string Pem, CertificateTrust? Trust);
}
