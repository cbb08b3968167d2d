using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Ids;

namespace Praetor.Model.Recovery;

/// <summary>
/// Writes and opens the header of an age file (https://age-encryption.org/v1) for an X25519 recipient, which is the
/// recovery key. <see cref="AgeEncryptingStream"/> and <see cref="AgeReader"/> handle the rest of the file.
/// </summary>
public static class AgeHeader
{
    private const string Version = "age-encryption.org/v1";
    private const string RecipientType = "X25519";
    private const int FileKeyBytes = 16;
    private const int BodyColumns = 64;

    // The key that wraps a file key is used only once, so the format prescribes a nonce of zeros.
    private static readonly byte[] ZeroNonce = new byte[12];

    /// <param name="publicKey">A key for which <see cref="RecoveryKey.IsPublicKey"/> is true.</param>
    public static AgeEnvelope Create(string publicKey, IEntropy entropy)
    {
        var recipient = Convert.FromHexString(publicKey);
        var fileKey = Draw(FileKeyBytes);
        var ephemeralKey = Draw(Hpke.KeyBytes);
        var share = Hpke.GetPublicKey(ephemeralKey);
        var agreed =
            Hpke.Agree(ephemeralKey, recipient) ?? throw new ArgumentException("Invalid key.", nameof(publicKey));
        var body = new byte[FileKeyBytes + AgeChunks.TagBytes];
        using var cipher = CreateWrapping(agreed, [.. share, .. recipient]);
        cipher.Encrypt(ZeroNonce, fileKey, body.AsSpan(0, FileKeyBytes), body.AsSpan(FileKeyBytes));
        var signed = $"{Version}\n-> {RecipientType} {Encode(share)}\n{Encode(body)}\n---";
        var header = Encoding.ASCII.GetBytes($"{signed} {Encode(ComputeMac(fileKey, signed))}\n");
        return new AgeEnvelope(header, fileKey, Draw(AgeChunks.NonceBytes));

        byte[] Draw(int count)
        {
            var bytes = new byte[count];
            entropy.Fill(bytes);
            return bytes;
        }
    }

    /// <param name="fileKey">Empty unless the outcome is <see cref="AgeOutcome.Opened"/>.</param>
    public static AgeOutcome Open(byte[] header, RecoveryKey key, out byte[] fileKey)
    {
        fileKey = [];
        var text = Encoding.Latin1.GetString(header);
        if (
            text.Split('\n') is not [Version, .. var lines, ['-', '-', '-', ' ', .. var macText], ""]
            || Decode(macText) is not { Length: SHA256.HashSizeInBytes } mac
            || ParseStanzas(lines) is not { } stanzas
        )
        {
            return AgeOutcome.Damaged;
        }

        // The format requires a reader to skip the recipients of other types.
        foreach (var (arguments, body) in stanzas.Where(static it => it.Arguments[0] == RecipientType))
        {
            if (
                arguments is not [_, var shareText]
                || Decode(shareText) is not { Length: Hpke.KeyBytes } share
                || body.Length != FileKeyBytes + AgeChunks.TagBytes
                || Hpke.Agree(key.PrivateKey, share) is not { } agreed
            )
            {
                return AgeOutcome.Damaged;
            }

            if (Unwrap(agreed, [.. share, .. Hpke.GetPublicKey(key.PrivateKey)], body) is not { } unwrapped)
            {
                continue;
            }

            if (!CryptographicOperations.FixedTimeEquals(mac, ComputeMac(unwrapped, text[..^(macText.Length + 2)])))
            {
                return AgeOutcome.Damaged;
            }

            fileKey = unwrapped;
            return AgeOutcome.Opened;
        }

        return AgeOutcome.OtherKey;
    }

    /// <summary>A stanza is a line of arguments, and a body whose last line is the first one that is not full.</summary>
    private static List<(string[] Arguments, byte[] Body)>? ParseStanzas(string[] lines)
    {
        List<(string[], byte[])> stanzas = [];
        for (var first = 0; first < lines.Length; )
        {
            var last = Array.FindIndex(lines, first + 1, static it => it.Length != BodyColumns);
            if (
                lines[first].Split(' ') is not ["->", .. { Length: > 0 } arguments]
                || arguments.Any(static it => it.Length == 0 || it.AsSpan().ContainsAnyExceptInRange('!', '~'))
                || last < 0
                || lines[last].Length > BodyColumns
                || Decode(string.Concat(lines[(first + 1)..(last + 1)])) is not { } body
            )
            {
                return null;
            }

            stanzas.Add((arguments, body));
            first = last + 1;
        }

        return stanzas;
    }

    private static byte[]? Unwrap(byte[] agreed, byte[] salt, byte[] body)
    {
        var fileKey = new byte[FileKeyBytes];
        using var cipher = CreateWrapping(agreed, salt);
        try
        {
            cipher.Decrypt(ZeroNonce, body.AsSpan(0, FileKeyBytes), body.AsSpan(FileKeyBytes), fileKey);
            return fileKey;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    private static ChaCha20Poly1305 CreateWrapping(byte[] agreed, byte[] salt) =>
        AgeChunks.CreateCipher(DeriveKey(agreed, salt, $"{Version}/{RecipientType}"));

    private static byte[] ComputeMac(byte[] fileKey, string signed) =>
        HMACSHA256.HashData(DeriveKey(fileKey, [], "header"), Encoding.ASCII.GetBytes(signed));

    private static byte[] DeriveKey(byte[] secret, byte[] salt, string label) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, 32, salt, Encoding.ASCII.GetBytes(label));

    private static string Encode(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    /// <summary>Accepts only canonical base64 without padding, so that a header has exactly one encoding.</summary>
    private static byte[]? Decode(string text)
    {
        var bytes = new byte[text.Length];
        return
            Convert.TryFromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '='), bytes, out var length)
            && Encode(bytes[..length]) == text
            ? bytes[..length]
            : null;
    }
}

/// <summary>The result of <see cref="AgeHeader.Open"/>.</summary>
public enum AgeOutcome
{
    Damaged,

    /// <summary>The file was encrypted for another key. Damage to the wrapped file key looks the same.</summary>
    OtherKey,

    Opened,
}
