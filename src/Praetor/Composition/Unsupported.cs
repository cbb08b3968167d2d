using Praetor.Configuration;

namespace Praetor.Composition;

/// <summary>
/// Rejects settings that this build cannot support. Ignoring such a setting would mislead the operator, for example
/// about the agent's security or cluster membership.
/// </summary>
internal static class Unsupported
{
    /// <summary>Returns the error that prevents the start, or null.</summary>
    public static string? Validate(AgentConfig config) =>
        config switch
        {
            { Logging.EnableSyslog: true } when OperatingSystem.IsWindows() =>
                "enable_syslog: Windows has no syslog; use log_file",
            _ => null,
        };
}
