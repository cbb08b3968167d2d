using System.Diagnostics.Metrics;

namespace Praetor.Xds;

/// <summary>The xDS metrics that Consul defines. Thread-safe.</summary>
internal sealed class XdsMetrics
{
    private readonly Counter<long> _drained;
    private readonly Histogram<double> _start;

    /// <param name="meter">The meter, which its factory disposes.</param>
    /// <param name="streams">
    /// Counts the open streams. If the argument is true, it counts only streams without a token.
    /// </param>
    /// <param name="limit">Returns the server's limit for streams of catalog proxies.</param>
    public XdsMetrics(Meter meter, Func<bool, int> streams, Func<int> limit)
    {
        meter.CreateObservableGauge("xds.server.streams", () => streams(false), "{stream}", "Open xDS streams");
        meter.CreateObservableGauge(
            "xds.server.streamsUnauthenticated",
            () => streams(true),
            "{stream}",
            "Open xDS streams without a token"
        );
        meter.CreateObservableGauge(
            "xds.server.idealStreamsMax",
            limit,
            "{stream}",
            "Maximum number of xDS streams that this server accepts from proxies in the catalog. "
                + "The value is 0 until the first such stream opens"
        );
        _drained = meter.CreateCounter<long>(
            "xds.server.streamDrained",
            "{stream}",
            "xDS streams that were closed so that their proxies reconnect to another server"
        );
        _start = meter.CreateHistogram<double>(
            "xds.server.streamStart",
            "s",
            "The time from the start of an xDS stream to its first response"
        );
    }

    public void Drained() => _drained.Add(1);

    public void Started(TimeSpan waited) => _start.Record(waited.TotalSeconds);
}
