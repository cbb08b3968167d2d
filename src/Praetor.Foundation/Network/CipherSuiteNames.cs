using System.Net.Security;
using System.Text;

namespace Praetor.Foundation.Network;

/// <summary>
/// The cipher suites of TLS 1.2 as OpenSSL and Envoy name them: <c>TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA</c> is
/// <c>ECDHE-RSA-AES128-SHA</c>.
/// </summary>
public static class CipherSuiteNames
{
    /// <summary>Converts the standard name, which config entries use, to OpenSSL's name.</summary>
    public static string ToOpenSslName(string suite) =>
        new StringBuilder(suite)
            .Replace("TLS_RSA_WITH_", "")
            .Replace("TLS_", "")
            .Replace("WITH_", "")
            .Replace("AES_", "AES")
            .Replace("CBC_", "")
            .Replace("POLY1305_SHA256", "POLY1305")
            .Replace('_', '-')
            .ToString();

    /// <summary>
    /// Finds a suite by its OpenSSL name. Returns null if no suite with RSA or ECDHE key exchange has that name.
    /// </summary>
    public static TlsCipherSuite? FindSuite(string openSslName) =>
        Enum.GetNames<TlsCipherSuite>()
            .FirstOrDefault(it => it.Split('_') is [_, "RSA" or "ECDHE", ..] && ToOpenSslName(it) == openSslName)
            is { } name
            ? Enum.Parse<TlsCipherSuite>(name)
            : null;
}
