using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Telemetry;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Model;
using Praetor.Platform.Machine;
using Praetor.Platform.Network;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>
/// Sets up the metrics of the agent, its process and its host, and sends them to the configured sinks.
/// </summary>
internal sealed class NodeTelemetry : IDisposable
{
    // How long the agent's start may wait for the DogStatsD server.
    private static readonly TimeSpan ConnectMax = TimeSpan.FromSeconds(5);

    private readonly TelemetryConfig _config;
    private readonly SortedList<string, string> _resource;
    private readonly RuntimeMetrics _runtime;
    private readonly ProcessMetrics? _process;
    private readonly HostMetrics? _host;
    private readonly OtlpEndpoint? _otlpMetrics;
    private readonly Uri? _tracesAddress;
    private readonly MetricSocket? _statsd;
    private readonly MetricSocket? _statsite;
    private readonly MetricSocket? _dogstatsd;
    private SpanExport? _spans;

    public NodeTelemetry(AgentConfig config)
    {
        var otlp = OtlpConfig.Read(Environment.GetEnvironmentVariable);
        _config = config.Telemetry with { OtlpAddress = otlp.Metrics };
        var hostName = new MachineNetwork().HostName;
        Metrics = new AgentTelemetry(_config, hostName, TimeProvider.System)
        {
            MeasureMachine = () => HostReport.Measure(config),
        };
        Metrics
            .Create(new MeterOptions("praetor.agent"))
            .CreateObservableGauge(
                "version",
                static () =>
                    new Measurement<long>(
                        1,
                        KeyValuePair.Create<string, object?>("version", Release.ConsulVersion),
                        KeyValuePair.Create<string, object?>("pre_release", "")
                    ),
                unit: null,
                "Always 1; the label names the version of Consul that this agent reports to clients"
            );
        _runtime = new RuntimeMetrics(Metrics);
        _process =
            _config.PrometheusRetention > TimeSpan.Zero
                ? new ProcessMetrics(Metrics, AgentTelemetry.ProcessMeter)
                : null;
        _host = _config.MeasuresHost
            ? new HostMetrics(Metrics, config.Node.DataDirectory is { Length: > 0 } data ? data : "/")
            : null;
        _resource = new SortedList<string, string>(StringComparer.Ordinal)
        {
            ["host.name"] = hostName,
            ["service.instance.id"] = config.Node.Name,
            ["service.name"] = "consul",
            ["service.namespace"] = config.Node.Datacenter,
        };
        // A variable for the whole host must not change how the agent identifies itself.
        OtlpVariables
            .ParsePairs(Environment.GetEnvironmentVariable("OTEL_RESOURCE_ATTRIBUTES"))
            .ForEach(it => _resource.TryAdd(it.Name, it.Value));
        _otlpMetrics = otlp.Metrics is { } metrics
            ? new OtlpEndpoint(metrics)
            {
                Headers = OtlpVariables.ReadHeaders(Environment.GetEnvironmentVariable, "METRICS"),
            }
            : null;
        _tracesAddress = otlp.Traces;
        _statsd = CreateSocket(_config.StatsdAddress, usesTcp: false);
        _statsite = CreateSocket(_config.StatsiteAddress, usesTcp: true);
        _dogstatsd = CreateSocket(_config.DogstatsdAddress, usesTcp: false);
    }

    /// <summary>The meter factory for all parts of the agent.</summary>
    public AgentTelemetry Metrics { get; }

    /// <summary>Reports when the agent's certificate for calls between agents and servers expires.</summary>
    public void Observe(AgentCertificates certificates) =>
        Metrics
            .Create(new MeterOptions("praetor.agent.tls"))
            .CreateObservableGauge(
                "agent.tls.cert.expiry",
                () =>
                    certificates.Current.Rpc.Certificate?.ValidUntil is { } end
                        ? (end - TimeProvider.System.GetUtcNow()).TotalSeconds
                        : double.NaN,
                "s",
                "Seconds until this agent's TLS certificate expires; not a number without one"
            );

    /// <summary>Starts sending metrics and traces to the configured sinks.</summary>
    /// <exception cref="StartException">
    /// The DogStatsD server is unreachable, and connection retries are disabled.
    /// </exception>
    public async ValueTask StartAsync(ILoggerFactory loggers, Background background, CancellationToken stopping)
    {
        if (_dogstatsd is not null && !_config.RetriesFailedConnection)
        {
            await ConnectAsync(_dogstatsd, stopping);
        }

        var sender = new MetricSender(
            Metrics,
            _config,
            new MetricServers(SendBy(_statsd), SendBy(_statsite), SendBy(_dogstatsd)),
            TimeProvider.System,
            loggers.CreateLogger<MetricSender>()
        );
        background.Run("metrics", sender.RunAsync, stopping);
        if (_otlpMetrics is not null)
        {
            var otlp = new OtlpSender(
                () => Metrics.OtlpRequest(_resource),
                _otlpMetrics.SendAsync,
                TimeProvider.System,
                NewFailures()
            );
            background.Run("otlp-metrics", otlp.RunAsync, stopping);
        }

        if (_tracesAddress is not null)
        {
            var failures = NewFailures();
            try
            {
                var headers = OtlpVariables
                    .ReadHeaders(Environment.GetEnvironmentVariable, "TRACES")
                    .Select(static it => $"{it.Name}={Uri.EscapeDataString(it.Value)}");
                var collector = new SpanCollector(_tracesAddress) { Headers = string.Join(',', headers) };
                _spans = new SpanExport(collector, _resource, Metrics, failures.Report);
            }
            catch (Exception failure) when (failure is NotSupportedException or ArgumentException or FormatException)
            {
                // Continue without traces. OpenTelemetry variables are often set for all programs on a host, and must
                // not prevent the agent from starting.
                var reason = failure is NotSupportedException ? failure.Message : "the OTLP headers are invalid";
                failures.Report($"no traces are sent: {reason}");
            }
        }

        OtlpFailures NewFailures() => new(TimeProvider.System, loggers.CreateLogger<OtlpFailures>());
    }

    public void Dispose()
    {
        _spans?.Dispose();
        _otlpMetrics?.Dispose();
        _statsd?.Dispose();
        _statsite?.Dispose();
        _dogstatsd?.Dispose();
        _host?.Dispose();
        _process?.Dispose();
        _runtime.Dispose();
        Metrics.Dispose();
    }

    private static async ValueTask ConnectAsync(MetricSocket socket, CancellationToken stopping)
    {
        using var slow = new CancellationTokenSource(ConnectMax);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, stopping);
        try
        {
            await socket.ConnectAsync(ended.Token);
        }
        catch (IOException failure)
        {
            throw new StartException($"failed to start telemetry: {failure.Message}");
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            throw new StartException(
                "failed to start telemetry: the DogStatsD server cannot be reached. Check telemetry.dogstatsd_addr"
            );
        }
    }

    private static MetricSocket? CreateSocket(string address, bool usesTcp) =>
        address.Length > 0 ? new MetricSocket(address, usesTcp) : null;

    private static SendMetrics? SendBy(MetricSocket? socket) => socket is null ? null : socket.SendAsync;
}
