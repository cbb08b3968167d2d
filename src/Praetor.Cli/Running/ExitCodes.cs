using Praetor.Model.Catalog;

namespace Praetor.Cli.Running;

/// <summary>The exit codes of the process.</summary>
public static class ExitCodes
{
    public const int Success = 0;

    /// <summary>Wrong arguments, or the command failed.</summary>
    public const int Failure = 1;

    /// <summary>The command succeeded, but found nothing to show.</summary>
    public const int Nothing = 2;

    /// <summary>The command ran on other nodes, and failed on one of them.</summary>
    public const int FailedRemotely = 2;

    /// <summary>The child of <c>lock</c> failed, and <c>-child-exit-code</c> is set.</summary>
    public const int ChildFailed = 2;

    /// <summary>There is no such command. Shells use the same code.</summary>
    public const int UnknownCommand = 127;

    /// <summary>For the statuses of checks or findings: 0 if all pass, 3 if one is critical, and otherwise 2.</summary>
    internal static int FromWorstStatus(IEnumerable<string> statuses) =>
        statuses
            .Select(static it =>
                it == HealthStatus.Passing ? Success
                : HealthStatus.IsDown(it) ? 3
                : 2
            )
            .DefaultIfEmpty()
            .Max();
}
