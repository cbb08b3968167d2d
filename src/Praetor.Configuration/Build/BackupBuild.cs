using Praetor.Configuration.Keys;
using Praetor.Foundation.Backups;

namespace Praetor.Configuration.Build;

/// <summary>Reads and checks the block <c>backups</c>.</summary>
internal static class BackupBuild
{
    /// <summary>
    /// Returns null if the block is missing, or has only <c>enabled</c> or the access key for the stored plan. Any
    /// other block without a location is an error, because the operator expects backups.
    /// </summary>
    public static BackupPlan? Read(ConfigReader read, List<ConfigProblem> problems)
    {
        var credentials = ReadCredentials(read);
        var hasPlan = BackupKeys.Group.All.Any(key =>
            read.IsSet(key)
            && key != BackupKeys.Enabled
            && key != BackupKeys.AccessKeyId
            && key != BackupKeys.SecretAccessKey
        );
        if (!hasPlan && credentials.AccessKeyId.Length > 0 == credentials.SecretAccessKey.Length > 0)
        {
            return null;
        }

        var place = credentials with
        {
            DirectoryPath = read.Get(BackupKeys.LocalPath),
            Bucket = read.Get(BackupKeys.Bucket),
            KeyPrefix = read.Get(BackupKeys.KeyPrefix),
            Region = read.Get(BackupKeys.Region),
            Endpoint = read.Get(BackupKeys.Endpoint),
            ForcesPathStyle = read.Get(BackupKeys.ForcePathStyle),
            IsEncrypted = read.Get(BackupKeys.Encryption),
            KmsKey = read.Get(BackupKeys.KmsKey),
        };
        var plan = new BackupPlan(place, read.Get(BackupKeys.Interval).ToTimeSpan(), read.Get(BackupKeys.Retain));
        if (plan.Fault() is { } fault)
        {
            problems.Add(new ConfigProblem($"backups: {fault}", "backups"));
        }

        return plan;
    }

    /// <summary>Returns a <c>BackupPlace</c> that has only the configured access key.</summary>
    public static BackupPlace ReadCredentials(ConfigReader read) =>
        new()
        {
            AccessKeyId = read.Get(BackupKeys.AccessKeyId),
            SecretAccessKey = read.Get(BackupKeys.SecretAccessKey),
        };
}
