using System.Diagnostics;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Diagnostics;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// The span of a request to the HTTP API, with OpenTelemetry's names for HTTP servers. It has no path beside the
/// route's: paths hold the names of keys, and in old clients tokens.
/// </summary>
internal static class RequestSpan
{
    /// <summary>
    /// Begins it, as part of the client's trace if the request names one; null if the request is not traced.
    /// </summary>
    public static Activity? Begin(ApiExchange exchange) =>
        Spans.AreWanted
            ? Spans.Receive(
                HttpMetrics.Known(exchange.Method),
                exchange.RequestHeaders.TraceParent,
                exchange.RequestHeaders.TraceState
            )
            : null;

    /// <summary>Adds what is known when the request was answered.</summary>
    public static void Describe(Activity span, ApiExchange exchange)
    {
        var method = HttpMetrics.Known(exchange.Method);
        span.SetTag("http.request.method", method);
        span.SetTag("http.response.status_code", exchange.Status);
        if (exchange.Route is { } route)
        {
            span.DisplayName = $"{method} {route.Pattern}";
            span.SetTag("http.route", route.Pattern);
        }

        if (exchange.Status >= StatusCodes.Status500InternalServerError)
        {
            span.SetStatus(ActivityStatusCode.Error);
        }
    }
}
