using System.Diagnostics.Metrics;

namespace Praetor.Server.Requests;

/// <summary>Measures RPCs, and counts rate-limited and cross-datacenter requests. Thread-safe.</summary>
internal sealed class RequestMetrics(Meter meter, TimeProvider time)
{
    private readonly Histogram<double> _calls = meter.CreateHistogram<double>(
        "rpc.server.call",
        "s",
        "How long a request took, by method and outcome; reported only if telemetry.prefix_filter allows it"
    );

    private readonly Counter<long> _toDatacenter = meter.CreateCounter<long>(
        "rpc.cross-dc",
        "{request}",
        "Requests that were sent to a server of another datacenter"
    );

    private readonly Counter<long> _exceeded = meter.CreateCounter<long>(
        "rpc.rate_limit.exceeded",
        "{request}",
        "Requests above a limit of limits.request_limits"
    );

    private readonly Counter<long> _unlogged = meter.CreateCounter<long>(
        "rpc.rate_limit.log_dropped",
        "{request}",
        "Requests above a limit that have no log line of their own"
    );

    /// <summary>
    /// Whether individual calls are measured. This is optional, because it adds a series for each method and takes
    /// longer than all other metrics of a request.
    /// </summary>
    public bool MeasuresCalls => _calls.Enabled;

    /// <summary>The time, for <see cref="RecordResponse"/>.</summary>
    public long Now => time.GetTimestamp();

    /// <param name="method">The method that was called.</param>
    /// <param name="origin">Where the request came from.</param>
    /// <param name="isRead">Whether it only reads.</param>
    /// <param name="isLeader">Whether this server leads.</param>
    /// <param name="isError">Whether the response is an error.</param>
    /// <param name="began">When it arrived.</param>
    public void RecordResponse(string method, string origin, bool isRead, bool isLeader, bool isError, long began) =>
        _calls.Record(
            time.GetElapsedTime(began).TotalSeconds,
            KeyValuePair.Create<string, object?>("method", method),
            KeyValuePair.Create<string, object?>("errored", isError ? "true" : "false"),
            KeyValuePair.Create<string, object?>("request_type", isRead ? "read" : "write"),
            KeyValuePair.Create<string, object?>("rpc_type", origin),
            KeyValuePair.Create<string, object?>("leader", isLeader ? "true" : "false")
        );

    public void SentTo(string datacenter) =>
        _toDatacenter.Add(1, KeyValuePair.Create<string, object?>("datacenter", datacenter));

    /// <param name="method">The method that was called.</param>
    /// <param name="limit">Which limit.</param>
    /// <param name="isEnforced">Whether the request was rejected.</param>
    /// <param name="isLogged">Whether a log line names it.</param>
    public void Exceeded(string method, string limit, bool isEnforced, bool isLogged)
    {
        _exceeded.Add(
            1,
            KeyValuePair.Create<string, object?>("limit_type", limit),
            KeyValuePair.Create<string, object?>("op", method),
            KeyValuePair.Create<string, object?>("mode", isEnforced ? "enforcing" : "permissive")
        );
        if (!isLogged)
        {
            _unlogged.Add(1);
        }
    }
}
