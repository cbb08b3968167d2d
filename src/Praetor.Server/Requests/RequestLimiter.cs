using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>Applies the configured rate limits to all incoming requests before any work is done.</summary>
internal sealed partial class RequestLimiter(
    RaftNode raft,
    RequestMetrics metrics,
    TimeProvider time,
    ILogger<RequestLimiter> logger
)
{
    // As in Consul, a burst may contain this many seconds' worth of requests.
    private const int BurstSeconds = 10;

    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(1);

    private readonly RateLimitedLog _exceeded = new(time, LogInterval);
    private volatile Rates? _rates;

    /// <summary>Replaces the limits. From any thread.</summary>
    public void Apply(RequestLimits limits)
    {
        // Keep the rate limiters if the limits are unchanged, because new limiters would allow another burst.
        if (limits != _rates?.Limits)
        {
            _rates = limits.Mode == RequestLimitMode.Disabled ? null : new Rates(limits, time);
        }
    }

    /// <summary>Counts a request. Returns an error if the rate limit rejects the request, or null.</summary>
    public RpcError? Admit(RpcMethod method) => method.IsRateLimited ? Admit(method.Name, method.IsRead) : null;

    /// <summary>Applies the limits to a call that has no <see cref="RpcMethod"/>. The name is only reported.</summary>
    public RpcError? Admit(string method, bool isRead) => _rates is { } rates ? Admit(rates, method, isRead) : null;

    private RpcError? Admit(Rates rates, string method, bool isRead)
    {
        if ((isRead ? rates.Reads : rates.Writes).TryTake())
        {
            return null;
        }

        var isEnforced = rates.Limits.Mode == RequestLimitMode.Enforcing;
        Report(method, isRead ? "global/read" : "global/write", isEnforced);
        return !isEnforced ? null
            // Only the leader can serve a write, so a retry at another server would not help.
            : !isRead && raft.View.IsLeader
                ? new RpcError(RpcErrorCode.LeaderRateLimited, WellKnownErrors.LeaderRateLimited)
            : new RpcError(RpcErrorCode.ServerRateLimited, WellKnownErrors.RateLimited);
    }

    private void Report(string method, string limit, bool isEnforced)
    {
        var isDue = _exceeded.IsDue(out var suppressed);
        metrics.Exceeded(method, limit, isEnforced, isLogged: isDue);
        if (isDue)
        {
            LogExceeded(logger, method, limit, isEnforced ? "true" : "false", suppressed);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "RPC exceeded allowed rate limit: rpc={Method} limit_type={Limit} limit_enforced={IsEnforced} exceeded_since_last_line={Suppressed}"
    )]
    private static partial void LogExceeded(
        ILogger logger,
        string method,
        string limit,
        string isEnforced,
        long suppressed
    );

    private sealed class Rates(RequestLimits limits, TimeProvider time)
    {
        public RequestLimits Limits => limits;

        public TokenBucket Reads { get; } = new(limits.ReadRate, ComputeBurst(limits.ReadRate), time);

        public TokenBucket Writes { get; } = new(limits.WriteRate, ComputeBurst(limits.WriteRate), time);

        private static int ComputeBurst(double rate) => (int)Math.Min(int.MaxValue, Math.Ceiling(rate * BurstSeconds));
    }
}
