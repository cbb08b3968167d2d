using System.Security.Cryptography;
using System.Text;
using Praetor.Consensus;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Wire;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.Model.Versions;
using Praetor.Server.Rotation;
using Praetor.State;

namespace Praetor.Server.Backups;

/// <summary>Reads the cluster's public recovery key, and encrypts the cluster's identity for a backup.</summary>
internal sealed class BackupIdentity(StateStore store, ServerSettings settings, ServerSeams seams)
{
    public const string MetadataKey = "praetor-recovery-key";

    /// <summary>
    /// A CA from <c>machine ca new</c> has its own record, whose key ends in the CA's fingerprint. During a rotation, the
    /// leadership can thus move between servers with different CAs.
    /// </summary>
    public const string KeyPrefixForCA = "praetor-recovery-key/";

    /// <summary>
    /// Null if the cluster has no recovery key for this server's CA. For example, a snapshot of another cluster brings
    /// that cluster's key, whose owner must not get the CA of this cluster.
    /// </summary>
    public string? PublicKey =>
        Stored?.Split(' ') is [var key, var fingerprint] && fingerprint == CAFingerprint && RecoveryKey.IsPublicKey(key)
            ? key
            : null;

    public bool HasUnusableKey => CAFingerprint is not null && Stored is not null && PublicKey is null;

    /// <summary>Null if this server has no identity to back up, because it lacks the CA key or a gossip key.</summary>
    public string? CAFingerprint =>
        seams is { CAKey: { } key, Lan.PrimaryKey: not null } ? RecoveryKey.ComputeFingerprint(key) : null;

    private string? Stored => Read(KeyPrefixForCA + CAFingerprint) ?? Read(MetadataKey);

    public static SystemMetadataRequest BuildCommandForCA(PublicRecoveryKey key) =>
        BuildCommand(KeyPrefixForCA + key.CAFingerprint, key);

    /// <summary>Replaces the record that this server prefers.</summary>
    public SystemMetadataRequest BuildCommand(PublicRecoveryKey key) =>
        Read(KeyPrefixForCA + key.CAFingerprint) is null ? BuildCommand(MetadataKey, key) : BuildCommandForCA(key);

    /// <summary>Whether the cluster has what the encryption of backups needs.</summary>
    public bool CanEncrypt(StateView state) =>
        PublicKey is not null && state.ClusterVersion.Version >= ClusterVersions.V2;

    /// <summary>Creates the envelope of an encrypted backup. A backup never falls back to plaintext.</summary>
    /// <exception cref="IOException">The public key is null.</exception>
    public AgeEnvelope CreateEnvelope(string? publicKey) =>
        publicKey is not null && seams.Entropy is { } entropy
            ? AgeHeader.Create(publicKey, entropy)
            : throw new IOException(
                "backups must be encrypted, but the cluster has no usable recovery key. Run `praetor settings recovery-key -replace`, or `praetor settings backup-encryption off`"
            );

    /// <summary>
    /// Hashes the keys whose rotation makes earlier backups unusable for a recovery. Returns an empty string if there
    /// is no recovery key.
    /// </summary>
    public string HashKeys()
    {
        if (PublicKey is not { } publicKey)
        {
            return "";
        }

        string?[] keys =
        [
            publicKey,
            store.View().CARoots(null).ActiveRootID,
            seams.Lan.PrimaryKey,
            .. seams.Lan.Keys.Order(StringComparer.Ordinal),
            .. seams.Tls().CACertificates,
            .. Read(TokenCutoff.MetadataKey) is { } cutoff ? [cutoff] : Array.Empty<string>(),
        ];
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', keys))));
    }

    /// <summary>The content of the snapshot's identity file; null without a recovery key.</summary>
    /// <param name="peers">Only Raft peers are listed, because any member can claim to be a server in gossip.</param>
    public byte[]? Seal(string? publicKey, byte[] snapshotHash, ServerConfiguration peers)
    {
        if (publicKey is null || seams is not { CAKey: { } caKey, Entropy: { } entropy })
        {
            return null;
        }

        var servers = new SortedList<string, string>(StringComparer.Ordinal);
        foreach (var member in seams.Lan.View.Members)
        {
            if (
                ServerMember.From(member.Name, member.Address, member.Tags) is { } server
                && peers.Servers.Any(it => it.Id.Value == server.Id && it.Address == server.Address.Address)
            )
            {
                servers[member.Name] = server.Address.Address;
            }
        }

        var identity = new ClusterIdentity
        {
            Datacenter = settings.Datacenter,
            Domain = settings.Domain,
            CACertificates = string.Concat(seams.Tls().CACertificates),
            CAKey = caKey,
            GossipKeys = seams.Lan.Keys,
            Servers = servers,
            Time = GoTime.From(seams.Time.GetUtcNow()) with { Nanoseconds = 0 },
        };
        return IdentityFile.Seal(identity, publicKey, snapshotHash, entropy);
    }

    private static SystemMetadataRequest BuildCommand(string metadataKey, PublicRecoveryKey key) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = metadataKey, Value = $"{key.PublicKey} {key.CAFingerprint}" },
        };

    private string? Read(string key) => store.View().SystemMetadata(null, key).Value?.Value;
}
