using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using static Praetor.Client.PraetorClientOptions;

namespace Praetor.Client;

/// <summary>
/// How the client and an agent at <c>https://</c> recognize each other. The files are PEM. The client reads them
/// again when they change.
/// </summary>
public sealed class PraetorTlsOptions
{
    /// <summary>
    /// The only root authorities to trust; null means <c>CONSUL_CACERT</c>, or else those of the system.
    /// </summary>
    public string? CaFile { get; set; }

    /// <summary>
    /// The client's certificate, followed by its intermediates; null means <c>CONSUL_CLIENT_CERT</c>, or else none.
    /// </summary>
    public string? CertificateFile { get; set; }

    /// <summary>
    /// The key of that certificate; null means <c>CONSUL_CLIENT_KEY</c>, or else the certificate's file.
    /// </summary>
    public string? KeyFile { get; set; }

    /// <summary>
    /// The name in the agent's certificate, also sent as <c>Host</c>; null means <c>CONSUL_TLS_SERVER_NAME</c>, or else
    /// the host of the address.
    /// </summary>
    public string? ServerName { get; set; }

    internal object Identity =>
        (CaFile ?? Variable("CONSUL_CACERT"), CertificateFile ?? Variable("CONSUL_CLIENT_CERT"), ResolveServerName());

    internal string? ResolveServerName() => ServerName ?? Variable("CONSUL_TLS_SERVER_NAME");

    /// <summary>Returns a hash of the files' contents. Their times would miss a replaced symbolic link.</summary>
    internal string ReadFingerprint()
    {
        string?[] files =
        [
            CaFile ?? Variable("CONSUL_CACERT"),
            CertificateFile ?? Variable("CONSUL_CLIENT_CERT"),
            KeyFile ?? Variable("CONSUL_CLIENT_KEY"),
        ];
        try
        {
            return string.Concat(
                files.OfType<string>().Select(it => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(it))))
            );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // This counts as a change, so Apply reports the failure once.
            return failure.Message;
        }
    }

    internal void Apply(SslClientAuthenticationOptions tls)
    {
        // Otherwise .NET fetches the addresses that an attacker's certificate names.
        tls.CertificateChainPolicy = new()
        {
            DisableCertificateDownloads = true,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        try
        {
            if ((CaFile ?? Variable("CONSUL_CACERT")) is { } roots)
            {
                tls.CertificateChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
                tls.CertificateChainPolicy.CustomTrustStore.AddRange(ReadAll(roots));
            }

            if ((CertificateFile ?? Variable("CONSUL_CLIENT_CERT")) is { } own)
            {
                tls.ClientCertificateContext = SslStreamCertificateContext.Create(
                    ReadWithKey(own),
                    ReadAll(own),
                    offline: true
                );
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new ArgumentException($"A file for TLS cannot be used: {failure.Message}", failure);
        }
    }

    private static X509Certificate2Collection ReadAll(string path)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPemFile(path);
        return certificates.Count > 0 ? certificates : throw new CryptographicException($"{path} has no certificate.");
    }

    // By way of PKCS #12, since TLS on Windows cannot use a key that is only in memory.
    private X509Certificate2 ReadWithKey(string path)
    {
        using var pem = X509Certificate2.CreateFromPemFile(path, KeyFile ?? Variable("CONSUL_CLIENT_KEY"));
#if NET9_0_OR_GREATER
        return X509CertificateLoader.LoadPkcs12(pem.Export(X509ContentType.Pkcs12), null);
#else
        return new(pem.Export(X509ContentType.Pkcs12));
#endif
    }
}
