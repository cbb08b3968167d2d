namespace Praetor.Agent.Telemetry;

/// <summary>
/// Aggregates the measurements of each interval. Not thread-safe. It has no clock, so the caller decides when an
/// interval ends.
/// </summary>
internal sealed class MetricCollector(MetricRegistry registry)
{
    /// <summary>Reads what was measured; the interval continues.</summary>
    public void Read()
    {
        foreach (var series in registry.Families.SelectMany(static metric => metric.Series))
        {
            series.Read();
        }
    }

    /// <summary>What was read since the interval began.</summary>
    public MetricReport Report(MetricNames names, DateTimeOffset began, TimeSpan length)
    {
        var gauges = new List<GaugeReading>();
        var counters = new List<TallyReading>();
        var samples = new List<TallyReading>();
        // Most metrics of an idle agent have no value, and their names need not be built.
        foreach (var metric in registry.Families.Where(HasValues))
        {
            foreach (var name in names.Get(metric))
            {
                if (metric.Kind == MetricKind.Gauge)
                {
                    gauges.AddRange(
                        from series in metric.Series
                        where double.IsFinite(series.Level)
                        select new GaugeReading(name, series.Labels, series.Level)
                    );
                }
                else
                {
                    (metric.Kind == MetricKind.Counter ? counters : samples).AddRange(
                        from series in metric.Series
                        where series.Interval.Total.Count > 0
                        select new TallyReading(name, series.Labels, series.Interval.Total.WithExtremes())
                    );
                }
            }
        }

        // Sort by name, because each legacy name was added next to its current name.
        return new MetricReport(
            began,
            length,
            [.. gauges.OrderBy(static it => it.Name, StringComparer.Ordinal)],
            [.. counters.OrderBy(static it => it.Name, StringComparer.Ordinal)],
            [.. samples.OrderBy(static it => it.Name, StringComparer.Ordinal)]
        );
    }

    private static bool HasValues(MetricFamily metric) =>
        metric.Kind == MetricKind.Gauge || metric.Series.Any(static series => series.Interval.Total.Count > 0);

    /// <summary>All metrics since the start in the format of Prometheus.</summary>
    /// <param name="names">Their names.</param>
    /// <param name="idleMax">Series that were idle for more intervals are left out.</param>
    public string PrometheusText(MetricNames names, int idleMax)
    {
        var text = new PrometheusText();
        foreach (var metric in registry.Families)
        {
            var series = metric
                .Series.Where(series => series.Labels.Count == 0 || series.Interval.Idle <= idleMax)
                .ToList();
            if (metric.IsOfProcess)
            {
                text.Add(metric.Name, metric, series);
            }

            foreach (var name in names.All(metric))
            {
                // As in Consul, a metric that is filtered out stays in the list of names.
                text.Add(name, metric, names.Allows(name) ? series : []);
            }
        }

        return text.ToString();
    }

    /// <summary>
    /// Adds all series that have a value to an OTLP request. The names omit the host, which the OTLP resource
    /// identifies.
    /// </summary>
    public void AddTo(OtlpMetrics metrics, MetricNames names)
    {
        foreach (var metric in registry.Families)
        {
            var series = metric
                .Series.Where(one => metric.Kind == MetricKind.Gauge ? double.IsFinite(one.Level) : one.Count > 0)
                .ToList();
            foreach (var name in series.Count > 0 ? names.Get(metric, withHost: false) : [])
            {
                metrics.Add(name, metric, series);
            }
        }
    }

    /// <summary>What was read since the last call, and the levels of all gauges.</summary>
    public IReadOnlyList<MetricChange> TakeChanges()
    {
        var changes = new List<MetricChange>();
        foreach (var metric in registry.Families)
        {
            foreach (var series in metric.Series)
            {
                var (tally, values) = series.Interval.TakeUnsent();
                if (metric.Kind == MetricKind.Gauge ? double.IsFinite(series.Level) : tally.Count > 0)
                {
                    changes.Add(new MetricChange(metric, series.Labels, series.Level, tally, values));
                }
            }
        }

        return changes;
    }

    /// <summary>Begins the next interval, and removes the series that have measured nothing for some time.</summary>
    /// <param name="idleMax">How many intervals a series may be idle.</param>
    public void BeginInterval(int idleMax)
    {
        foreach (var metric in registry.Families)
        {
            var idle = new HashSet<MetricSeries>();
            foreach (var series in metric.Series)
            {
                series.Interval.Begin();
                if (series.Interval.Idle > idleMax && series.Labels.Count > 0)
                {
                    idle.Add(series);
                }
            }

            if (idle.Count > 0)
            {
                metric.Remove(idle);
            }
        }
    }
}
