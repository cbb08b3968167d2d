using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.Xds.Secrets;

/// <summary>
/// Parses certificates before a proxy gets them. After Envoy has rejected a secret, it also rejects every listener and cluster
/// that names the secret, so one malformed certificate would freeze the intentions.
/// </summary>
internal static class CertificatePem
{
    /// <summary>
    /// Returns the certificates of a text in the strict form of RFC 7468, without any other text. Returns null if the text has
    /// no certificate, or a malformed one.
    /// </summary>
    public static string? Normalize(string pem)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(pem);
            return certificates.Count > 0 ? certificates.ExportCertificatePems() + "\n" : null;
        }
        catch (CryptographicException)
        {
            // The caller leaves the text out.
            return null;
        }
        finally
        {
            foreach (var certificate in certificates)
            {
                certificate.Dispose();
            }
        }
    }
}
