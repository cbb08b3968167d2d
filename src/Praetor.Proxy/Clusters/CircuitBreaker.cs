using System.Threading.RateLimiting;
using Envoy.Config.Cluster.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// Limits the connections, requests and retries of a cluster. Dispose of a lease when its traffic ends. Any thread may
/// call it.
/// </summary>
// The limiters have no timer and no handle, and traffic uses them after their cluster has been replaced.
#pragma warning disable CA1001
internal sealed class CircuitBreaker
#pragma warning restore CA1001
{
    // Envoy allows 1,024 connections and requests by default, and Consul's own proxy has no limit. File descriptors
    // already limit connections. One HTTP/2 connection can carry many requests, so requests keep a limit.
    private const int ConnectionsDefault = int.MaxValue;
    private const int RequestsDefault = 65_536;

    // These are Envoy's defaults.
    private const int PendingRequestsDefault = 1024;
    private const int RetriesDefault = 3;

    private readonly ConcurrencyLimiter _connections;
    private readonly ConcurrencyLimiter _requests;
    private readonly ConcurrencyLimiter _retries;

    public CircuitBreaker(CircuitBreakers? settings)
    {
        var limits = settings?.Thresholds.FirstOrDefault(static it => it.Priority == 0) ?? new();
        _connections = CreateLimiter(
            limits.MaxConnections.Or(ConnectionsDefault),
            limits.MaxPendingRequests.Or(PendingRequestsDefault)
        );
        _requests = CreateLimiter(limits.MaxRequests.Or(RequestsDefault), waitingMax: 0);
        _retries = CreateLimiter(limits.MaxRetries.Or(RetriesDefault), waitingMax: 0);
    }

    public RateLimitLease AdmitConnection() => _connections.AttemptAcquire();

    public RateLimitLease AdmitRequest() => _requests.AttemptAcquire();

    public RateLimitLease AdmitRetry() => _retries.AttemptAcquire();

    /// <summary>Acquires a connection slot for an HTTP/1.1 request. It waits unless the queue is full.</summary>
    public ValueTask<RateLimitLease> AwaitConnectionAsync(CancellationToken cancellationToken) =>
        _connections.AcquireAsync(1, cancellationToken);

    private static ConcurrencyLimiter CreateLimiter(int openMax, int waitingMax) =>
        new(new ConcurrencyLimiterOptions { PermitLimit = Math.Max(openMax, 1), QueueLimit = waitingMax });
}
