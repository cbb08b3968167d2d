using System.Collections.ObjectModel;
using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Chains;
using Praetor.Certificates.Pem;

namespace Praetor.Certificates.Connections;

/// <summary>
/// The certificate that this side presents, with its private key and the other certificates in its file. Immutable.
/// </summary>
public sealed class OwnCertificate
{
    private OwnCertificate(X509Certificate2 pair, X509Certificate2[] further)
    {
        Chain = [new(pair), .. further.Select(static it => new ChainCertificate(it))];
        Context = NewContext(pair, further.AsReadOnly(), trust: null);
    }

    /// <summary>When the first certificate expires.</summary>
    public DateTimeOffset ValidUntil => Chain[0].NotAfter;

    /// <summary>The certificates in the order of their file.</summary>
    internal List<ChainCertificate> Chain { get; }

    internal SslStreamCertificateContext Context { get; }

    /// <summary>
    /// Parses a certificate file and a key file. As in Go, peers receive all certificates in the file's order.
    /// </summary>
    /// <exception cref="CryptographicException">
    /// A certificate or the key is missing or malformed, or they do not belong together.
    /// </exception>
    public static OwnCertificate FromPem(string certificatePem, string keyPem)
    {
        var pair = ForHandshakes(KeyPair.FromPem(certificatePem, keyPem));
        X509Certificate2[] further =
        [
            .. PemBlocks
                .Certificates(certificatePem)
                .Skip(1)
                .Select(static it => X509CertificateLoader.LoadCertificate(it)),
        ];
        try
        {
            return new OwnCertificate(pair, further);
        }
        catch (NotSupportedException unusable)
        {
            throw new CryptographicException("the certificate's key cannot sign a handshake", unusable);
        }
    }

    /// <summary>
    /// Windows does handshakes in another process, which cannot use a key in our memory. The import puts it into the
    /// account's key store.
    /// </summary>
    private static X509Certificate2 ForHandshakes(X509Certificate2 pair)
    {
        if (!OperatingSystem.IsWindows())
        {
            return pair;
        }

        using (pair)
        {
            return X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), password: null);
        }
    }

    /// <summary>
    /// Calls .NET's private constructor. The public <c>Create</c> sends only the one chain that it builds, which peers
    /// with the other root of a cross-signed CA would reject. It also reads all system CAs. The runtime ships with the
    /// program, and every handshake test fails if this constructor changes.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    private static extern SslStreamCertificateContext NewContext(
        X509Certificate2 target,
        ReadOnlyCollection<X509Certificate2> intermediates,
        SslCertificateTrust? trust
    );
}
