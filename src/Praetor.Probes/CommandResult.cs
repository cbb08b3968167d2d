using System.Globalization;
using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Probes;

/// <summary>The result of a check's command, on this host or in a container.</summary>
/// <param name="ExitCode">Null if the command could not start or did not finish.</param>
/// <param name="Output">The command's output, or the reason why there is no exit code.</param>
internal readonly record struct CommandResult(int? ExitCode, string Output)
{
    /// <summary>The command exited. A truncated output starts with a note that says how many bytes were kept.</summary>
    public static CommandResult Ended(int exitCode, TailBuffer output) =>
        new(
            exitCode,
            output.Total <= output.BytesMax
                ? output.ToString()
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"Captured {output.BytesMax} of {output.Total} bytes\n...\n{output}"
                )
        );

    /// <summary>The command exceeded the check's timeout. Its output shows where it hung.</summary>
    public static CommandResult TimedOut(GoDuration timeout, string output = "") =>
        Failed($"Timed out ({timeout}) running check" + (output.Length > 0 ? $"\n\n{output}" : ""));

    /// <summary>The command could not be run.</summary>
    public static CommandResult Failed(string reason) => new(null, reason);

    /// <summary>The result of the check: exit code 0 is passing, 1 a warning, anything else critical.</summary>
    public ProbeResult ToProbeResult() =>
        new(
            ExitCode switch
            {
                0 => HealthStatus.Passing,
                1 => HealthStatus.Warning,
                _ => HealthStatus.Critical,
            },
            Output
        );
}
