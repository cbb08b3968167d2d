using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Praetor.Certificates.Pem;

/// <summary>
/// Finds certificates and keys in a PEM text (RFC 7468). Text between blocks, and blocks that are not base64, are
/// skipped.
/// </summary>
internal static partial class PemBlocks
{
    /// <summary>Consul's error for a text without the block that is needed.</summary>
    public const string Missing = "no PEM-encoded data found";

    /// <summary>The content of each certificate's block, in the order of the text.</summary>
    public static IEnumerable<byte[]> Certificates(string pem) => Find(pem, static label => label == "CERTIFICATE");

    /// <summary>
    /// The content of the first block of a private key, whatever form its label names; null if there is none.
    /// </summary>
    public static byte[]? PrivateKey(string pem) =>
        Find(pem, static label => label.EndsWith("PRIVATE KEY", StringComparison.Ordinal)).FirstOrDefault();

    /// <summary>
    /// Removes headers such as <c>Comment: text</c> (RFC 1421), whose blocks would be skipped. Go accepts headers in a
    /// key pair, but does not trust a CA certificate that has them.
    /// </summary>
    public static string RemoveHeaders(string pem) => Headers().Replace(pem, "$1");

    [GeneratedRegex(@"^(-----BEGIN .*\n)(?:[^:\n]*:.*\n)+", RegexOptions.Multiline)]
    private static partial Regex Headers();

    private static IEnumerable<byte[]> Find(string pem, Func<string, bool> isWanted)
    {
        for (
            var rest = pem.AsMemory();
            PemEncoding.TryFind(rest.Span, out var block);
            rest = rest[block.Location.End..]
        )
        {
            if (isWanted(rest[block.Label].ToString()))
            {
                yield return Convert.FromBase64String(rest[block.Base64Data].ToString());
            }
        }
    }
}
