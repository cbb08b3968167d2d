using System.Security.Cryptography.X509Certificates;

namespace Praetor.Foundation.Network;

/// <summary>Reads a certificate with its private key in the form that the system's TLS library can use.</summary>
public static class TlsKeyPair
{
    /// <summary>The first certificate of a text, with its key.</summary>
    /// <exception cref="System.Security.Cryptography.CryptographicException">One is malformed, or they do not belong together.</exception>
    public static X509Certificate2 FromPem(string certificate, string key)
    {
        var pair = X509Certificate2.CreateFromPem(certificate, key);
        if (!OperatingSystem.IsWindows())
        {
            return pair;
        }

        // Windows does handshakes in another process, which cannot use a key in our memory. The import puts it into the account's key store.
        using (pair)
        {
            return X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), password: null);
        }
    }
}
