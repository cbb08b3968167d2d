using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Telemetry;

/// <summary>Keeps a few figures from each interval for the charts of the web UI. Not thread-safe.</summary>
internal sealed class LoadHistory(MetricRegistry registry, TimeSpan interval)
{
    // 360 samples, about 35 KB.
    private static readonly TimeSpan Length = TimeSpan.FromHours(1);

    private readonly Queue<LoadSample> _samples = new();

    public IReadOnlyList<LoadSample> Copy() => [.. _samples];

    /// <summary>Adds a sample for the interval that is ending.</summary>
    /// <param name="machine">Provides the timestamp, and the memory and disk usage.</param>
    public void Add(LoadSample machine)
    {
        if (_samples.Count >= Length / interval)
        {
            _samples.Dequeue();
        }

        var commits = GetTotal("raft.commitTime");
        _samples.Enqueue(
            machine with
            {
                HttpRequests = GetTotal("api.http").Count / interval.TotalSeconds,
                RpcRequests = GetTotal("rpc.request").Sum / interval.TotalSeconds,
                DnsRequests = GetTotal("dns.domain_query").Count / interval.TotalSeconds,
                CommitMilliseconds = commits.Count > 0 ? commits.Mean : 0,
                CommitMillisecondsMax = commits.Count > 0 ? commits.WithExtremes().Max : 0,
                Watchers = (long)
                    FindSeries("rpc.queries_blocking")
                        .Concat(FindSeries("grpc.server.streams"))
                        .Select(static it => it.Level)
                        .Where(double.IsFinite)
                        .Sum(),
            }
        );
    }

    private Tally GetTotal(string name) =>
        FindSeries(name).Aggregate(Tally.Empty, static (sum, series) => sum.Plus(series.Interval.Total));

    private IEnumerable<MetricSeries> FindSeries(string name) =>
        registry.Families.Where(metric => metric.Name == name).SelectMany(static metric => metric.Series);
}
