using System.Security.Cryptography;
using System.Text;

namespace Praetor.Foundation.Ids;

/// <summary>Checks IDs that clients send.</summary>
public static class UuidText
{
    private const int Length = 36;
    private const int Dashes = 4;

    /// <summary>Whether it is 32 hexadecimal digits in groups of 8, 4, 4, 4 and 12.</summary>
    public static bool IsValid(string id) =>
        id.Length == Length
        && id.Index()
            .All(static it => it.Index is 8 or 13 or 18 or 23 ? it.Item == '-' : char.IsAsciiHexDigit(it.Item));

    /// <summary>
    /// Returns Consul's error for a lookup with a malformed UUID, or null. The dashes may be at any position.
    /// </summary>
    /// <param name="id">What was sent.</param>
    /// <param name="kind">What is looked up: <c>acl policy</c>.</param>
    public static string? ValidateLookup(string id, string kind) =>
        ValidateFormat(id) is { } fault ? $"failed {kind} lookup: index error: {fault}" : null;

    private static string? ValidateFormat(string id)
    {
        var dashes = id.Count(static letter => letter == '-');
        if (id.Length != Length)
        {
            return "UUID must be 36 characters";
        }

        if (dashes > Dashes)
        {
            return $"UUID should have maximum of 4 \"-\"; got {dashes}";
        }

        if ((id.Length - dashes) % 2 != 0)
        {
            return "UUID (without hyphens) must be even length";
        }

        if (id.EnumerateRunes().FirstOrDefault(IsForeign) is { Value: not 0 } foreign)
        {
            return $"Invalid UUID: encoding/hex: invalid byte: U+{foreign.Value:X4} '{foreign}'";
        }

        return null;
    }

    private static bool IsForeign(Rune letter) =>
        letter.Value != '-' && !(letter.IsAscii && char.IsAsciiHexDigit((char)letter.Value));

    /// <summary>Derives a UUID from the first half of the text's SHA-256 hash.</summary>
    public static string Derive(string text) =>
        new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 16), bigEndian: true).ToString();
}
