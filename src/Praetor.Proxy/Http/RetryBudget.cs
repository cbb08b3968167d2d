using System.Threading.RateLimiting;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Routes;

namespace Praetor.Proxy.Http;

/// <summary>Limits how often one request is sent again. Not thread-safe.</summary>
/// <param name="rules">Null if the route has no retries.</param>
/// <param name="cluster">Limits the concurrent retries of all requests.</param>
/// <param name="body">Null if the request has no body.</param>
internal sealed class RetryBudget(RetryRules? rules, UpstreamCluster cluster, RequestBody? body) : IDisposable
{
    // A host that refuses a request four times is not just replacing a connection.
    private const int ResendsMax = 3;

    private int _resends;

    // Held from the decision to retry until that retry has its response.
    private RateLimitLease? _lease;

    public int RetriesTaken { get; private set; }

    /// <summary>Releases the previous retry, and takes another retry if the limits allow it.</summary>
    /// <param name="isCovered">Whether the route's retry conditions cover the result of the attempt.</param>
    public bool TryTakeRetry(bool isCovered)
    {
        _lease?.Dispose();
        _lease = isCovered && RetriesTaken < rules?.CountMax ? cluster.Breaker.AdmitRetry() : null;
        if (_lease is not { IsAcquired: true } || body?.TryHold() == false)
        {
            _lease?.Dispose();
            return false;
        }

        RetriesTaken++;
        return true;
    }

    /// <summary>
    /// Takes a resend for a request that the upstream has refused unprocessed (RFC 9113, section 8.7), as a draining
    /// sidecar does. Such a resend is safe for every request, so it does not count as a retry of the route.
    /// </summary>
    public bool TryTakeResend()
    {
        var canResend = _resends < ResendsMax && body?.TryHold() != false;
        _resends += canResend ? 1 : 0;
        return canResend;
    }

    public void Dispose() => _lease?.Dispose();
}
