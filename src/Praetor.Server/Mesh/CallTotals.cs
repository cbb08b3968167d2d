using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Server.Diagnosis;
using Praetor.Server.Mesh.History;

namespace Praetor.Server.Mesh;

/// <summary>
/// Keeps the agents' traffic reports during one term of the leader, and derives from them the counters that the servers
/// export to Prometheus. Thread-safe.
/// </summary>
/// <remarks>
/// A sum of the proxies' own totals would fall when a proxy stops, and jump when a new leader hears from another agent.
/// Prometheus would read both as a burst of calls. These counters therefore start at zero, and grow only by the
/// difference between two reports of the same counter.
/// </remarks>
internal sealed class CallTotals(long memoryBytes, TimeProvider time)
{
    // A row is one end of a pair of services, and takes about 500 bytes. The calls of further pairs are not counted.
    private const int RowsMax = 50_000;

    // Twice what one proxy can report. A service that invents names cannot take the rows of other services.
    private const int RowsOfServiceMax = 2 * ProxyTraffic.CountsMax;

    // A row has up to 21 series, so a scrape has up to 84,000 series and about 12 MB.
    private const int ListedMax = 4_000;

    // The longest time between a counter's first report and its arrival, which occurs in a large datacenter.
    private static readonly TimeSpan NewCounterAgeMax = ProxyReport.RepeatInterval;

    // A row that no proxy reports outlasts the restart of its proxies, and the windows of the alert rules.
    private static readonly TimeSpan RowLifetime = TimeSpan.FromMinutes(10);

    private readonly long _began = time.GetTimestamp();
    private readonly AgentReports<ProxyStatus> _reports = ProxyReportHandlers.NewReports(time);

    // Guards the fields below, and the rows.
    private readonly Lock _gate = new();
    private readonly Dictionary<RowKey, Row> _rows = [];
    private readonly Dictionary<string, int> _rowsOfService = new(StringComparer.Ordinal);
    private TimeSpan _sweptAt;

    /// <summary>Gets the same differences between reports as the counters.</summary>
    public TrafficHistory History { get; } = new(memoryBytes, time);

    public IEnumerable<ProxyStatus> Proxies => _reports.All().SelectMany(static it => it.Items);

    /// <summary>Replaces an agent's report, and adds the calls since. Returns false if there is no room.</summary>
    /// <param name="agent">The node name of the agent, which sends one report at a time.</param>
    /// <param name="proxies">The proxies with the counts that <see cref="TrafficSums.Filter"/> has returned.</param>
    public bool TryAdd(string agent, IReadOnlyList<ProxyStatus> proxies)
    {
        var earlier = Index(_reports.Find(agent));
        if (!_reports.TryReplace(agent, proxies))
        {
            return false;
        }

        var now = time.GetElapsedTime(_began);
        var changes = (
            from it in Index(proxies)
            let baseline = earlier.GetValueOrDefault(it.Key) ?? (IsNew(it.Value, now) ? Reading.Zero : it.Value)
            select (Counter: it.Key, Baseline: baseline, Reading: it.Value)
        ).ToList();
        lock (_gate)
        {
            SweepLocked(now);
            foreach (var (counter, baseline, reading) in changes)
            {
                FindRowLocked(counter.Row)?.Add(counter.Outcome, (baseline, reading), now);
            }
        }

        // A mesh gateway passes on calls that their source has counted already.
        foreach (var (counter, baseline, reading) in changes.Where(static it => !it.Reading.IsOfMeshGateway))
        {
            var sentAt = (reading.Count.SinceMilliseconds + reading.AgeMilliseconds) / 1000;
            History.Add(new CounterGrowth(counter.Row.Ends, (baseline.Count, reading.Count), sentAt));
        }

        return true;
    }

    /// <summary>Above the size limit, the reply keeps the rows with the most recent failures.</summary>
    public CallTotalsReply List(Authorizer permissions)
    {
        List<(TimeSpan? FailedAt, CallTotal Total)> rows;
        lock (_gate)
        {
            SweepLocked(time.GetElapsedTime(_began));
            rows = [.. _rows.Select(static it => (it.Value.FailedAt, it.Value.ToTotal(it.Key)))];
        }

        rows.RemoveAll(it => !permissions.CanReadTraffic((it.Total.Source, it.Total.Destination)));
        var ranked = rows.OrderByDescending(static it => it.FailedAt)
            .Select(static it => it.Total)
            .Take(ListedMax)
            .ToList();
        return new CallTotalsReply { Totals = ranked, Omitted = rows.Count - ranked.Count };
    }

    /// <summary>A proxy is not trusted, and may repeat a counter in its report. The largest reading is then used.</summary>
    private static Dictionary<CounterKey, Reading> Index(IEnumerable<ProxyStatus> proxies) =>
        (
            from proxy in proxies
            from count in proxy.Traffic ?? []
            let row = new RowKey(TrafficSums.GetEnds(proxy, count), count.IsInbound)
            let sentAt = proxy.ReportedAt.ToDateTimeOffset().ToUnixTimeMilliseconds()
            group new Reading(count, sentAt - (double)count.SinceMilliseconds)
            {
                IsOfMeshGateway = proxy.Kind == ServiceKinds.MeshGateway,
            } by new CounterKey(
                (proxy.Node, proxy.ID, count.SinceMilliseconds),
                row,
                count.Subset,
                count.GetExactOutcome()
            )
        ).ToDictionary(
            static it => it.Key,
            static it => it.MaxBy(static reading => reading.Count.Total) ?? Reading.Zero
        );

    /// <summary>
    /// Whether all calls of a counter are recent, and unknown to earlier leaders. The first report of any other counter
    /// adds nothing. A proxy normally shares its agent's clock, so the leader's clock does not matter.
    /// </summary>
    private static bool IsNew(Reading reading, TimeSpan tenure) =>
        Math.Abs(reading.AgeMilliseconds) <= Math.Min(tenure.TotalMilliseconds, NewCounterAgeMax.TotalMilliseconds);

    private Row? FindRowLocked(RowKey key)
    {
        if (_rows.TryGetValue(key, out var row))
        {
            return row;
        }

        var rowsOfService = _rowsOfService.GetValueOrDefault(key.Reporter);
        if (_rows.Count >= RowsMax || rowsOfService >= RowsOfServiceMax)
        {
            return null;
        }

        _rowsOfService[key.Reporter] = rowsOfService + 1;
        return _rows[key] = new Row();
    }

    private void SweepLocked(TimeSpan now)
    {
        if (now - _sweptAt < ProxyReport.RepeatInterval)
        {
            return;
        }

        _sweptAt = now;
        foreach (var (key, _) in _rows.Where(it => now - it.Value.ReportedAt > RowLifetime).ToList())
        {
            _rows.Remove(key);
            if (--_rowsOfService[key.Reporter] == 0)
            {
                _rowsOfService.Remove(key.Reporter);
            }
        }
    }

    private readonly record struct RowKey((string Source, string Destination) Ends, bool IsInbound)
    {
        public string Reporter => IsInbound ? Ends.Destination : Ends.Source;
    }

    private readonly record struct CounterKey(
        (string Node, string Proxy, long Since) Origin,
        RowKey Row,
        string Subset,
        string Outcome
    );

    private sealed record Reading(CallCount Count, double AgeMilliseconds)
    {
        public static Reading Zero { get; } = new(CallCount.Empty, 0);

        public bool IsOfMeshGateway { get; init; }
    }

    private sealed class Row
    {
        private readonly double[] _outcomes = new double[CallOutcomes.All.Length];
        private double[]? _buckets;
        private double _seconds;

        public TimeSpan ReportedAt { get; private set; }

        /// <summary>When a call last failed or was denied; null if none has.</summary>
        public TimeSpan? FailedAt { get; private set; }

        public void Add(string outcome, (Reading Earlier, Reading Later) readings, TimeSpan now)
        {
            ReportedAt = now;
            var (earlier, later) = (readings.Earlier.Count, readings.Later.Count);
            _buckets ??= later.Buckets is null ? null : new double[CallCount.BucketSeconds.Length];
            if (later.Total <= earlier.Total || CallOutcomes.All.IndexOf(outcome) is not (>= 0 and var index))
            {
                return;
            }

            _outcomes[index] += later.Total - earlier.Total;
            if (later.Outcome is CallOutcomes.Failed or CallOutcomes.Denied)
            {
                FailedAt = now;
            }

            if (_buckets is not null && later.Buckets is { } buckets)
            {
                _seconds += Math.Max(0, later.TotalMicroseconds - earlier.TotalMicroseconds) / 1e6;
                for (var at = 0; at < _buckets.Length; at++)
                {
                    _buckets[at] += Math.Max(0, buckets[at] - (earlier.Buckets?[at] ?? 0));
                }
            }
        }

        public CallTotal ToTotal(RowKey key) =>
            new()
            {
                Source = key.Ends.Source,
                Destination = key.Ends.Destination,
                IsInbound = key.IsInbound,
                Outcomes = [.. _outcomes],
                Buckets = _buckets?.ToArray(),
                Seconds = _seconds,
            };
    }
}
