using System.Globalization;
using System.Net.Sockets;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Logging;

namespace Praetor.Composition;

/// <summary>Reports to systemd if systemd runs the agent as a service. See sd_notify(3).</summary>
internal sealed partial class SystemdService(ILogger<SystemdService> logger)
{
    private static readonly SystemdNotifier Notifier = new();
    private static readonly ServiceState Alive = new("WATCHDOG=1");
    private static readonly ServiceState NeedsTime = new("EXTEND_TIMEOUT_USEC=90000000");
    private static readonly TimeSpan ExtensionPeriod = TimeSpan.FromSeconds(30);

    // systemd terminates the agent only after it has missed this many notices in a row.
    private const int NoticesPerTimeout = 4;

    // Timers reject periods below a millisecond and above 49 days.
    private const long PeriodMillisecondsMin = 10;
    private const long PeriodMillisecondsMax = 60_000;

    /// <summary>
    /// The exit code after a signal has stopped an agent that did not leave the cluster. Consul exits with 1, which
    /// systemd would report as a failure of the service.
    /// </summary>
    public static int ExitCodeAfterSignal => Notifier.IsEnabled ? 0 : 1;

    /// <summary>
    /// Tells systemd that the agent is ready. Consul omits this notification when there is nothing to join, and systemd
    /// then terminates Consul.
    /// </summary>
    public void ReportReady() => Notify(ServiceState.Ready);

    /// <summary>
    /// Extends systemd's start timeout until the timer is disposed. Otherwise systemd would terminate a server whose
    /// Raft log takes more than 90 seconds to load, and would do so again at every restart.
    /// </summary>
    public ITimer ExtendStartTimeout() =>
        TimeProvider.System.CreateTimer(_ => Notify(NeedsTime), null, ExtensionPeriod, ExtensionPeriod);

    /// <summary>Sends periodic watchdog notifications if the unit sets <c>WatchdogSec</c>.</summary>
    public async Task RunWatchdogAsync(CancellationToken stopping)
    {
        var timeout = Environment.GetEnvironmentVariable("WATCHDOG_USEC");
        if (!long.TryParse(timeout, CultureInfo.InvariantCulture, out var microseconds))
        {
            return;
        }

        var period = Math.Clamp(microseconds / 1000 / NoticesPerTimeout, PeriodMillisecondsMin, PeriodMillisecondsMax);
        while (true)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(period), TimeProvider.System, stopping);
            Notify(Alive);
        }
    }

    private void Notify(ServiceState state)
    {
        try
        {
            Notifier.Notify(state);
        }
        catch (SocketException failure)
        {
            LogNotNotified(logger, state, failure.Message);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "systemd did not receive a notice, and may terminate the agent: notice={Notice} error={Reason}"
    )]
    private static partial void LogNotNotified(ILogger logger, ServiceState notice, string reason);
}
