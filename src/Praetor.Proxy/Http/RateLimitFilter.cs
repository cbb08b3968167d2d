using Envoy.Extensions.Filters.Http.LocalRatelimit.V3;
using Praetor.Foundation.Limits;
using Praetor.Model.Proxies;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Http;

/// <summary>
/// Responds with 429 to requests above the rate limit. All clients of the listener or route share one token bucket,
/// which refills continuously.
/// </summary>
internal sealed class RateLimitFilter(LocalRateLimit settings, TimeProvider time) : IRequestFilter
{
    private static readonly LocalReply Rejection = LocalReply.RateLimited.Because(CallErrors.RateLimit);

    private readonly double _enforcedShare =
        EnvoyValues.ToFraction(settings.FilterEnabled?.DefaultValue)
        * EnvoyValues.ToFraction(settings.FilterEnforced?.DefaultValue);
    private readonly TokenBucket? _bucket = settings.TokenBucket is { } bucket
        ? new(
            bucket.TokensPerFill.Or(1) / bucket.FillInterval.Or(TimeSpan.FromSeconds(1)).TotalSeconds,
            (int)Math.Min(bucket.MaxTokens, int.MaxValue),
            time
        )
        : null;

    public ValueTask<LocalReply?> ApplyAsync(HttpCall call) =>
        ValueTask.FromResult(
            _bucket?.TryTake() == false && Random.Shared.NextDouble() < _enforcedShare ? Rejection : null
        );
}
