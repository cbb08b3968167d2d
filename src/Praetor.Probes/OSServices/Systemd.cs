using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Probes.OSServices;

/// <summary>Queries systemd through <c>systemctl</c>.</summary>
/// <param name="program">The command: <c>systemctl</c>.</param>
/// <remarks>https://www.freedesktop.org/software/systemd/man/latest/systemctl.html (<c>show</c>)</remarks>
internal sealed class Systemd(string program) : InitSystem
{
    private const string LoadState = "LoadState=";
    private const string ActiveState = "ActiveState=";

    /// <inheritdoc/>
    public override IReadOnlyList<string> StatusCommand(string service) =>
        [program, "show", "--property=LoadState,ActiveState", "--", service];

    /// <inheritdoc/>
    public override ProbeResult ToResult(string service, int exitCode, string output)
    {
        if (exitCode != 0 || FindValue(output, ActiveState) is not { } state)
        {
            return new ProbeResult(HealthStatus.Critical, output);
        }

        return FindValue(output, LoadState) == "not-found"
            ? new ProbeResult(HealthStatus.Critical, $"Service {GoQuote.Quote(service)} does not exist")
            : state switch
            {
                "active" or "reloading" or "refreshing" => Running(service),
                "activating" or "deactivating" or "maintenance" => NotRunning(HealthStatus.Warning, service, state),
                _ => NotRunning(HealthStatus.Critical, service, state),
            };
    }

    private static string? FindValue(string output, string name) =>
        output
            .Split('\n')
            .FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal))
            ?[name.Length..].TrimEnd();
}
