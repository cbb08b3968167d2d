using System.Runtime.InteropServices;
using System.Threading.Channels;
using Praetor.Configuration;
using Praetor.Processes.Self;

namespace Praetor.Composition;

/// <summary>
/// Handles the signals that an operator sends to the agent. It is created before all other parts, so that a signal
/// during startup takes effect as early as possible. Any thread may read its properties.
/// </summary>
/// <remarks>
/// SIGHUP reloads the configuration. SIGINT and SIGTERM stop the agent. The settings <c>skip_leave_on_interrupt</c> and
/// <c>leave_on_terminate</c> decide whether it first leaves its gossip pools. A second signal aborts a leave in
/// progress. On Linux, SIGUSR1 prints the metrics.
/// </remarks>
internal sealed class AgentSignals : IDisposable
{
    private const PosixSignal User1OnLinux = (PosixSignal)10;

    private readonly CancellationTokenSource _leave = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Channel<bool> _reloads = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private readonly Channel<bool> _metricDumps = Channel.CreateBounded<bool>(1);
    private readonly List<PosixSignalRegistration> _registrations = [];

    // Both are false until the configuration is loaded, because there is no gossip pool to leave yet.
    private volatile bool _leavesOnInterrupt;
    private volatile bool _leavesOnTerminate;

    public AgentSignals(bool ownsProcess = true)
    {
        OwnsProcess = ownsProcess;
        if (!ownsProcess)
        {
            return;
        }

        SignalDispositions.RestoreInterrupt();
        SignalDispositions.RestoreHangup();
        _registrations =
        [
            // On Windows this signal means that the console was closed.
            On(PosixSignal.SIGHUP, OperatingSystem.IsWindows() ? Terminate : () => _reloads.Writer.TryWrite(true)),
            On(PosixSignal.SIGINT, Interrupt),
            On(PosixSignal.SIGTERM, Terminate),
        ];
        if (OperatingSystem.IsLinux())
        {
            _registrations.Add(On(User1OnLinux, () => _metricDumps.Writer.TryWrite(true)));
        }
    }

    /// <summary>False for an <see cref="EmbeddedAgent"/>: the signals and the heap belong to another program.</summary>
    public bool OwnsProcess { get; }

    /// <summary>Cancelled when the agent must leave its gossip pools and then exit.</summary>
    public CancellationToken Leave => _leave.Token;

    /// <summary>Cancelled when the agent must exit without waiting for other members.</summary>
    public CancellationToken Stop => _stop.Token;

    /// <summary>Has an item when the configuration must be loaded again. Only one reader may use it.</summary>
    public ChannelReader<bool> Reloads => _reloads.Reader;

    /// <summary>Has an item when the agent must print its metrics. It has one reader.</summary>
    public ChannelReader<bool> MetricDumps => _metricDumps.Reader;

    /// <summary>Sets which signals make the agent leave its pools.</summary>
    public void Configure(NodeConfig config)
    {
        _leavesOnInterrupt = !config.SkipLeaveOnInterrupt;
        _leavesOnTerminate = config.LeaveOnTerminate;
    }

    /// <summary>Does what SIGINT does. Stopping the Windows service has this effect too.</summary>
    public void Interrupt() => End(_leavesOnInterrupt);

    public void Dispose()
    {
        foreach (var registration in _registrations)
        {
            registration.Dispose();
        }

        _leave.Dispose();
        _stop.Dispose();
    }

    private void Terminate() => End(_leavesOnTerminate);

    private void End(bool leaves)
    {
        if (leaves && !_leave.IsCancellationRequested)
        {
            _leave.Cancel();
        }
        else
        {
            _stop.Cancel();
        }
    }

    private static PosixSignalRegistration On(PosixSignal signal, Action act) =>
        PosixSignalRegistration.Create(
            signal,
            context =>
            {
                context.Cancel = true;
                act();
            }
        );
}
