using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Audit;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// Logs failed API requests, and at debug level all finished requests, with Consul's messages. Thread-safe.
/// </summary>
internal sealed partial class RequestLog(TimeProvider time, ILogger logger)
{
    // In an outage every request fails. The debug log has the status of each.
    private static readonly TimeSpan ErrorInterval = TimeSpan.FromSeconds(1);

    private static readonly RequestRedaction Redaction = new(hidesAnyToken: true);

    private readonly RateLimitedLog _errors = new(time, ErrorInterval);

    /// <param name="exchange">A request that has a route.</param>
    /// <param name="latency">How long it took.</param>
    public void Add(ApiExchange exchange, TimeSpan latency)
    {
        var text = exchange.AbortReason ?? (IsError(exchange) ? exchange.ResponseText : null);
        if (text is not null && _errors.IsDue(out var suppressed))
        {
            var (method, url, source) = Describe(exchange);
            // An error may quote an ID, which may be a secret that a person took for an accessor.
            var error = Redaction.Safe(AuditText.WithoutUuids(text), exchange.Token);
            LogError(logger, method, url, source, error, suppressed);
        }

        if (logger.IsEnabled(LogLevel.Debug))
        {
            var (method, url, source) = Describe(exchange);
            var duration = GoDuration.From(latency);
            LogFinished(logger, method, url, source, duration, exchange.Status);
        }
    }

    // Denials have their own log. 404 is a normal result of a lookup, and 429 and 503 report service health or a rate
    // limit.
    private static bool IsError(ApiExchange exchange) =>
        exchange
            is {
                Denial: null,
                Status: >= StatusCodes.Status400BadRequest
                    and <= StatusCodes.Status500InternalServerError
                    and not (StatusCodes.Status404NotFound or StatusCodes.Status429TooManyRequests)
            };

    private static (string Method, string Url, string Source) Describe(ApiExchange exchange)
    {
        // After an early rejection, the exchange still has the parameters of the connection's previous request.
        _ = exchange.Query.TryParse(exchange.Target.Query);
        var path = Redaction.RedactPath(exchange, hasResponse: exchange.HasStarted);
        var query = string.Join(
            '&',
            Redaction
                .RedactParameters(exchange)
                .Select(static it => it.Value.Length > 0 ? $"{it.Key}={it.Value}" : it.Key)
        );
        return (
            AuditText.Bounded(exchange.Method),
            query.Length > 0 ? $"{path}?{query}" : path,
            RequestRedaction.FormatSource(exchange)
        );
    }

    [LoggerMessage(
        LogLevel.Error,
        "Request error: method={Method} url={Url} from={Source} error={Error} failed_since_last_line={Suppressed}"
    )]
    private static partial void LogError(
        ILogger logger,
        string method,
        string url,
        string source,
        string error,
        long suppressed
    );

    [LoggerMessage(
        LogLevel.Debug,
        "Request finished: method={Method} url={Url} from={Source} latency={Latency} status={Status}"
    )]
    private static partial void LogFinished(
        ILogger logger,
        string method,
        string url,
        string source,
        GoDuration latency,
        int status
    );
}
