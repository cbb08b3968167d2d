using System.Collections.Concurrent;
using System.Globalization;
using System.Text;

namespace Praetor.Proxy.Reporting;

/// <summary>The labels of one series of traffic metrics.</summary>
/// <param name="Direction">
/// <c>inbound</c> on an inbound listener or for a client with a mesh certificate; otherwise <c>outbound</c>.
/// </param>
/// <param name="Status">The HTTP status; null for a TCP connection.</param>
/// <param name="Outcome"><c>passed</c>, <c>denied</c>, <c>cancelled</c> or <c>failed</c>.</param>
internal readonly record struct TrafficSeries(
    string Direction,
    (string Source, string Destination) Services,
    int? Status,
    string Outcome
);

/// <summary>
/// Counts the traffic of a process, and writes it in Prometheus' text format. Any thread may count without a lock.
/// </summary>
internal sealed class TrafficMetrics(TimeProvider time)
{
    // About 2 MB. Later pairs of services are counted together, under the name `other`.
    private const int SeriesMax = 10_000;

    // Jobs with unique names would otherwise fill the table for good.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromHours(1);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromMinutes(1);

    private static readonly double[] BucketSeconds =
    [
        0.001,
        0.005,
        0.025,
        0.1,
        0.25,
        1,
        2.5,
        10,
        double.PositiveInfinity,
    ];

    private readonly ConcurrentDictionary<TrafficSeries, Counts> _series = [];
    private long _sweptAt = time.GetTimestamp();

    public void Count(TrafficSeries series, Traffic traffic)
    {
        var now = time.GetTimestamp();
        if (!_series.TryGetValue(series, out var counts))
        {
            ForgetIdleCallers(now);
            counts = _series.GetOrAdd(
                _series.Count < SeriesMax ? series : series with { Services = ("other", "other") },
                static (_, created) => new() { UsedAt = created },
                now
            );
        }

        Volatile.Write(ref counts.UsedAt, now);
        var duration = traffic.Duration;
        var bucket = Array.BinarySearch(BucketSeconds, duration.TotalSeconds);
        Interlocked.Increment(ref counts.Buckets[bucket >= 0 ? bucket : ~bucket]);
        Interlocked.Add(ref counts.Ticks, duration.Ticks);
        Interlocked.Add(ref counts.BytesReceived, traffic.BytesReceived);
        Interlocked.Add(ref counts.BytesSent, traffic.BytesSent);
    }

    /// <param name="openCount">How many accepted connections are open.</param>
    public string Text(int openCount)
    {
        ForgetIdleCallers(time.GetTimestamp());
        var all = _series
            .Select(static it => (it.Key.Status, Labels: FormatLabels(it.Key), Counts: it.Value))
            .OrderBy(static it => it.Labels, StringComparer.Ordinal)
            .ToList();
        var (requests, connections) = (
            all.FindAll(static it => it.Status is not null),
            all.FindAll(static it => it.Status is null)
        );
        var text = new StringBuilder();
        Family("requests_total", "counter", "Completed HTTP requests.");
        requests.ForEach(it => Sample("requests_total", it.Labels, it.Counts.Buckets.Sum()));
        Family(
            "request_duration_seconds",
            "histogram",
            "Time from receiving the request headers to the end of the response."
        );
        requests.ForEach(it => Histogram("request_duration_seconds", it.Labels, it.Counts));
        Family("connections_total", "counter", "TCP connections that have closed or were rejected.");
        connections.ForEach(it => Sample("connections_total", it.Labels, it.Counts.Buckets.Sum()));
        Family("received_bytes_total", "counter", "Bytes received from clients on TCP connections that have closed.");
        connections.ForEach(it => Sample("received_bytes_total", it.Labels, it.Counts.BytesReceived));
        Family("sent_bytes_total", "counter", "Bytes sent to clients on TCP connections that have closed.");
        connections.ForEach(it => Sample("sent_bytes_total", it.Labels, it.Counts.BytesSent));
        Family("open_connections", "gauge", "Accepted connections that are open.");
        return text.Append(CultureInfo.InvariantCulture, $"praetor_proxy_open_connections {openCount}\n").ToString();

        void Family(string name, string type, string help) =>
            text.Append(
                CultureInfo.InvariantCulture,
                $"# HELP praetor_proxy_{name} {help}\n# TYPE praetor_proxy_{name} {type}\n"
            );

        void Sample(string name, string labels, double value) =>
            text.Append(CultureInfo.InvariantCulture, $"praetor_proxy_{name}{{{labels}}} {value}\n");

        void Histogram(string name, string labels, Counts counts)
        {
            var total = 0L;
            foreach (var (bound, count) in BucketSeconds.Zip(counts.Buckets))
            {
                Sample(
                    $"{name}_bucket",
                    $"{labels},le=\"{(double.IsFinite(bound) ? bound.ToString(CultureInfo.InvariantCulture) : "+Inf")}\"",
                    total += count
                );
            }

            Sample($"{name}_sum", labels, (double)counts.Ticks / TimeSpan.TicksPerSecond);
            Sample($"{name}_count", labels, total);
        }
    }

    /// <summary>
    /// The series of two services stay or go together. Prometheus would miss the first increase of a rare status whose
    /// series had been dropped.
    /// </summary>
    private void ForgetIdleCallers(long now)
    {
        var sweptAt = Volatile.Read(ref _sweptAt);
        if (
            time.GetElapsedTime(sweptAt, now) < SweepInterval
            || Interlocked.CompareExchange(ref _sweptAt, now, sweptAt) != sweptAt
        )
        {
            return;
        }

        var idle = _series
            .GroupBy(static it => (it.Key.Direction, it.Key.Services))
            .Where(pair => pair.All(it => time.GetElapsedTime(Volatile.Read(ref it.Value.UsedAt), now) >= IdleTimeMax))
            .SelectMany(static pair => pair);
        foreach (var series in idle)
        {
            _series.TryRemove(series);
        }
    }

    private static string FormatLabels(TrafficSeries series) =>
        $"direction=\"{series.Direction}\",source=\"{Escaped(series.Services.Source)}\",destination=\"{Escaped(series.Services.Destination)}\","
        + (series.Status is { } status ? $"status=\"{status}\"," : "")
        + $"outcome=\"{series.Outcome}\"";

    private static string Escaped(string value) =>
        new StringBuilder(value).Replace("\\", @"\\").Replace("\"", "\\\"").Replace("\n", @"\n").ToString();

    // These are fields because Interlocked needs them.
    private sealed class Counts
    {
        public readonly long[] Buckets = new long[BucketSeconds.Length];
        public long UsedAt;
        public long Ticks;
        public long BytesReceived;
        public long BytesSent;
    }
}
