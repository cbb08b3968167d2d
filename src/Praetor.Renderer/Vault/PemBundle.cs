using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace Praetor.Renderer.Vault;

/// <summary>
/// The certificates and the private key that a text holds anywhere, each as PEM with a final newline and no
/// indentation. Pure.
/// </summary>
/// <param name="Certificates">
/// The distinct certificates, with CA certificates last. Empty if any of them is invalid.
/// </param>
/// <param name="Key">Null if there is none.</param>
internal sealed partial record PemBundle(IReadOnlyList<PemBundle.Certificate> Certificates, string? Key)
{
    public static PemBundle Parse(string text)
    {
        try
        {
            return new PemBundle(
                [.. FindBlocks(text, "CERTIFICATE").Distinct().Select(Read).OrderBy(static it => it.IsCA)],
                FindBlocks(text, "PRIVATE KEY").FirstOrDefault()
            );
        }
        catch (CryptographicException)
        {
            // A damaged file is replaced like an old one.
            return new PemBundle([], Key: null);
        }
    }

    /// <summary>
    /// Whether there is exactly one leaf certificate, and it has this common name. With several, the key could belong
    /// to another certificate.
    /// </summary>
    /// <param name="commonName">Null for any.</param>
    public bool IsIssuedTo(string? commonName) =>
        Certificates.Where(static it => !it.IsCA).ToList() is [var leaf]
        && leaf.CommonName.Equals(commonName ?? leaf.CommonName, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Finds the blocks whose label ends with <c>label</c>. PemEncoding alone finds only blocks that are surrounded by
    /// whitespace, and misses those in quotes or JSON.
    /// </summary>
    private static IEnumerable<string> FindBlocks(string text, string label)
    {
        foreach (Match match in Block().Matches(text.Replace("\\n", "\n", StringComparison.Ordinal)))
        {
            var pem = match.Value;
            if (PemEncoding.TryFind(pem, out var block) && pem[block.Label].EndsWith(label, StringComparison.Ordinal))
            {
                yield return PemEncoding.WriteString(pem[block.Label], Convert.FromBase64String(pem[block.Base64Data]))
                    + "\n";
            }
        }
    }

    [GeneratedRegex("-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----")]
    private static partial Regex Block();

    private static Certificate Read(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return new Certificate
        {
            Pem = pem,
            CommonName = certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false),
            NotBefore = new DateTimeOffset(certificate.NotBefore),
            NotAfter = new DateTimeOffset(certificate.NotAfter),
            IsCA = certificate
                .Extensions.OfType<X509BasicConstraintsExtension>()
                .Any(static it => it.CertificateAuthority),
        };
    }

    internal sealed record Certificate
    {
        public required string Pem { get; init; }

        public required string CommonName { get; init; }

        public required DateTimeOffset NotBefore { get; init; }

        public required DateTimeOffset NotAfter { get; init; }

        public required bool IsCA { get; init; }
    }
}
