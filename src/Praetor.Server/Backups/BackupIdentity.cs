using System.Security.Cryptography;
using System.Text;
using Praetor.Consensus;
using Praetor.Foundation.Wire;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Recovery;
using Praetor.State;

namespace Praetor.Server.Backups;

/// <summary>Reads the cluster's public recovery key, and encrypts the cluster's identity for a backup.</summary>
internal sealed class BackupIdentity(StateStore store, ServerSettings settings, ServerSeams seams)
{
    public const string MetadataKey = "praetor-recovery-key";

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

    private string? Stored => store.View().SystemMetadata(null, MetadataKey).Value?.Value;

    public static SystemMetadataRequest BuildCommand(PublicRecoveryKey key) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = $"{key.PublicKey} {key.CAFingerprint}" },
        };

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
        ];
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', keys))));
    }

    /// <summary>The content of the snapshot's identity file; null without a recovery key.</summary>
    /// <param name="peers">Only Raft peers are listed, because any member can claim to be a server in gossip.</param>
    public byte[]? Seal(byte[] snapshotHash, ServerConfiguration peers)
    {
        if (PublicKey is not { } publicKey || seams is not { CAKey: { } caKey, Entropy: { } entropy })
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
}
