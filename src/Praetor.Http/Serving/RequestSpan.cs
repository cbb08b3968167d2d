using System.Diagnostics;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Diagnostics;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// Creates the trace span of an HTTP request, with OpenTelemetry's attribute names. It records only the route, because
/// full paths contain KV keys, and tokens from old clients.
/// </summary>
internal static class RequestSpan
{
    /// <summary>
    /// Starts the span, within the client's trace if there is one. Returns null if the request is not traced.
    /// </summary>
    public static Activity? Begin(ApiExchange exchange) =>
        Spans.AreWanted
            ? Spans.Receive(
                HttpMetrics.Known(exchange.Method),
                exchange.RequestHeaders.TraceParent,
                exchange.RequestHeaders.TraceState
            )
            : null;

    /// <summary>Adds the route and the status after the response.</summary>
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
