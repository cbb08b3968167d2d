using System.ComponentModel;
using System.Runtime.Versioning;
using System.ServiceProcess;
using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;

namespace Praetor.Probes.OSServices;

/// <summary>
/// Asks the service control manager of Windows whether a service runs. It needs no administrator privileges.
/// </summary>
[SupportedOSPlatform("windows")]
internal sealed class WindowsServiceProbe : ICheckProbe
{
    // ERROR_SERVICE_DOES_NOT_EXIST of winerror.h.
    private const int DoesNotExist = 1060;

    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.OSService;

    /// <inheritdoc/>
    public ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken) =>
        ValueTask.FromResult(Query(request.Type.OSService));

    private static ProbeResult Query(string name)
    {
        try
        {
            using var service = new ServiceController(name);
            return service.Status switch
            {
                ServiceControllerStatus.Running => InitSystem.Running(name),
                ServiceControllerStatus.Stopped => InitSystem.NotRunning(HealthStatus.Critical, name, "stopped"),
                ServiceControllerStatus.Paused => InitSystem.NotRunning(HealthStatus.Critical, name, "paused"),
                _ => InitSystem.NotRunning(HealthStatus.Warning, name, "changing its state"),
            };
        }
        catch (Exception failure) when (failure is InvalidOperationException or Win32Exception)
        {
            var cause = failure.GetBaseException();
            var reason = cause is Win32Exception { NativeErrorCode: DoesNotExist }
                ? "does not exist"
                : $"cannot be queried: {cause.Message}";
            return new ProbeResult(HealthStatus.Critical, $"Service {GoQuote.Quote(name)} {reason}");
        }
    }
}
