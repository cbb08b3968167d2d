using System.Diagnostics;
using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy.Tracing;

/// <summary>
/// The spans of one request in one proxy. The server span covers the whole request. Its child, the client span, covers
/// all attempts to forward the request, and is the parent of the next hop's span. Only the request's task uses it.
/// </summary>
/// <remarks>
/// The attributes follow https://opentelemetry.io/docs/specs/semconv/http/http-spans/. They omit the query string,
/// which may contain secrets.
/// </remarks>
internal sealed class RequestTrace
{
    // Clients choose these texts, and thousands of spans can wait for the collector. The first limit is Envoy's for a
    // path. The second is the length of tracestate that W3C Trace Context asks every participant to propagate.
    private const int TextLengthMax = 256;
    private const int StateLengthMax = 512;

    private readonly HttpCall _call;
    private readonly Activity _server;
    private Activity? _client;

    private RequestTrace(HttpCall call, Activity server)
    {
        _call = call;
        _server = server;
    }

    /// <summary>The <c>traceparent</c> for other calls that the proxy makes on behalf of the request.</summary>
    public string? TraceParent => _server.Id;

    /// <summary>Starts the server span. Returns null if the sampler does not record the request.</summary>
    public static RequestTrace? Begin(ActivitySource source, HttpCall call)
    {
        var headers = call.Context.Request.Headers;
        var state = headers.TraceState is [{ Length: <= StateLengthMax } given] ? given : null;
        var hasParent = ActivityContext.TryParse(headers.TraceParent, state, isRemote: true, out var parent);
        if (!hasParent)
        {
            headers.Remove("tracestate");
        }

        var server = Start(source, SanitizeMethod(call), ActivityKind.Server, parent);
        if (server is { Recorded: true })
        {
            return new RequestTrace(call, server);
        }

        if (!hasParent && server is not null)
        {
            // Later proxies follow this decision. If each of them decided again, they would record parts of traces.
            headers.TraceParent = server.Id;
        }

        server?.Dispose();
        return null;
    }

    /// <summary>Starts the client span, and names it in the request's <c>traceparent</c> header.</summary>
    public void BeginForwarding()
    {
        _client = Start(_server.Source, SanitizeMethod(_call), ActivityKind.Client, _server.Context);
        _call.Context.Request.Headers.TraceParent = (_client ?? _server).Id;
    }

    /// <summary>Ends both spans. The response has its status, and the request still has its headers.</summary>
    public void End()
    {
        var status = TrafficReports.GetStatus(_call);
        if (_client is { } client)
        {
            Describe(client, status, errorStatusMin: StatusCodes.Status400BadRequest);
            DescribeAddress(client, "server", _call.Host?.Address);
            client.SetTag("peer.service", _call.Cluster?.Destination.Service);
            client.Dispose();
        }

        Describe(_server, status, errorStatusMin: StatusCodes.Status500InternalServerError);
        DescribeAddress(_server, "client", _call.Downstream.Remote);
        var (request, source) = (_call.Context.Request, _call.Downstream.Identity.Service);
        _server.SetTag("url.scheme", _call.Request.Scheme);
        _server.SetTag("server.address", Shortened(new HostString(request.Headers.Host.ToString()).Host));
        _server.SetTag("network.protocol.version", request.Protocol["HTTP/".Length..]);
        _server.SetTag("user_agent.original", Shortened(request.Headers.UserAgent));
        _server.SetTag("praetor.request_id", Shortened(request.Headers["x-request-id"]));
        _server.SetTag("praetor.source", Shortened(source));
        _server.Dispose();
    }

    /// <summary>
    /// The spans name their parents explicitly. As the ambient span, one of them would be adopted by the next request
    /// on the connection, or by an HTTP client that fetches JWT keys.
    /// </summary>
    private static Activity? Start(ActivitySource source, string name, ActivityKind kind, ActivityContext parent)
    {
        Activity.Current = null;
        var span = source.StartActivity(name, kind, parent);
        Activity.Current = null;

        // .NET marks its own trace IDs as random. Older libraries discard a traceparent that has an unknown flag.
        if (span is not null && parent == default)
        {
            span.ActivityTraceFlags &= ActivityTraceFlags.Recorded;
        }

        return span;
    }

    /// <summary>A client must not choose the names of spans, which collectors index.</summary>
    private static string SanitizeMethod(HttpCall call) =>
        call.Request.Method
            is "GET"
                or "HEAD"
                or "POST"
                or "PUT"
                or "PATCH"
                or "DELETE"
                or "OPTIONS"
                or "TRACE"
                or "CONNECT"
            ? call.Request.Method
            : "HTTP";

    private void Describe(Activity span, int status, int errorStatusMin)
    {
        span.SetTag("http.request.method", span.DisplayName == "HTTP" ? "_OTHER" : span.DisplayName);
        span.SetTag("url.path", Shortened(_call.Request.Path));
        span.SetTag("http.response.status_code", status > 0 ? status : null);
        span.SetTag("praetor.failure", Shortened(_call.Failure?.Cause));

        // A gRPC call, or a response that was cut off, has the status 200 although the proxy has failed it.
        var outcome = _call.Failure?.Status ?? status;
        if (outcome >= errorStatusMin)
        {
            span.SetTag("error.type", outcome.ToString(CultureInfo.InvariantCulture));
            span.SetStatus(ActivityStatusCode.Error, Shortened(_call.Failure?.Cause));
        }
    }

    private static void DescribeAddress(Activity span, string side, EndPoint? address)
    {
        (string? Host, int? Port) parts = address switch
        {
            IPEndPoint ip => ($"{ip.Address}", ip.Port),
            DnsEndPoint named => (named.Host, named.Port),
            _ => (address?.ToString(), null),
        };
        span.SetTag($"{side}.address", Shortened(parts.Host));
        span.SetTag($"{side}.port", parts.Port);
    }

    private static string? Shortened(string? text) =>
        string.IsNullOrEmpty(text) ? null : text[..Math.Min(text.Length, TextLengthMax)];
}
