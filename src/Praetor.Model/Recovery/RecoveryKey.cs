using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Recovery;

/// <summary>The operator's secret, which opens the <see cref="IdentityFile"/> of a backup.</summary>
/// <param name="privateKey">An X25519 key, which is any <see cref="PrivateKeyBytes"/> random bytes.</param>
/// <param name="caFingerprint">From <see cref="ComputeFingerprint"/>.</param>
public sealed class RecoveryKey(byte[] privateKey, string caFingerprint)
{
    public const string Prefix = "praetor-recovery1-";
    public const int PrivateKeyBytes = Hpke.KeyBytes;

    // A forger needs a second preimage, for which 128 bits are enough.
    private const int FingerprintBytes = 16;

    public string Text => $"{Prefix}{Convert.ToHexStringLower(privateKey)}-{caFingerprint}";

    /// <summary>The same private key in the form that the program <c>age</c> reads.</summary>
    public string AgeIdentity => Bech32.Encode("AGE-SECRET-KEY-", privateKey);

    public PublicRecoveryKey Public => new() { PublicKey = DerivePublicKey(privateKey), CAFingerprint = caFingerprint };

    internal byte[] PrivateKey => privateKey;

    internal string CAFingerprint => caFingerprint;

    /// <summary>Null if the text is not a complete recovery key.</summary>
    public static RecoveryKey? Parse(string text) =>
        text.StartsWith(Prefix, StringComparison.Ordinal)
        && text[Prefix.Length..].Split('-') is [var key, var fingerprint]
        && IsHex(key, PrivateKeyBytes)
        && IsHex(fingerprint, FingerprintBytes)
            ? new RecoveryKey(Convert.FromHexString(key), fingerprint)
            : null;

    public static string DerivePublicKey(byte[] privateKey) => Convert.ToHexStringLower(Hpke.GetPublicKey(privateKey));

    public static bool IsPublicKey(string text) =>
        IsHex(text, Hpke.KeyBytes) && Hpke.IsPublicKey(Convert.FromHexString(text));

    public static bool IsFingerprint(string text) => IsHex(text, FingerprintBytes);

    /// <summary>
    /// Hashes the PEM text of the servers' private CA key. A hash of the certificate would not authenticate an identity
    /// file, because anyone can copy the certificate into a forged file.
    /// </summary>
    public static string ComputeFingerprint(string caKey)
    {
        var text = Prefix + string.Concat(caKey.Where(static it => !char.IsWhiteSpace(it)));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, FingerprintBytes);
    }

    private static bool IsHex(string text, int bytes) =>
        text.Length == 2 * bytes && text.All(char.IsAsciiHexDigitLower);
}

/// <summary>The part of a recovery key that the cluster stores. It is not secret.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PublicRecoveryKey
{
    /// <summary>The X25519 public key, as 64 lowercase hexadecimal digits.</summary>
    public string PublicKey { get; init; } = "";

    /// <summary>Identifies the key of the servers' CA. The recovery key is valid only for that CA.</summary>
    public string CAFingerprint { get; init; } = "";
}
