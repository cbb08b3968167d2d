using Praetor.Agent.Local;

namespace Praetor.Agent.Checks;

/// <summary>Finds the services that were critical for longer than <c>deregister_critical_service_after</c>.</summary>
internal static class CriticalServices
{
    /// <summary>The IDs of the services to remove, each once.</summary>
    /// <param name="view">The agent's services and checks.</param>
    /// <param name="settings">Contains the minimum for that timeout.</param>
    /// <param name="now">Time since the agent's start.</param>
    public static IReadOnlyList<string> Overdue(LocalView view, CheckSettings settings, TimeSpan now)
    {
        var overdue = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var entry in view.LiveChecks)
        {
            if (IsOverdue(entry, settings, now))
            {
                overdue.Add(entry.Check.ServiceID);
            }
        }

        return [.. overdue];
    }

    /// <summary>Whether a check is a reason to remove its service.</summary>
    public static bool IsOverdue(CheckEntry entry, CheckSettings settings, TimeSpan now) =>
        entry is { CriticalSince: { } since, Type.DeregisterCriticalServiceAfter: { Nanoseconds: > 0 } after }
        && entry.Check.ServiceID.Length > 0
        && now - since > Later(after.ToTimeSpan(), settings.RemovalMin);

    private static TimeSpan Later(TimeSpan left, TimeSpan right) => left > right ? left : right;
}
