using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.Xds.Tests;

/// <summary>Real root certificates, for the inputs that the agent parses. Each name has one certificate.</summary>
internal static class TestRoots
{
    private static readonly ConcurrentDictionary<string, string> Pems = new(StringComparer.Ordinal);

    public static string Get(string name) => Pems.GetOrAdd(name, Create);

    /// <summary>Returns the name of a certificate from <see cref="Get"/>, or any other text as it is.</summary>
    public static string FindName(string pem) => Pems.FirstOrDefault(it => it.Value == pem).Key ?? pem;

    private static string Create(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(100)
        );
        return certificate.ExportCertificatePem() + "\n";
    }
}
