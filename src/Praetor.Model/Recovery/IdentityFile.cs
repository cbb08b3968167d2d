using System.Security.Cryptography;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Recovery;

/// <summary>
/// Encrypts and decrypts the <see cref="ClusterIdentity"/> that is stored beside a snapshot.
/// docs/decisions/0018-a-recovery-key.md describes the format, and explains why the file cannot be forged.
/// </summary>
public static class IdentityFile
{
    /// <summary>A file has about 2 KB. A reader stops at this length, so a longer file counts as damaged.</summary>
    public const int BytesMax = 1 << 20;

    private static ReadOnlySpan<byte> Format => "praetor-identity1\n"u8;

    /// <param name="publicKey">A key for which <see cref="RecoveryKey.IsPublicKey"/> is true.</param>
    /// <param name="snapshotHash">The SHA-256 hash of the snapshot file.</param>
    public static byte[] Seal(ClusterIdentity identity, string publicKey, byte[] snapshotHash, IEntropy entropy)
    {
        var recipient = Convert.FromHexString(publicKey);
        var ephemeralKey = new byte[Hpke.KeyBytes];
        entropy.Fill(ephemeralKey);
        byte[] header = [.. Format, .. recipient, .. snapshotHash];
        return [.. header, .. Hpke.Seal(recipient, ephemeralKey, [.. Format], header, WireRecords.Encode(identity))];
    }

    /// <param name="identity">Empty unless the outcome is <see cref="IdentityOutcome.Opened"/>.</param>
    public static IdentityOutcome Open(byte[] file, RecoveryKey key, byte[] snapshotHash, out ClusterIdentity identity)
    {
        identity = ClusterIdentity.Empty;
        var headerBytes = Format.Length + Hpke.KeyBytes + SHA256.HashSizeInBytes;
        if (file.Length < headerBytes || !file.AsSpan().StartsWith(Format))
        {
            return IdentityOutcome.Damaged;
        }

        if (!file.AsSpan(Format.Length).StartsWith(Hpke.GetPublicKey(key.PrivateKey)))
        {
            return IdentityOutcome.OtherKey;
        }

        var header = file[..headerBytes];
        if (!Hpke.TryOpen(key.PrivateKey, [.. Format], header, file[headerBytes..], out var plaintext))
        {
            return IdentityOutcome.Damaged;
        }

        if (!header.AsSpan().EndsWith(snapshotHash))
        {
            return IdentityOutcome.OtherSnapshot;
        }

        try
        {
            // Anyone can encrypt to the public key, but only a server can put the CA's private key into the plaintext.
            var claimed = WireRecords.Decode<ClusterIdentity>(plaintext);
            if (RecoveryKey.ComputeFingerprint(claimed.CAKey) != key.CAFingerprint)
            {
                return IdentityOutcome.Forged;
            }

            identity = claimed;
            return IdentityOutcome.Opened;
        }
        catch (WireFormatException)
        {
            return IdentityOutcome.Forged;
        }
    }
}

/// <summary>The result of <see cref="IdentityFile.Open"/>.</summary>
public enum IdentityOutcome
{
    Damaged,

    /// <summary>The file was encrypted for another recovery key.</summary>
    OtherKey,

    /// <summary>The snapshot was changed, or belongs to another backup.</summary>
    OtherSnapshot,

    /// <summary>The file's author did not have the CA key that the recovery key identifies.</summary>
    Forged,

    Opened,
}
