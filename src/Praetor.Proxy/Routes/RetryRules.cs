using Envoy.Config.Route.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Routes;

/// <summary>How an attempt has ended without an answer.</summary>
internal enum AttemptFailure
{
    /// <summary>No connection came about, so nothing was sent.</summary>
    Connect,

    /// <summary>
    /// An upstream of HTTP/2 has said that it has not processed the request, by REFUSED_STREAM or GOAWAY.
    /// </summary>
    Refused,

    /// <summary>The connection or the stream ended before the answer, or the answer was no HTTP.</summary>
    Reset,
}

/// <summary>When a route sends a request again, by Envoy's conditions. Immutable.</summary>
internal sealed class RetryRules(RetryPolicy policy)
{
    private static readonly TimeSpan PauseFirst = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan PauseMax = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<string> _on = [.. policy.RetryOn.Split(',', StringSplitOptions.TrimEntries)];

    /// <summary>How many attempts may follow the first.</summary>
    public int CountMax { get; } = policy.NumRetries.Or(1);

    /// <summary>A random pause before the retry with this number, from 1 on.</summary>
    public static TimeSpan PauseBefore(int retry, Random random) =>
        new Foundation.Loops.Backoff(PauseFirst, PauseMax).After(retry) * random.NextDouble();

    public bool Covers(AttemptFailure failure) =>
        _on.Contains("5xx")
        || _on.Contains("gateway-error")
        || _on.Contains("reset")
        || (failure == AttemptFailure.Refused && _on.Contains("refused-stream"))
        || (
            failure == AttemptFailure.Connect
            && (_on.Contains("connect-failure") || _on.Contains("reset-before-request"))
        );

    /// <param name="grpcStatus">That of an answer with trailers only; else null.</param>
    /// <param name="isRateLimited">Whether the answer has <c>x-envoy-ratelimited</c>.</param>
    public bool Covers(int status, string? grpcStatus, bool isRateLimited) =>
        isRateLimited
            ? _on.Contains("envoy-ratelimited")
            : (status is >= 500 and < 600 && _on.Contains("5xx"))
                || (status is >= 502 and <= 504 && _on.Contains("gateway-error"))
                || (status == 409 && _on.Contains("retriable-4xx"))
                || (_on.Contains("retriable-status-codes") && policy.RetriableStatusCodes.Contains((uint)status))
                || (ConditionOf(grpcStatus) is { } condition && _on.Contains(condition));

    private static string? ConditionOf(string? grpcStatus) =>
        grpcStatus switch
        {
            "1" => "cancelled",
            "4" => "deadline-exceeded",
            "8" => "resource-exhausted",
            "13" => "internal",
            "14" => "unavailable",
            _ => null,
        };
}
