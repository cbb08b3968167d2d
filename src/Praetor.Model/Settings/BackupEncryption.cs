namespace Praetor.Model.Settings;

/// <summary>
/// The setting that encrypts the leader's backups. It is not a field of the plan, because <c>settings backups</c> and
/// restores replace the whole plan, and because it also applies to a plan in a server's configuration.
/// </summary>
public static class BackupEncryption
{
    /// <summary>The system metadata has this key while the encryption is on.</summary>
    public const string MetadataKey = "praetor-backup-encryption";
}
