namespace Praetor.Cli.Snapshots;

/// <summary>What the commands for snapshots have in common.</summary>
internal static class SnapshotFiles
{
    /// <summary>The error for a number of arguments other than one.</summary>
    public static string CountFault(int count) =>
        count == 0 ? "Missing FILE argument" : $"Too many arguments (expected 1, got {count})";
}
