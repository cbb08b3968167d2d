using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Tls;

/// <summary>A certificate and its private key in two PEM files.</summary>
/// <param name="Certificate">The path of the certificate.</param>
/// <param name="Key">The path of the key, which only its owner can read.</param>
internal sealed record CertificateFiles(string Certificate, string Key)
{
    /// <summary>The first of the two files that exists; null if neither does.</summary>
    public string? Existing =>
        File.Exists(Certificate) ? Certificate
        : File.Exists(Key) ? Key
        : null;

    /// <summary>Writes both. Neither may exist.</summary>
    /// <exception cref="IOException">A file cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">The directory is not writable.</exception>
    public void Write(X509Certificate2 certificate)
    {
        using var key =
            certificate.GetECDsaPrivateKey() ?? throw new CryptographicException("the certificate has no ECDSA key"); // This program makes no other.
        WriteNew(Certificate, certificate.ExportCertificatePem(), FileModes.Public);
        WriteNew(Key, key.ExportECPrivateKeyPem(), FileModes.Private);
    }

    /// <param name="path">The new file.</param>
    /// <param name="pem">Its content.</param>
    /// <param name="mode">The file mode, before the umask is applied.</param>
    private static void WriteNew(string path, string pem, UnixFileMode mode)
    {
        using var writer = new StreamWriter(path, FileModes.ForWriting(FileMode.CreateNew, mode));
        writer.Write(pem + "\n");
    }
}
