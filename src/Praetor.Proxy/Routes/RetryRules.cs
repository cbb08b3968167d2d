using Envoy.Config.Route.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Routes;

/// <summary>Why an attempt failed without a response.</summary>
internal enum AttemptFailure
{
    /// <summary>No connection was established, so nothing was sent.</summary>
    Connect,

    /// <summary>
    /// An HTTP/2 upstream has reported with REFUSED_STREAM or GOAWAY that it did not process the request.
    /// </summary>
    Refused,

    /// <summary>The connection or stream closed before the response, or the response was not valid HTTP.</summary>
    Reset,
}

/// <summary>A route's retry policy, with Envoy's retry conditions. Immutable.</summary>
internal sealed class RetryRules(RetryPolicy policy)
{
    private static readonly TimeSpan PauseFirst = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan PauseMax = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<string> _on = [.. policy.RetryOn.Split(',', StringSplitOptions.TrimEntries)];

    /// <summary>How many attempts may follow the first.</summary>
    public int CountMax { get; } = policy.NumRetries.Or(1);

    /// <summary>The random backoff before a retry. Retries are numbered from 1.</summary>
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

    /// <param name="grpcStatus">The gRPC status of a trailers-only response; otherwise null.</param>
    /// <param name="isRateLimited">Whether the response has <c>x-envoy-ratelimited</c>.</param>
    public bool Covers(int status, string? grpcStatus, bool isRateLimited) =>
        isRateLimited
            ? _on.Contains("envoy-ratelimited")
            : (status is >= 500 and < 600 && _on.Contains("5xx"))
                || (status is >= 502 and <= 504 && _on.Contains("gateway-error"))
                || (status == 409 && _on.Contains("retriable-4xx"))
                || (_on.Contains("retriable-status-codes") && policy.RetriableStatusCodes.Contains((uint)status))
                || (ToCondition(grpcStatus) is { } condition && _on.Contains(condition));

    private static string? ToCondition(string? grpcStatus) =>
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
