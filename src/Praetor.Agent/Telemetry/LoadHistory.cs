using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Telemetry;

/// <summary>A few figures of each interval, for the charts of the console. Not thread-safe.</summary>
internal sealed class LoadHistory(MetricRegistry registry, TimeSpan interval)
{
    // 360 samples, about 35 KB.
    private static readonly TimeSpan Length = TimeSpan.FromHours(1);

    private readonly Queue<LoadSample> _samples = new();

    public IReadOnlyList<LoadSample> Copy() => [.. _samples];

    /// <summary>Adds what the collector has read of the interval that ends now.</summary>
    /// <param name="machine">Has the time, the memory and the disk.</param>
    public void Add(LoadSample machine)
    {
        if (_samples.Count >= Length / interval)
        {
            _samples.Dequeue();
        }

        var commits = TotalOf("raft.commitTime");
        _samples.Enqueue(
            machine with
            {
                HttpRequests = TotalOf("api.http").Count / interval.TotalSeconds,
                RpcRequests = TotalOf("rpc.request").Sum / interval.TotalSeconds,
                DnsRequests = TotalOf("dns.domain_query").Count / interval.TotalSeconds,
                CommitMilliseconds = commits.Count > 0 ? commits.Mean : 0,
                CommitMillisecondsMax = commits.Count > 0 ? commits.WithExtremes().Max : 0,
                Watchers = (long)
                    SeriesOf("rpc.queries_blocking")
                        .Concat(SeriesOf("grpc.server.streams"))
                        .Select(static it => it.Level)
                        .Where(double.IsFinite)
                        .Sum(),
            }
        );
    }

    private Tally TotalOf(string name) =>
        SeriesOf(name).Aggregate(Tally.Empty, static (sum, series) => sum.Plus(series.Interval.Total));

    private IEnumerable<MetricSeries> SeriesOf(string name) =>
        registry.Families.Where(metric => metric.Name == name).SelectMany(static metric => metric.Series);
}
