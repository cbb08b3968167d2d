using System.Security.Cryptography;
using Org.BouncyCastle.Math.EC.Rfc7748;

namespace Praetor.Model.Recovery;

/// <summary>
/// Encrypts one message to a public key with Hybrid Public Key Encryption (RFC 9180, section 6.1). It has only the base
/// mode, with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256 and AES-128-GCM. Bouncy Castle for C# has no HPKE, and
/// that of .NET 11 is experimental, so this class combines their primitives.
/// </summary>
internal static class Hpke
{
    public const int KeyBytes = 32;

    private const int TagBytes = 16;

    private static ReadOnlySpan<byte> KemSuite => "HPKE-v1KEM\x00\x20"u8;

    private static ReadOnlySpan<byte> Suite => "HPKE-v1HPKE\x00\x20\x00\x01\x00\x01"u8;

    public static byte[] GetPublicKey(byte[] privateKey)
    {
        var publicKey = new byte[KeyBytes];
        X25519.GeneratePublicKey(privateKey, 0, publicKey, 0);
        return publicKey;
    }

    /// <summary>Rejects a point of small order, with which anyone could decrypt (section 7.1.4).</summary>
    public static bool IsPublicKey(byte[] key) => key.Length == KeyBytes && Agree(new byte[KeyBytes], key) is not null;

    /// <summary>Returns the encapsulated key, followed by the ciphertext.</summary>
    /// <param name="ephemeralKey">Random bytes that are never used again.</param>
    public static byte[] Seal(byte[] publicKey, byte[] ephemeralKey, byte[] info, byte[] associated, byte[] plaintext)
    {
        var encapsulated = GetPublicKey(ephemeralKey);
        var agreed = Agree(ephemeralKey, publicKey) ?? throw new ArgumentException("Invalid key.", nameof(publicKey));
        var (key, nonce) = KeySchedule(agreed, [.. encapsulated, .. publicKey], info);
        var ciphertext = new byte[plaintext.Length];
        var tag = new byte[TagBytes];
        using var aes = new AesGcm(key, TagBytes);
        aes.Encrypt(nonce, plaintext, ciphertext, tag, associated);
        return [.. encapsulated, .. ciphertext, .. tag];
    }

    /// <summary>Returns false if the message is for another key, or if any input was changed.</summary>
    public static bool TryOpen(byte[] privateKey, byte[] info, byte[] associated, byte[] message, out byte[] plaintext)
    {
        plaintext = [];
        if (message.Length < KeyBytes + TagBytes || Agree(privateKey, message[..KeyBytes]) is not { } agreed)
        {
            return false;
        }

        var (key, nonce) = KeySchedule(agreed, [.. message[..KeyBytes], .. GetPublicKey(privateKey)], info);
        plaintext = new byte[message.Length - KeyBytes - TagBytes];
        using var aes = new AesGcm(key, TagBytes);
        try
        {
            aes.Decrypt(nonce, message.AsSpan(KeyBytes..^TagBytes), message.AsSpan(^TagBytes), plaintext, associated);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }

    /// <summary>The X25519 function. Returns null for a public key of small order.</summary>
    public static byte[]? Agree(byte[] privateKey, byte[] publicKey)
    {
        var agreed = new byte[KeyBytes];
        return X25519.CalculateAgreement(privateKey, 0, publicKey, 0, agreed, 0) ? agreed : null;
    }

    /// <summary><c>ExtractAndExpand</c> of section 4.1, followed by <c>KeySchedule</c> of section 5.1.</summary>
    private static (byte[] Key, byte[] Nonce) KeySchedule(byte[] agreed, byte[] kemContext, byte[] info)
    {
        const byte BaseMode = 0;
        var shared = Expand(KemSuite, Extract(KemSuite, [], "eae_prk"u8, agreed), "shared_secret"u8, kemContext, 32);
        byte[] context =
        [
            BaseMode,
            .. Extract(Suite, [], "psk_id_hash"u8, []),
            .. Extract(Suite, [], "info_hash"u8, info),
        ];
        var secret = Extract(Suite, shared, "secret"u8, []);
        return (Expand(Suite, secret, "key"u8, context, 16), Expand(Suite, secret, "base_nonce"u8, context, 12));
    }

    private static byte[] Extract(ReadOnlySpan<byte> suite, byte[] salt, ReadOnlySpan<byte> label, byte[] input) =>
        HKDF.Extract(HashAlgorithmName.SHA256, [.. suite, .. label, .. input], salt);

    private static byte[] Expand(
        ReadOnlySpan<byte> suite,
        byte[] key,
        ReadOnlySpan<byte> label,
        byte[] info,
        byte length
    ) => HKDF.Expand(HashAlgorithmName.SHA256, key, length, [0, length, .. suite, .. label, .. info]);
}
