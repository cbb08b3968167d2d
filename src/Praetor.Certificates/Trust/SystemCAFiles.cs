using System.Security.Cryptography;
using Praetor.Certificates.Pem;
using Praetor.Files;

namespace Praetor.Certificates.Trust;

/// <summary>
/// Reads the trust store of a Linux host, from the places where Go programs look for it. .NET's root store is not used,
/// because it contains only self-signed certificates, and loses the certificate that follows a damaged one.
/// </summary>
internal static class SystemCAFiles
{
    // The bundles of the common distributions. Only the first readable one counts.
    private static readonly string[] Bundles =
    [
        "/etc/ssl/certs/ca-certificates.crt",
        "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem",
        "/etc/pki/tls/cacert.pem",
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
        "/etc/ssl/cert.pem",
    ];

    private static readonly string[] Directories = ["/etc/ssl/certs", "/etc/pki/tls/certs"];

    /// <summary>Returns each certificate once, as PEM. Files that cannot be read are skipped.</summary>
    /// <param name="variable">Returns the value of an environment variable.</param>
    public static string Read(Func<string, string?> variable)
    {
        var bundles = variable("SSL_CERT_FILE") is { Length: > 0 } file ? [file] : Bundles;
        var directories = variable("SSL_CERT_DIR") is { Length: > 0 } list
            ? list.Split(':', StringSplitOptions.RemoveEmptyEntries)
            : Directories;
        var files = ReadEach(directories, static it => Directory.GetFiles(HostPath.ResolveParents(it)))
            .SelectMany(static it => it);
        var certificates = ReadEach(bundles, HostFile.ReadSystemText)
            .Take(1)
            .Concat(ReadEach(files, HostFile.ReadSystemText))
            .SelectMany(PemBlocks.Certificates)
            .Select(static it => PemEncoding.WriteString("CERTIFICATE", it));
        return string.Join('\n', certificates.Distinct());
    }

    private static IEnumerable<T> ReadEach<T>(IEnumerable<string> paths, Func<string, T> read)
    {
        foreach (var path in paths)
        {
            T content;
            try
            {
                content = read(path);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // No host has all of these paths, and a skipped file can only reduce the trust.
                continue;
            }

            yield return content;
        }
    }
}
