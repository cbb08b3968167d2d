using Praetor.Model.ExternalChecks;
using Praetor.Model.Operations;
using Praetor.Model.Settings;
using Praetor.Model.Versions;
using Praetor.Server.Backups;
using Praetor.Server.ChangeStreams;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Journal;
using Praetor.Server.Machines;
using Praetor.Server.Rotation;
using Praetor.State;

namespace Praetor.Server.Snapshots;

/// <summary>Says where a record comes from after a restore.</summary>
internal enum RestoreRule
{
    /// <summary>The snapshot's record replaces the cluster's record.</summary>
    Restored,

    /// <summary>The cluster keeps its record, or continues to have none.</summary>
    Kept,

    /// <summary>The cluster keeps its recovery key, unless that key is missing or belongs to another CA.</summary>
    KeptIfUsable,

    /// <summary>A held version stays held. Otherwise the snapshot's version applies, without its hold.</summary>
    KeptIfHeld,

    /// <summary>The key is a prefix. The cluster keeps its records, and also gets those of the snapshot.</summary>
    Merged,

    /// <summary>The leader writes a new value after the restore.</summary>
    Renewed,
}

/// <summary>
/// Decides what survives a restore. The table has a row for each of Praetor's own records in the system metadata. All
/// other records come from the snapshot, except for revoked tokens.
/// </summary>
/// <remarks>
/// <c>init -restore</c> applies the same rules to a new cluster, which has nothing to keep, and then pauses the
/// backups. <c>RestoreRulesTests</c> compares the table with the sources and with docs/reference/backups.md.
/// </remarks>
internal static class RestoreRules
{
    public static IReadOnlyList<(string Key, RestoreRule Rule)> Table { get; } =
    [
        (BackupPlans.MetadataKey, RestoreRule.Restored),
        (BackupPlans.PausedKey, RestoreRule.Kept),
        (BackupRecords.MetadataKey, RestoreRule.Restored),
        (BackupIdentity.MetadataKey, RestoreRule.KeptIfUsable),
        (BackupIdentity.KeyPrefixForCA, RestoreRule.Merged),
        (BackupEncryption.MetadataKey, RestoreRule.Merged),
        (BackupPlans.UnencryptedKey, RestoreRule.Restored),
        (TokenCutoff.MetadataKey, RestoreRule.Merged),
        (VersionRecord.MetadataKey, RestoreRule.KeptIfHeld),
        (Revocations.KeyPrefix, RestoreRule.Merged),
        (KeptKeys.MetadataKey, RestoreRule.Restored),
        (ExternalCheckSetting.MetadataKey, RestoreRule.Restored),
        (PassRecords.KeyPrefix, RestoreRule.Restored),
        (HistoryEpochs.MetadataKey, RestoreRule.Renewed),
    ];

    /// <summary>Copies the surviving records of the current state into the state of a snapshot.</summary>
    /// <returns>Whether the snapshot's state has changed.</returns>
    public static bool Apply(StateStore snapshot, StateView current, bool hasUsableRecoveryKey)
    {
        var saved = snapshot.View();
        var changes = Table
            .SelectMany(row => FindSurvivors(row.Key, row.Rule))
            .Where(it => it.Entry?.Value != saved.SystemMetadata(null, it.Key).Value?.Value)
            .ToList();
        var revoked = saved
            .AclTokens()
            .Where(it => Revocations.IsRevoked(it, current) || Revocations.IsRevoked(it, saved))
            .ToList();
        if (changes.Count == 0 && revoked.Count == 0)
        {
            return false;
        }

        using var transaction = snapshot.Begin(Math.Max(snapshot.SavedAt, 1));
        foreach (var (key, entry) in changes)
        {
            if (entry is null)
            {
                transaction.DeleteSystemMetadata(key);
            }
            else
            {
                transaction.SetSystemMetadata(entry);
            }
        }

        revoked.ForEach(token => transaction.DeleteAclToken(token.AccessorID));
        transaction.Commit();
        return true;

        IEnumerable<(string Key, SystemMetadataEntry? Entry)> FindSurvivors(string key, RestoreRule rule) =>
            rule switch
            {
                RestoreRule.Kept => [Keep(key)],
                RestoreRule.KeptIfUsable when hasUsableRecoveryKey => [Keep(key)],
                RestoreRule.KeptIfHeld when current.ClusterVersion.IsHeld => [Keep(key)],
                RestoreRule.KeptIfHeld when saved.ClusterVersion is { IsHeld: true } held =>
                [
                    (key, held.ChangeTo(held.Level, isHeld: false).Entry),
                ],
                RestoreRule.Merged => current
                    .ListSystemMetadata()
                    .Where(it => it.Key.StartsWith(key, StringComparison.Ordinal))
                    .Select(it => Keep(it.Key)),
                _ => [],
            };

        (string, SystemMetadataEntry?) Keep(string key) => (key, current.SystemMetadata(null, key).Value);
    }
}
