using System.Threading.RateLimiting;
using Envoy.Config.Cluster.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// Limits what is open at a cluster, with Envoy's defaults. A lease that is acquired is disposed when its traffic ends.
/// From any thread.
/// </summary>
// The limiters have no timer and no handle, and traffic uses them after their cluster has been replaced.
#pragma warning disable CA1001
internal sealed class CircuitBreaker
#pragma warning restore CA1001
{
    private const int CountDefault = 1024;

    private readonly ConcurrencyLimiter _connections;
    private readonly ConcurrencyLimiter _requests;
    private readonly ConcurrencyLimiter _retries;

    public CircuitBreaker(CircuitBreakers? settings)
    {
        var limits = settings?.Thresholds.FirstOrDefault(static it => it.Priority == 0) ?? new();
        _connections = LimiterOf(limits.MaxConnections.Or(CountDefault), limits.MaxPendingRequests.Or(CountDefault));
        _requests = LimiterOf(limits.MaxRequests.Or(CountDefault), waitingMax: 0);
        _retries = LimiterOf(limits.MaxRetries.Or(3), waitingMax: 0);
    }

    public RateLimitLease AdmitConnection() => _connections.AttemptAcquire();

    public RateLimitLease AdmitRequest() => _requests.AttemptAcquire();

    public RateLimitLease AdmitRetry() => _retries.AttemptAcquire();

    /// <summary>
    /// A request of HTTP/1.1 needs a connection for itself, and waits for one if there is room to wait.
    /// </summary>
    public ValueTask<RateLimitLease> AwaitConnectionAsync(CancellationToken cancellationToken) =>
        _connections.AcquireAsync(1, cancellationToken);

    private static ConcurrencyLimiter LimiterOf(int openMax, int waitingMax) =>
        new(new ConcurrencyLimiterOptions { PermitLimit = Math.Max(openMax, 1), QueueLimit = waitingMax });
}
