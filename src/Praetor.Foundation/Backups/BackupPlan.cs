namespace Praetor.Foundation.Backups;

/// <summary>When backups are taken, and how many are kept.</summary>
/// <param name="Place">Where they are kept.</param>
/// <param name="Interval">From the beginning of a good backup to that of the next one.</param>
/// <param name="Retain">How many are kept; 0 keeps all.</param>
public sealed record BackupPlan(BackupPlace Place, TimeSpan Interval, int Retain)
{
    // Each backup is a snapshot of Raft, and a write.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromSeconds(1);

    /// <summary>Why the plan would give no backups; null if it is valid.</summary>
    public string? Fault()
    {
        if (Interval < IntervalMin)
        {
            return "the interval must be at least 1s";
        }

        return Retain < 0 ? "retain cannot be negative" : Place.Fault();
    }
}
