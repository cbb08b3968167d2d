using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Server.Tests.Mesh;

/// <summary>Keeps counters as a built-in proxy does, and describes them as its agent reports them.</summary>
internal sealed class SimulatedProxy(string service, TimeProvider time)
{
    private readonly Dictionary<(bool, string, string, string), CallCount> _counts = [];

    public string Service => service;

    public string Kind { get; init; } = "connect-proxy";

    public bool AreRequestsRejected { get; init; }

    /// <summary>Counts the calls of the last seconds.</summary>
    /// <param name="labels">The direction, the other service, the subset and the outcome.</param>
    /// <param name="seconds">The length of the interval.</param>
    /// <param name="calls">For HTTP requests that passed, the calls in each bucket of <see cref="LatencyScale"/>. Otherwise one number.</param>
    public void Count(CallCount labels, int seconds, params long[] calls)
    {
        var key = (labels.IsInbound, labels.Service, labels.Subset, labels.Outcome);
        var now = time.GetUtcNow();
        var count = _counts.GetValueOrDefault(key) ?? labels with { SinceMilliseconds = now.ToUnixTimeMilliseconds() };
        var isHttp = calls.Length > 1;
        var buckets = count.Buckets?.ToArray() ?? new long[CallCount.BucketSeconds.Length];
        var successes = count.SuccessBuckets?.ToArray() ?? new long[LatencyScale.BucketCount];
        buckets[0] += calls.Sum();
        for (var at = 0; isHttp && !AreRequestsRejected && at < calls.Length; at++)
        {
            successes[at] += calls[at];
        }

        _counts[key] = count with
        {
            Total = count.Total + calls.Sum(),
            Buckets = isHttp ? buckets : count.Buckets,
            SuccessBuckets = isHttp ? successes : count.SuccessBuckets,
            Rate = calls.Sum() / (double)seconds,
            LastSeconds = now.ToUnixTimeSeconds(),
        };
    }

    public ProxyStatus Describe() =>
        new()
        {
            ID = service,
            Service = service,
            Kind = Kind,
            Traffic = [.. _counts.Values],
            ReportedAt = GoTime.From(time.GetUtcNow()),
        };
}
