using System.Buffers;
using System.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A JWT in the compact form of RFC 7515, not yet verified. The header only chooses among trusted keys: <c>jwk</c>,
/// <c>jku</c>, <c>x5c</c> and <c>x5u</c> are never read.
/// </summary>
public sealed class SignedToken
{
    private static readonly SearchValues<char> Alphabet = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
    );

    /// <summary>
    /// The algorithms that are verified. All use public keys, so neither <c>none</c> nor HMAC is among them.
    /// </summary>
    public static IReadOnlyList<string> Algorithms { get; } =
    ["RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512"];

    public required string Algorithm { get; init; }

    /// <summary>Empty if the header names no key.</summary>
    public required string KeyId { get; init; }

    public required byte[] Payload { get; init; }

    public required byte[] SignedBytes { get; init; }

    public required byte[] Signature { get; init; }

    /// <exception cref="AuthMethodException">
    /// The token is malformed. The message consists of the context and Consul's error text.
    /// </exception>
    public static SignedToken Parse(string text, string context = "error parsing token")
    {
        try
        {
            // Tokens come from files, which may have line breaks.
            var parts = string.Concat(text.Split()).Split('.');
            AuthMethodException.ThrowIf(parts.Length != 3, "square/go-jose: compact JWS format must have three parts");
            var decoded = Array.ConvertAll(parts, DecodeBase64Url);
            var header = ForeignJson.Read(decoded[0]);
            AuthMethodException.ThrowIf(
                header["crit"].Value is not null,
                "critical header extensions are not supported"
            );
            return new SignedToken
            {
                Algorithm = header["alg"].Text,
                KeyId = header["kid"].Text,
                Payload = decoded[1],
                SignedBytes = Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}"),
                Signature = decoded[2],
            };
        }
        catch (AuthMethodException malformed)
        {
            throw malformed.In(context);
        }
    }

    /// <summary>
    /// Decodes base64url without padding. Unlike .NET's decoder for it, this ignores the unused bits at the end, as Go
    /// does.
    /// </summary>
    /// <exception cref="AuthMethodException">The text is malformed.</exception>
    public static byte[] DecodeBase64Url(string text)
    {
        var illegal = text.AsSpan().IndexOfAnyExcept(Alphabet);
        return illegal >= 0 || text.Length % 4 == 1
            ? throw new AuthMethodException(
                $"illegal base64 data at input byte {(illegal >= 0 ? illegal : text.Length - 1)}"
            )
            : GoBase64.Decode(
                Encoding.ASCII.GetBytes(
                    text.Replace('-', '+').Replace('_', '/').PadRight((text.Length + 3) / 4 * 4, '=')
                )
            );
    }
}
