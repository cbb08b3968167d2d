using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Logging;

namespace Praetor.Agent.Telemetry;

/// <summary>Sends a packet to a metrics server.</summary>
/// <exception cref="IOException">The server is unreachable, and the packet is lost.</exception>
public delegate ValueTask SendMetrics(ReadOnlyMemory<byte> packet, CancellationToken cancellationToken);

/// <summary>Where metrics are sent; null where nothing is configured.</summary>
/// <param name="Statsd">The statsd server.</param>
/// <param name="Statsite">The statsite server.</param>
/// <param name="Dogstatsd">The DogStatsD server.</param>
public sealed record MetricServers(SendMetrics? Statsd, SendMetrics? Statsite, SendMetrics? Dogstatsd);

/// <summary>
/// Sends the agent's metrics to the configured servers once a second. Delivery is best effort, as with statsd over UDP.
/// The agent neither buffers nor retries.
/// </summary>
public sealed partial class MetricSender
{
    // The servers usually aggregate over ten seconds. Fewer, larger batches would make their sums fluctuate.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // A server that is slow or gone must not hold up the others for long.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly AgentTelemetry _telemetry;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly List<Destination> _destinations = [];

    public MetricSender(
        AgentTelemetry telemetry,
        TelemetryConfig config,
        MetricServers servers,
        TimeProvider time,
        ILogger<MetricSender> logger
    )
    {
        (_telemetry, _time, _logger) = (telemetry, time, logger);
        Add("statsd", servers.Statsd, tags: null);
        Add("statsite", servers.Statsite, tags: null);
        Add("dogstatsd", servers.Dogstatsd, config.DogstatsdTags);

        void Add(string name, SendMetrics? send, IReadOnlyList<string>? tags)
        {
            if (send is not null)
            {
                _destinations.Add(new Destination(name, send, tags, new RateLimitedLog(time, LogInterval)));
            }
        }
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        while (_destinations.Count > 0)
        {
            await Task.Delay(Interval, _time, stopping);
            var changes = _telemetry.TakeChanges();
            foreach (var destination in _destinations)
            {
                await SendAsync(destination, changes, stopping);
            }
        }
    }

    private async ValueTask SendAsync(
        Destination destination,
        IReadOnlyList<MetricChange> changes,
        CancellationToken stopping
    )
    {
        var packets = new StatsdPackets(destination.Tags);
        foreach (var change in changes)
        {
            // DogStatsD already knows the host that a metric comes from.
            foreach (var name in _telemetry.ListNames(change.Metric, withHost: destination.Tags is null))
            {
                packets.Add(name, change);
            }
        }

        using var slow = new CancellationTokenSource(Timeout, _time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, stopping);
        try
        {
            foreach (var packet in packets.Take())
            {
                await destination.Send(packet, ended.Token);
            }
        }
        catch (IOException failure)
        {
            Report(destination, failure.Message);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            Report(destination, "the server did not respond in time");
        }
    }

    private void Report(Destination destination, string reason)
    {
        if (destination.Failures.IsDue(out var suppressed))
        {
            LogNotSent(_logger, destination.Name, reason, suppressed);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Metrics were not sent: server={Server} error={Reason} failed_since_last_line={Suppressed}"
    )]
    private static partial void LogNotSent(ILogger logger, string server, string reason, long suppressed);

    private sealed record Destination(
        string Name,
        SendMetrics Send,
        IReadOnlyList<string>? Tags,
        RateLimitedLog Failures
    );
}
