using Praetor.Foundation.Wire;

namespace Praetor.Cli.Output;

/// <summary>Prints times as Consul's commands do.</summary>
internal static class TimeText
{
    /// <summary>As Go prints a time in UTC.</summary>
    public static string Format(GoTime time) =>
        (time with { OffsetMinutes = GoTime.Utc }).ToString().Replace('T', ' ').TrimEnd('Z') + " +0000 UTC";
}
