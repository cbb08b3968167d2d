namespace Praetor.Foundation.Backups;

/// <summary>When backups are taken, and how many are kept.</summary>
/// <param name="Place">Where they are kept.</param>
/// <param name="Interval">The time from the start of a successful backup to the start of the next one.</param>
/// <param name="Retain">How many are kept; 0 keeps all.</param>
public sealed record BackupPlan(BackupPlace Place, TimeSpan Interval, int Retain)
{
    // Each backup costs a Raft snapshot and a write.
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
