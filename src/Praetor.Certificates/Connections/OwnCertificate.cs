using System.Collections.ObjectModel;
using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Chains;
using Praetor.Certificates.Pem;

namespace Praetor.Certificates.Connections;

/// <summary>
/// The certificate that this side of a connection shows, with its key and the further certificates of its file.
/// Immutable.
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
    /// Reads the texts of the two files. As in Go, peers get every certificate of the first, in its order.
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
    /// The private constructor. The public <c>Create</c> builds one chain and sends only that, so peers with the other
    /// root of a cross-signed authority would refuse us; it also reads all authorities of the machine. The runtime is
    /// shipped with the program, and every test of a handshake fails if this constructor changes.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    private static extern SslStreamCertificateContext NewContext(
        X509Certificate2 target,
        ReadOnlyCollection<X509Certificate2> intermediates,
        SslCertificateTrust? trust
    );
}
