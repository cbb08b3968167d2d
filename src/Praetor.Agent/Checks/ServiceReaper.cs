using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Registration;

namespace Praetor.Agent.Checks;

/// <summary>Deregisters services that were critical for longer than <c>deregister_critical_service_after</c>.</summary>
internal sealed partial class ServiceReaper(
    LocalState local,
    Registrar registrar,
    CheckRunner runner,
    CheckSettings settings,
    TimeProvider time,
    ILogger<ServiceReaper> logger
)
{
    /// <summary>Periodically deregisters overdue services until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(settings.ReapInterval, time, stopping);
            foreach (var id in CriticalServices.Overdue(local.View, settings, runner.Now))
            {
                // Check again, because the service may have recovered during the previous removal. Each removal waits
                // for the catalog, which takes seconds without a leader.
                var isOverdue = false;
                var fault = await registrar.DeregisterServiceIfAsync(id, () => isOverdue = IsOverdue(id), stopping);
                if (fault is not null)
                {
                    LogNotRemoved(logger, id, fault.Text);
                }
                else if (isOverdue)
                {
                    LogRemoved(logger, id);
                }
            }
        }
    }

    private bool IsOverdue(string id) =>
        local.View.GetChecks(id).Any(check => CriticalServices.IsOverdue(check, settings, runner.Now));

    [LoggerMessage(
        LogLevel.Information,
        "Service has been critical for too long and is deregistered: service={Service}"
    )]
    private static partial void LogRemoved(ILogger logger, string service);

    [LoggerMessage(
        LogLevel.Error,
        "Service has been critical for too long, but could not be deregistered: service={Service} error={Fault}"
    )]
    private static partial void LogNotRemoved(ILogger logger, string service, string fault);
}
