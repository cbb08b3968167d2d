using Praetor.Agent.Checks;
using Praetor.Model.Catalog;

namespace Praetor.Probes.OSServices;

/// <summary>
/// Queries a service's status through its System V init script, which compatible init systems also provide.
/// </summary>
/// <param name="directory">The directory that contains the scripts.</param>
/// <remarks>
/// https://refspecs.linuxfoundation.org/LSB_5.0.0/LSB-Core-generic/LSB-Core-generic/iniscrptact.html: exit code 0 means
/// that the service runs.
/// </remarks>
internal sealed class InitScripts(string directory) : InitSystem
{
    private const int NotRunningCode = 3;

    /// <inheritdoc/>
    public override IReadOnlyList<string> StatusCommand(string service) =>
        [Path.Join(directory, Path.GetFileName(service)), "status"];

    /// <inheritdoc/>
    public override ProbeResult ToResult(string service, int exitCode, string output) =>
        exitCode switch
        {
            0 => Running(service),
            NotRunningCode => NotRunning(HealthStatus.Critical, service, "not running"),
            _ => new ProbeResult(HealthStatus.Critical, output),
        };
}
