using Praetor.Configuration.Keys;
using Praetor.Foundation.Backups;

namespace Praetor.Configuration.Build;

/// <summary>Reads and checks the block <c>backups</c>.</summary>
internal static class BackupBuild
{
    // Each backup is a snapshot of Raft, and a write.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Null if no key of the block is set. A block without a place is an error: its operator expects backups.
    /// </summary>
    public static BackupPlan? Read(ConfigReader read, List<ConfigProblem> problems)
    {
        if (!BackupKeys.Group.All.Any(read.IsSet))
        {
            return null;
        }

        var place = new BackupPlace
        {
            Folder = read.Get(BackupKeys.LocalPath),
            Bucket = read.Get(BackupKeys.Bucket),
            KeyPrefix = read.Get(BackupKeys.KeyPrefix),
            Region = read.Get(BackupKeys.Region),
            Endpoint = read.Get(BackupKeys.Endpoint),
            ForcesPathStyle = read.Get(BackupKeys.ForcePathStyle),
            IsEncrypted = read.Get(BackupKeys.Encryption),
            KmsKey = read.Get(BackupKeys.KmsKey),
            AccessKeyId = read.Get(BackupKeys.AccessKeyId),
            SecretAccessKey = read.Get(BackupKeys.SecretAccessKey),
        };
        var plan = new BackupPlan(place, read.Get(BackupKeys.Interval).ToTimeSpan(), read.Get(BackupKeys.Retain));
        var fault =
            plan.Interval < IntervalMin ? "the interval must be at least 1s"
            : plan.Retain < 0 ? "retain cannot be negative"
            : place.Fault();
        if (fault is not null)
        {
            problems.Add(new ConfigProblem($"backups: {fault}", "backups"));
        }

        return plan;
    }
}
