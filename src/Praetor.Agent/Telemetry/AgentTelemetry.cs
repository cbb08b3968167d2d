using System.Diagnostics.Metrics;
using Praetor.Configuration;
using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// Collects the agent's metrics. Components create their meters here, and the API reads the reports. Thread-safe.
/// </summary>
/// <remarks>See docs/internals/telemetry.md.</remarks>
public sealed class AgentTelemetry : IMeterFactory
{
    /// <summary>
    /// The meter for the standard process metrics. Only Prometheus gets them, and their names have no prefix.
    /// </summary>
    public const string ProcessMeter = "process";

    /// <summary>Each report covers ten seconds, as in Consul.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    // An idle series is kept for at least this long, so that its graph continues. It is then removed, so that the
    // labels of deleted services do not fill the memory.
    private static readonly TimeSpan IdleMin = TimeSpan.FromMinutes(10);

    private readonly TelemetryConfig _config;
    private readonly string _hostName;
    private readonly TimeProvider _time;
    private readonly DateTimeOffset _started;
    private readonly MetricRegistry _registry;
    private volatile MetricNames _names;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly MetricCollector _collector;
    private readonly LoadHistory _load;
    private TaskCompletionSource<MetricReport?> _next = NewCompletion();
    private DateTimeOffset _began;
    private MetricReport? _last;

    /// <param name="config">The configuration; only its filter can change later.</param>
    /// <param name="time">The clock.</param>
    public AgentTelemetry(TelemetryConfig config, string hostName, TimeProvider time)
    {
        (_config, _hostName, _time) = (config, hostName, time);
        _names = new MetricNames(config, hostName);
        _registry = new MetricRegistry(
            keepsDistributions: config.HasReader,
            metric => metric.IsOfProcess || _names.Get(metric).Any()
        );
        _collector = new MetricCollector(_registry);
        _load = new LoadHistory(_registry, Interval);
        _started = time.GetUtcNow();
        _began = RoundDownToInterval(_started);
    }

    /// <summary>Measures memory and disk at the end of each interval.</summary>
    public Func<LoadSample> MeasureMachine { get; init; } = static () => LoadSample.Empty;

    /// <inheritdoc/>
    public Meter Create(MeterOptions options) => _registry.Create(options);

    /// <summary>
    /// Declares the Consul metrics that this agent does not measure. Call it after all components have created their
    /// meters.
    /// </summary>
    public void DeclareUnmeasured()
    {
        var measured = _registry.Families.Select(static metric => metric.Name).ToHashSet(StringComparer.Ordinal);
        UnmeasuredMetrics.Declare(Create(new MeterOptions("praetor.unmeasured")), measured.Contains);
    }

    /// <summary>Applies the metrics filter of a reloaded configuration.</summary>
    public void Apply(TelemetryConfig config)
    {
        _names = new MetricNames(
            _config with
            {
                PrefixRules = config.PrefixRules,
                AllowsByDefault = config.AllowsByDefault,
            },
            _hostName
        );
        _registry.ReportingChanged();
    }

    /// <summary>The report for the last complete interval, or a partial report during the first interval.</summary>
    public MetricReport Latest()
    {
        _registry.Observe();
        lock (_gate)
        {
            if (_last is { } last)
            {
                return last;
            }

            _collector.Read();
            return _collector.Report(_names, _began, Interval);
        }
    }

    /// <summary>Returns this agent's load samples from the last hour.</summary>
    public AgentLoad CopyLoad(NodeConfig node)
    {
        lock (_gate)
        {
            return new AgentLoad
            {
                Node = node.Name,
                Server = node.Server,
                Samples = _load.Copy(),
            };
        }
    }

    /// <summary>All metrics in the format of Prometheus; null if the configuration does not enable it.</summary>
    public string? PrometheusText()
    {
        if (_config.PrometheusRetention <= TimeSpan.Zero)
        {
            return null;
        }

        _registry.Observe();
        lock (_gate)
        {
            _collector.Read();
            return _collector.PrometheusText(_names, (int)Math.Ceiling(_config.PrometheusRetention / Interval));
        }
    }

    /// <summary>Encodes all metrics as an OpenTelemetry (OTLP) export request.</summary>
    /// <param name="resource">The OpenTelemetry resource attributes.</param>
    public byte[] OtlpRequest(IReadOnlyDictionary<string, string> resource)
    {
        _registry.Observe();
        var metrics = new OtlpMetrics(_started, _time.GetUtcNow());
        lock (_gate)
        {
            _collector.Read();
            _collector.AddTo(metrics, _names);
            return metrics.ToRequest(resource);
        }
    }

    /// <summary>Returns the measurements since the last call, so there must be only one caller.</summary>
    internal IReadOnlyList<MetricChange> TakeChanges()
    {
        _registry.Observe();
        lock (_gate)
        {
            _collector.Read();
            return _collector.TakeChanges();
        }
    }

    /// <summary>The full names of a metric; empty if it is not reported.</summary>
    internal IEnumerable<string> ListNames(MetricFamily metric, bool withHost) => _names.Get(metric, withHost);

    /// <summary>Waits until the current interval has ended; null if the agent stops before.</summary>
    public Task<MetricReport?> NextAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return _next.Task.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Ends all waits for reports: the agent is about to stop.</summary>
    public void EndWaits()
    {
        lock (_gate)
        {
            _next.TrySetResult(null);
        }
    }

    /// <summary>Completes one interval after another until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(Rest(), _time, stopping);
            EndInterval();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _registry.Dispose();

    private void EndInterval()
    {
        // This runs outside the lock, because it invokes the callbacks of observable instruments.
        _registry.Observe();
        var machine = MeasureMachine();
        lock (_gate)
        {
            _collector.Read();
            var report = _collector.Report(_names, _began, Interval);
            _load.Add(machine with { Time = (_began + Interval).ToUnixTimeSeconds() });
            _collector.BeginInterval((int)(Max(IdleMin, _config.PrometheusRetention) / Interval));
            // The timer may fire slightly early, which must not repeat the interval.
            (_last, _began) = (report, RoundDownToInterval(_time.GetUtcNow() + TimeSpan.FromSeconds(1)));
            if (_next.TrySetResult(report))
            {
                _next = NewCompletion();
            }
        }
    }

    /// <summary>The time that remains in the current interval.</summary>
    private TimeSpan Rest()
    {
        lock (_gate)
        {
            var rest = _began + Interval - _time.GetUtcNow();
            // If the clock was set back, wait for one interval. The next interval follows the new clock.
            return rest > Interval ? Interval : Max(rest, TimeSpan.Zero);
        }
    }

    private static DateTimeOffset RoundDownToInterval(DateTimeOffset now) =>
        new(now.Ticks - (now.Ticks % Interval.Ticks), now.Offset);

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TaskCompletionSource<MetricReport?> NewCompletion() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}
