using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Telemetry;
using Praetor.Processes.Self;
using static System.FormattableString;

namespace Praetor.Composition;

/// <summary>
/// Prints the metrics of the last interval to standard error after each SIGUSR1, in the format of Consul's telemetry
/// documentation.
/// </summary>
internal sealed partial class MetricDump(AgentTelemetry telemetry, ChannelReader<bool> requests, ILogger logger)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await requests.ReadAsync(stopping);
            var text = Encoding.UTF8.GetBytes(Format(telemetry.Latest()));
            try
            {
                // A write to a full pipe cannot be cancelled, and must not keep the agent from stopping.
                using var error = StandardStreams.OpenErrorLog();
                await error.WriteAsync(text, stopping).AsTask().WaitAsync(stopping);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                LogNotPrinted(logger, failure.Message);
            }
        }
    }

    private static string Format(MetricReport report)
    {
        var time = Invariant($"{report.Began.UtcDateTime:yyyy-MM-dd HH:mm:ss} +0000 UTC");
        IEnumerable<string> lines =
        [
            .. report.Gauges.Select(it => Line('G', it.Name, it.Labels, Invariant($"{it.Level:F3}"))),
            .. report.Counters.Select(it => Line('C', it.Name, it.Labels, Format(it.Tally))),
            .. report.Samples.Select(it => Line('S', it.Name, it.Labels, Format(it.Tally))),
        ];
        return string.Concat(lines);

        string Line(char kind, string name, IEnumerable<KeyValuePair<string, string>> labels, string value)
        {
            // Clients choose some labels, such as the names of services, and must not be able to forge lines.
            var flat = string.Join('.', labels.Select(static it => it.Value).Prepend(name))
                .Select(static it => it is ' ' or ':' || char.IsControl(it) ? '_' : it);
            return $"[{time}][{kind}] '{string.Concat(flat)}': {value}\n";
        }
    }

    private static string Format(Tally tally)
    {
        var spread = Invariant(
            $"Min: {tally.Min:F3} Mean: {tally.Mean:F3} Max: {tally.Max:F3} Stddev: {tally.StandardDeviation:F3} "
        );
        return Invariant($"Count: {tally.Count} {(tally.Min < tally.Max ? spread : "")}Sum: {tally.Sum:F3}");
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The agent cannot print its metrics to standard error. Read them from /v1/agent/metrics: error={Error}"
    )]
    private static partial void LogNotPrinted(ILogger logger, string error);
}
