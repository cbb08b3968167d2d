using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh.History;

/// <summary>Sums the series of one destination to the samples of a response, one source at a time. Pure.</summary>
internal sealed class TrafficSamples(TrafficWindow window)
{
    private const int Columns = TrafficSeries.ColumnCount;

    private readonly double[] _inbound = new double[window.IntervalCount * Columns];
    private readonly double[] _outbound = new double[window.IntervalCount * Columns];
    private readonly Sum?[] _sums = new Sum?[window.IntervalCount];
    private (double Time, bool IsHttp)? _lastCalls;

    /// <inheritdoc cref="ServiceTraffic.Protocol"/>
    public string Protocol =>
        _lastCalls switch
        {
            null => "",
            { IsHttp: true } => "http",
            _ => "tcp",
        };

    public void AddSource(List<KeyValuePair<SeriesKey, TrafficSeries>> ofSource)
    {
        Array.Clear(_inbound);
        Array.Clear(_outbound);
        foreach (var (key, series) in ofSource)
        {
            series.AddTo(key.IsInbound ? _inbound : _outbound, window);
            if (series.LastCalls is { } last && !(_lastCalls?.Time >= last.Time))
            {
                _lastCalls = last;
            }
        }

        for (var at = 0; at < _sums.Length; at++)
        {
            var inbound = _inbound.AsSpan(at * Columns, Columns);
            var outbound = _outbound.AsSpan(at * Columns, Columns);
            if (AddUp(inbound) + AddUp(outbound) > 0 || IsReported(ofSource, at))
            {
                (_sums[at] ??= new()).Add(inbound, outbound);
            }
        }
    }

    /// <param name="originSeconds">The Unix time at which the window's seconds start.</param>
    public List<TrafficSample> ToList(long originSeconds)
    {
        var samples = new List<TrafficSample>();
        for (var at = 0; at < _sums.Length; at++)
        {
            if (_sums[at] is { } sum)
            {
                var end = window.GetStart(at + 1);
                samples.Add(sum.ToSample(originSeconds + end, (int)(end - window.GetStart(at))));
            }
        }

        return samples;
    }

    private bool IsReported(List<KeyValuePair<SeriesKey, TrafficSeries>> ofSource, int interval)
    {
        var (from, to) = (window.GetStart(interval), window.GetStart(interval + 1));
        return ofSource.Exists(it => it.Value.Reported.From <= from && to <= it.Value.Reported.To);
    }

    private static double AddUp(ReadOnlySpan<double> numbers)
    {
        var sum = 0.0;
        foreach (var number in numbers)
        {
            sum += number;
        }

        return sum;
    }

    private sealed class Sum
    {
        private readonly double[] _buckets = new double[LatencyScale.BucketCount];
        private double _calls;
        private double _failed;
        private double _denied;

        /// <summary>Combines the counts from both ends by the rules of <see cref="TrafficSums"/>.</summary>
        public void Add(ReadOnlySpan<double> inbound, ReadOnlySpan<double> outbound)
        {
            var denied = inbound[TrafficSeries.Denied];
            var isTimedBySource = AddUp(outbound[TrafficSeries.FirstBucket..]) > 0;
            var isHttpAtSource = isTimedBySource || outbound[TrafficSeries.UntimedRequests] > 0;

            // The source sees a denied TCP connection as a failure, and a denied request as a response.
            var failedAtSource = outbound[TrafficSeries.Failed] - (isHttpAtSource ? 0 : denied);
            _calls += Math.Max(AddUp(inbound), AddUp(outbound));
            _failed += Math.Max(inbound[TrafficSeries.Failed], failedAtSource);
            _denied += denied;
            var timed = isTimedBySource ? outbound : inbound;
            for (var at = 0; at < _buckets.Length; at++)
            {
                _buckets[at] += timed[TrafficSeries.FirstBucket + at];
            }
        }

        public TrafficSample ToSample(long time, int seconds) =>
            new()
            {
                Time = time,
                Seconds = seconds,
                Rate = Math.Round(_calls / seconds, 4),
                FailedRate = Math.Round(_failed / seconds, 4),
                DeniedRate = Math.Round(_denied / seconds, 4),
                P50Milliseconds = EstimateMilliseconds(0.5),
                P95Milliseconds = EstimateMilliseconds(0.95),
                P99Milliseconds = EstimateMilliseconds(0.99),
            };

        /// <summary>Returns the middle of the bucket that contains the quantile.</summary>
        private double EstimateMilliseconds(double quantile)
        {
            var rank = quantile * AddUp(_buckets);
            if (rank == 0)
            {
                return 0;
            }

            var (bucket, last) = (0, Array.FindLastIndex(_buckets, static it => it > 0));
            for (; bucket < last && rank > _buckets[bucket]; bucket++)
            {
                rank -= _buckets[bucket];
            }

            return Math.Round(LatencyScale.GetMilliseconds(bucket), 2);
        }
    }
}
