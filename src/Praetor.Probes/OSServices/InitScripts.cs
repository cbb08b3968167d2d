using Praetor.Agent.Checks;
using Praetor.Model.Catalog;

namespace Praetor.Probes.OSServices;

/// <summary>
/// The scripts of System V's init, and of those that took its place: each tells the status of its service.
/// </summary>
/// <param name="folder">Where they are.</param>
/// <remarks>
/// https://refspecs.linuxfoundation.org/LSB_5.0.0/LSB-Core-generic/LSB-Core-generic/iniscrptact.html: exit code 0 means
/// that the service runs.
/// </remarks>
internal sealed class InitScripts(string folder) : InitSystem
{
    private const int NotRunningCode = 3;

    /// <inheritdoc/>
    public override IReadOnlyList<string> StatusCommand(string service) =>
        [Path.Join(folder, Path.GetFileName(service)), "status"];

    /// <inheritdoc/>
    public override ProbeResult ResultOf(string service, int exitCode, string output) =>
        exitCode switch
        {
            0 => Running(service),
            NotRunningCode => NotRunning(HealthStatus.Critical, service, "not running"),
            _ => new ProbeResult(HealthStatus.Critical, output),
        };
}
