namespace Praetor.Cli.Debugging;

/// <summary>What <c>debug</c> can record.</summary>
internal static class DebugTargets
{
    /// <summary>All targets, in display order.</summary>
    public static readonly IReadOnlyList<string> All = ["metrics", "logs", "pprof", "host", "agent", "members"];

    /// <summary>Whether a target is recorded over the duration, and not once.</summary>
    public static bool TakesTime(string target) => target is "metrics" or "logs" or "pprof";

    /// <summary>The targets of the flag <c>-capture</c>; all if it is not given.</summary>
    /// <param name="unknown">The first unknown target; null if there is none.</param>
    public static IReadOnlyList<string> Parse(IReadOnlyList<string> given, out string? unknown)
    {
        // "cluster" is the old name of "members".
        var names = given.Select(static name => name == "cluster" ? "members" : name).Distinct().ToList();
        unknown = names.Find(static name => !All.Contains(name));
        return names.Count == 0 ? All : names;
    }
}
