using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh.History;

/// <summary>
/// Keeps the last hour of the calls between services in memory, during one term of the leader. At its size limit, the
/// history gets shorter. It never rejects a report. Thread-safe.
/// </summary>
/// <param name="memoryBytes">The server's heap limit.</param>
/// <param name="time">The clock.</param>
internal sealed class TrafficHistory(long memoryBytes, TimeProvider time)
{
    private const int HourSteps = 60 * TrafficWindow.StepsPerMinute;

    // The objects of a series and its dictionary entries, without its cells and the characters of its names.
    private const int SeriesBytes = 400;

    // Twice what one proxy can report. A service that invents names cannot take the room of other services.
    private const int SeriesOfServiceMax = 2 * ProxyTraffic.CountsMax;

    // An hour of about 20,000 series, which is two ends of 10,000 pairs of services, if their calls fill three buckets.
    private readonly long _bytesMax = Math.Min(
        60 * 1024 * 1024,
        MemoryShares.Ceilings.TrafficHistory.ToBytes(memoryBytes)
    );

    private readonly long _began = time.GetTimestamp();

    // Guards the fields below, and the series.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Dictionary<SeriesKey, TrafficSeries>> _byDestination = new(NameCase.Comparer);
    private readonly Dictionary<string, int> _seriesOfService = [];
    private long _seriesBytes;
    private long _cellBytes;
    private int _firstStep;
    private int _mergedUntilStep;
    private int _unmergedUntilStep = TrafficWindow.StepsPerMinute;
    private int _sweptAtStep;
    private int _truncatedAtStep = -1;

    private double Now => time.GetElapsedTime(_began).TotalSeconds;

    /// <summary>Records the new calls of a counter, or that the counter had none.</summary>
    public void Add(CounterGrowth growth)
    {
        if (!growth.IsBetweenServices)
        {
            return;
        }

        lock (_gate)
        {
            var now = Now;
            var step = TrafficWindow.ToStep(now);
            SweepIfDueLocked(step);
            if (FindOrAddSeriesLocked(growth, now) is not { } series)
            {
                _truncatedAtStep = step;
                return;
            }

            var isContinued = now - series.Reported.To <= CounterGrowth.SecondsMax;
            series.Reported = (isContinued ? series.Reported.From : now, now);
            if (growth.Calls > 0)
            {
                SpreadLocked(series, growth, now);
            }

            // Each round drops an eighth of the time. The loop ends, because the series alone take less than the limit.
            while (_seriesBytes + _cellBytes > _bytesMax)
            {
                _firstStep += 1 + ((step - _firstStep) / 8);
                SweepLocked(step);
            }
        }
    }

    /// <summary>Returns the calls from the sources whose traffic the token may read.</summary>
    /// <param name="request">The destination, and the selection.</param>
    /// <param name="permissions">The permissions of the request's token.</param>
    /// <param name="delay">The longest time between a call and its report. Later steps are not complete yet.</param>
    public ServiceTraffic Read(ServiceTrafficRequest request, Authorizer permissions, TimeSpan delay)
    {
        var now = Now;
        var (window, isTruncated, all) = Select(request.Service, now, delay);
        all.RemoveAll(it => !permissions.CanReadTraffic((it.Key.Source, it.Key.Destination)));
        var sources =
            from series in all
            where request.Source.Length == 0 || NameCase.Same(series.Key.Source, request.Source)
            where request.Subset.Length == 0 || series.Key.Subset == request.Subset
            group series by NameCase.Lower(series.Key.Source) into source
            select source.ToList();
        var samples = new TrafficSamples(window);
        foreach (var source in sources)
        {
            lock (_gate)
            {
                samples.AddSource(source);
            }
        }

        var unixSeconds = time.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        var origin = (long)Math.Round(unixSeconds - now);
        return new ServiceTraffic
        {
            Time = (long)unixSeconds,
            KnownSince = origin + window.GetStart(0),
            Protocol = samples.Protocol,
            Sources = ListNames(all.Select(static it => it.Key.Source)),
            Subsets = ListNames(all.Select(static it => it.Key.Subset)),
            Samples = samples.ToList(origin),
            Truncated = isTruncated,
        };
    }

    /// <summary>Frees all memory. The history starts again with the next step.</summary>
    public void Drop()
    {
        lock (_gate)
        {
            var step = TrafficWindow.ToStep(Now);
            _firstStep = step + 1;
            SweepLocked(step);
        }
    }

    private static List<string> ListNames(IEnumerable<string> names) =>
        [.. names.Where(static it => it.Length > 0).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private (TrafficWindow Window, bool IsTruncated, List<KeyValuePair<SeriesKey, TrafficSeries>> Series) Select(
        string destination,
        double now,
        TimeSpan delay
    )
    {
        // An agent's first report to a new leader is only a baseline, so the first steps of a term lack calls.
        var firstComplete = TrafficWindow.ToStep(delay.TotalSeconds) + 1;
        var step = TrafficWindow.ToStep(now);
        lock (_gate)
        {
            SweepIfDueLocked(step);
            var first = Math.Max(_firstStep, firstComplete);
            return (
                new TrafficWindow(first, TrafficWindow.ToStep(now - delay.TotalSeconds), step),
                _truncatedAtStep >= _firstStep,
                _byDestination.TryGetValue(destination, out var series) ? [.. series] : []
            );
        }
    }

    /// <summary>Returns null if there is no room. At least half of the memory stays free for the calls.</summary>
    private TrafficSeries? FindOrAddSeriesLocked(CounterGrowth growth, double now)
    {
        var destination = growth.Ends.Destination;
        var key = new SeriesKey(
            growth.Ends.Source,
            destination,
            growth.Counts.Later.Subset,
            growth.Counts.Later.IsInbound
        );
        if (_byDestination.GetValueOrDefault(destination)?.GetValueOrDefault(key) is { } series)
        {
            return series;
        }

        var reporter = GetReporter(key);
        var ofReporter = _seriesOfService.GetValueOrDefault(reporter);
        if (ofReporter >= SeriesOfServiceMax || _seriesBytes + Measure(key) > _bytesMax / 2)
        {
            return null;
        }

        _seriesOfService[reporter] = ofReporter + 1;
        _seriesBytes += Measure(key);
        _byDestination.TryAdd(destination, []);
        return _byDestination[destination][key] = new TrafficSeries { Reported = (now, now) };
    }

    private static string GetReporter(SeriesKey key) => key.IsInbound ? key.Destination : key.Source;

    private static long Measure(SeriesKey key) =>
        SeriesBytes + (2L * (key.Destination.Length + key.Source.Length + key.Subset.Length));

    /// <summary>Divides the new calls among the steps in which they happened.</summary>
    private void SpreadLocked(TrafficSeries series, CounterGrowth growth, double now)
    {
        var (from, to) = growth.FindPeriod(now);
        var first = Math.Max(_firstStep, TrafficWindow.ToStep(from));
        var end = (int)Math.Ceiling(to / TrafficWindow.StepSeconds);
        series.LastCalls = growth.ShowsProtocol ? (to, growth.IsHttp) : series.LastCalls;
        _cellBytes -= series.Bytes;
        for (var column = 0; column < TrafficSeries.ColumnCount; column++)
        {
            var rate = growth.CountCalls(column) / (to - from);
            for (var step = first; rate > 0 && step < end; step++)
            {
                var start = (double)step * TrafficWindow.StepSeconds;
                var seconds = Math.Min(to, start + TrafficWindow.StepSeconds) - Math.Max(from, start);
                series.Add(step, column, rate * seconds);
            }
        }

        _cellBytes += series.Bytes;
    }

    private void SweepIfDueLocked(int step)
    {
        if (step - _sweptAtStep >= TrafficWindow.StepsPerMinute)
        {
            SweepLocked(step);
        }
    }

    /// <summary>Drops the old steps and the series that no proxy reports, and merges the steps that have aged.</summary>
    private void SweepLocked(int step)
    {
        _sweptAtStep = step;
        _firstStep = Math.Max(_firstStep, TrafficWindow.RoundDownToMinute(step - HourSteps));

        // A window can begin within the first minute, so that minute is never merged. A minute that is merged already can
        // only be dropped as a whole.
        var nextMinute = TrafficWindow.RoundDownToMinute(_firstStep) + TrafficWindow.StepsPerMinute;
        var isCut = _firstStep % TrafficWindow.StepsPerMinute > 0 && _firstStep >= _unmergedUntilStep;
        if (isCut && _firstStep < _mergedUntilStep)
        {
            _firstStep = nextMinute;
        }
        else if (isCut)
        {
            _unmergedUntilStep = nextMinute;
        }

        var mergeFrom = Math.Max(_mergedUntilStep, _unmergedUntilStep);

        // The merge is a minute behind the windows, so that it cannot change the single steps of a running read.
        var mergeUntil = TrafficWindow.RoundDownToMinute(
            step - TrafficWindow.SingleSteps - TrafficWindow.StepsPerMinute
        );
        mergeUntil = Math.Max(_mergedUntilStep, mergeUntil);
        foreach (var ofDestination in _byDestination.Values)
        {
            foreach (var (key, series) in ofDestination)
            {
                _cellBytes -= series.Bytes;
                series.MergeMinutes(mergeFrom, Math.Max(mergeFrom, mergeUntil));
                series.DropBefore(_firstStep);
                _cellBytes += series.Bytes;
                if (TrafficWindow.ToStep(series.Reported.To) < _firstStep)
                {
                    RemoveLocked(key);
                }
            }
        }

        _mergedUntilStep = mergeUntil;
    }

    /// <summary>Removes a series without cells. A dictionary allows that while it is enumerated.</summary>
    private void RemoveLocked(SeriesKey key)
    {
        _seriesBytes -= Measure(key);
        var ofDestination = _byDestination[key.Destination];
        ofDestination.Remove(key);
        if (ofDestination.Count == 0)
        {
            _byDestination.Remove(key.Destination);
        }

        var reporter = GetReporter(key);
        if (--_seriesOfService[reporter] == 0)
        {
            _seriesOfService.Remove(reporter);
        }
    }
}
