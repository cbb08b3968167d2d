using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Routes;
using Yarp.ReverseProxy.Forwarder;

namespace Praetor.Proxy.Http;

/// <summary>
/// Sends a request once to one host. YARP copies the messages and their bodies, and calls this class for the heads.
/// </summary>
internal sealed class Attempt(Forwarding forwarding, Host host, TimeProvider time) : HttpTransformer
{
    // A unary answer of gRPC for a client of HTTP/1.1, which must be held until its status has come.
    private const int BridgedLengthMax = 4 << 20;

    // RFC 9113, section 7.
    private const long RefusedStream = 7;

    // YARP takes these for fields of one hop, and applications need them.
    private static readonly string[] KeptRequestHeaders = ["Proxy-Authorization", "Upgrade-Insecure-Requests"];
    private static readonly string[] KeptResponseHeaders =
    [
        "Alt-Svc",
        "Proxy-Authenticate",
        "Strict-Transport-Security",
    ];

    // The application gets the path that the intentions have seen, byte for byte.
    private static readonly UriCreationOptions Unchanged = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    private readonly HttpCall _call = forwarding.Call;
    private readonly long _began = time.GetTimestamp();
    private bool _hasResponse;
    private bool _isComplete;

    /// <summary>
    /// Null if the upstream has answered, or the client has left. <see cref="Forwarding.TryRetry"/> has then been
    /// asked.
    /// </summary>
    public async Task<LocalReply?> RunAsync(UpstreamClient client, bool speaksHttp2)
    {
        var settings = new ForwarderRequestConfig
        {
            ActivityTimeout = forwarding.Route.IdleTimeout ?? _call.Table.IdleTimeout,
            Version = speaksHttp2 ? HttpVersion.Version20 : HttpVersion.Version11,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var error = await client.SendAsync(_call, host, settings, this);

        // An upstream of HTTP/2 may complete its answer and refuse the rest of the request (RFC 9113, section 8.1).
        // YARP reports that as an error.
        if (error == ForwarderError.None || _isComplete)
        {
            return null;
        }

        var failure = _call.Context.GetForwarderErrorFeature()?.Exception;
        if (
            failure is AggregateException { InnerExceptions: [OperationCanceledException copy, var cause] }
            && (
                cause.GetBaseException() is HttpIOException
                || (error == ForwarderError.RequestBodyClient && copy.CancellationToken.IsCancellationRequested)
            )
        )
        {
            // The upstream's failure has cancelled the copy of the request's body, and YARP blames the client or the
            // time.
            (error, failure) = (ForwarderError.Request, cause);
        }

        var (reply, retriable) = ReplyOf(error, failure);
        if (
            !_hasResponse
            && reply is { Status: >= 500 }
            && !(retriable == AttemptFailure.Refused && forwarding.TryResend())
        )
        {
            host.Cluster.Report(host, hasFailed: true);
            forwarding.TryRetry(retriable is { } kind && forwarding.Route.Retries?.Covers(kind) == true);
        }

        return reply;
    }

    public override async ValueTask TransformRequestAsync(
        HttpContext httpContext,
        HttpRequestMessage proxyRequest,
        string destinationPrefix,
        CancellationToken cancellationToken
    )
    {
        await base.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);
        var (from, to) = (httpContext.Request.Headers, proxyRequest.Headers);
        foreach (var (name, values) in from)
        {
            // As the intentions have read them; .NET would put a blank after each comma.
            var isRepeated =
                values.Count > 1
                && !name.Equals("Cookie", StringComparison.OrdinalIgnoreCase)
                && to.NonValidated.Contains(name)
                && to.Remove(name);
            if (isRepeated || KeptRequestHeaders.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                to.TryAddWithoutValidation(name, string.Join<string?>(',', values));
            }
        }

        // Kestrel has answered it.
        to.Remove("Expect");
        if (_call.IsBridged)
        {
            to.TryAddWithoutValidation("TE", "trailers");
        }

        if (forwarding.Route.Rewrite.HostOf(host.Address) is { } authority)
        {
            to.Remove("Host");
            to.TryAddWithoutValidation("Host", authority);
        }

        if (to.Host is null)
        {
            // .NET's client would send the pool's name as a second host.
            throw new FormatException("The host is malformed.");
        }

        proxyRequest.RequestUri = new Uri(destinationPrefix + forwarding.Target, Unchanged);
        proxyRequest.Options.Set(UpstreamClient.HostOption, host);
    }

    /// <returns>False if the answer is dropped for a retry.</returns>
    public override async ValueTask<bool> TransformResponseAsync(
        HttpContext httpContext,
        HttpResponseMessage? proxyResponse,
        CancellationToken cancellationToken
    )
    {
        if (proxyResponse is null)
        {
            return false;
        }

        if (!IsPossible(proxyResponse))
        {
            throw new HttpRequestException(HttpRequestError.InvalidResponse);
        }

        _hasResponse = true;
        var (status, grpcStatus) = ((int)proxyResponse.StatusCode, ValueOf(proxyResponse.Headers, "grpc-status"));

        // The statuses of gRPC that stand for a 5xx: unknown, deadline exceeded, unimplemented, internal, unavailable,
        // data loss.
        host.Cluster.Report(host, hasFailed: status >= 500 || grpcStatus is "2" or "4" or "12" or "13" or "14" or "15");
        if (
            forwarding.TryRetry(
                forwarding.Route.Retries?.Covers(
                    status,
                    grpcStatus,
                    ValueOf(proxyResponse.Headers, "x-envoy-ratelimited") is not null
                ) == true
            )
        )
        {
            return false;
        }

        await base.TransformResponseAsync(httpContext, proxyResponse, cancellationToken);
        EditFields(proxyResponse, httpContext.Response.Headers);
        if (_call.IsBridged)
        {
            await BridgeAsync(proxyResponse, httpContext.Response, cancellationToken);
        }
        else if (httpContext.Response.ContentLength is null && grpcStatus is null && !_call.IsWebSocket)
        {
            // The client of a stream may wait for the head before it sends what the body waits for.
            await httpContext.Response.Body.FlushAsync(cancellationToken);
        }

        return true;
    }

    public override ValueTask TransformResponseTrailersAsync(
        HttpContext httpContext,
        HttpResponseMessage proxyResponse,
        CancellationToken cancellationToken
    )
    {
        _isComplete = true;
        return base.TransformResponseTrailersAsync(httpContext, proxyResponse, cancellationToken);
    }

    /// <summary>
    /// .NET's client accepts these answers. Another protocol than WebSocket would carry requests past the intentions.
    /// </summary>
    private bool IsPossible(HttpResponseMessage result) =>
        (int)result.StatusCode switch
        {
            101 => _call.IsWebSocket
                && "websocket".Equals(ValueOf(result.Headers, "Upgrade"), StringComparison.OrdinalIgnoreCase),
            204 or 205 => ValueOf(result.Content.Headers, "Content-Length") is null or "0",
            var status => status >= 200,
        };

    private static string? ValueOf(HttpHeaders headers, string name) =>
        headers.NonValidated.TryGetValues(name, out var values) ? values.ToString() : null;

    private static async Task BridgeAsync(
        HttpResponseMessage result,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        await result.Content.LoadIntoBufferAsync(BridgedLengthMax, cancellationToken);
        if (ValueOf(result.TrailingHeaders, "grpc-status") is { } status)
        {
            (response.Headers.GrpcStatus, response.Headers.GrpcMessage) = (
                status,
                ValueOf(result.TrailingHeaders, "grpc-message")
            );
        }

        response.ContentLength = result.Content.Headers.ContentLength;
        response.StatusCode = response.Headers.GrpcStatus is [] or ["0"]
            ? response.StatusCode
            : StatusCodes.Status503ServiceUnavailable;
    }

    private void EditFields(HttpResponseMessage result, IHeaderDictionary headers)
    {
        foreach (var name in KeptResponseHeaders)
        {
            if (ValueOf(result.Headers, name) is { } value)
            {
                headers[name] = value;
            }
        }

        foreach (var name in HopFields.NamedBy(ValueOf(result.Headers, "Connection")))
        {
            headers.Remove(name);
        }

        headers["x-envoy-upstream-service-time"] = ((long)time.GetElapsedTime(_began).TotalMilliseconds).ToString(
            CultureInfo.InvariantCulture
        );
        if (!HeaderChanges.TryApply(forwarding.Split.Response, headers, _call))
        {
            throw new HttpRequestException(HttpRequestError.ConfigurationLimitExceeded);
        }

        if (_call.NewCookies is { } cookies)
        {
            headers.SetCookie = StringValues.Concat(headers.SetCookie, new StringValues([.. cookies]));
        }

        if (forwarding.ClosesConnection && !_call.IsWebSocket && HttpProtocol.IsHttp11(_call.Context.Request.Protocol))
        {
            headers.Connection = "close";
        }
    }

    private (LocalReply? Reply, AttemptFailure? Retriable) ReplyOf(ForwarderError error, Exception? failure)
    {
        var upstream = $"{host.Cluster.Destination.Description} at {host.Name}";
        return (error, failure) switch
        {
            _ when _call.IsAborted => (Forwarding.ReasonOfAbort(_call), null),
            (
                ForwarderError.ResponseBodyClient
                    or ForwarderError.UpgradeRequestClient
                    or ForwarderError.UpgradeResponseClient,
                _
            ) => (null, null),
            (ForwarderError.RequestBodyClient or ForwarderError.RequestCreation, _) => (
                LocalReply.Malformed.Because("a request's body or one of its headers is malformed"),
                null
            ),
            (_, { InnerException: DialException unreachable }) => (
                LocalReply.Unreachable(host, unreachable),
                AttemptFailure.Connect
            ),
            (
                ForwarderError.RequestTimedOut
                    or ForwarderError.UpgradeActivityTimeout
                    or ForwarderError.RequestBodyCanceled
                    or ForwarderError.ResponseBodyCanceled,
                _
            ) => (LocalReply.Idle.Because($"a request to {upstream} was idle for too long"), null),
            (ForwarderError.ResponseHeaders, _)
            or (
                _,
                HttpRequestException
                {
                    HttpRequestError: HttpRequestError.InvalidResponse or HttpRequestError.ConfigurationLimitExceeded
                }
            ) => (
                LocalReply.NoHttp.Because(
                    $"the response from {upstream} is not valid HTTP, or is too large. Check the protocol of the service"
                ),
                AttemptFailure.Reset
            ),
            _ when IsRefusal(failure?.GetBaseException()) => (
                LocalReply.Terminated.Because(
                    $"{upstream} refused an HTTP/2 stream. It may be shutting down or at its stream limit"
                ),
                AttemptFailure.Refused
            ),
            _ => (
                LocalReply.Terminated.Because(
                    $"{upstream} closed the connection before its response was complete: {failure?.GetBaseException().Message}"
                ),
                AttemptFailure.Reset
            ),
        };
    }

    /// <summary>
    /// .NET's client itself sends a refused request again, up to three times. For one with a body that fails in YARP,
    /// with this text.
    /// </summary>
    private static bool IsRefusal(Exception? cause) =>
        cause
            is HttpProtocolException { ErrorCode: RefusedStream }
                or InvalidOperationException { Message: "Stream was already consumed." };
}
