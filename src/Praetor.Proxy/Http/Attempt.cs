using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Http;

/// <summary>
/// Sends a request to one host, and passes the response on to the client unless the route retries the request.
/// </summary>
internal sealed class Attempt(Forwarding forwarding, Host host, RetryBudget budget, TimeProvider time)
{
    private readonly HttpCall _call = forwarding.Call;
    private readonly long _began = time.GetTimestamp();
    private bool _hasResponse;

    private HttpResponse Response => _call.Context.Response;

    public async Task<AttemptOutcome> RunAsync(UpstreamClient client, bool speaksHttp2)
    {
        using var idle = new IdleTimeout(forwarding.Route.IdleTimeout ?? _call.Table.IdleTimeout, time, _call.Aborted);
        forwarding.Body?.Idle = idle;
        var isRetried = false;
        try
        {
            await using var exchange = client.NewExchange(NewRequest(), host, speaksHttp2, idle.Token);
            var status = await exchange.SendAsync(Response.Headers);
            idle.Restart();
            isRetried = !TryAcceptResponse(status);
            if (isRetried)
            {
                return new(AttemptStatus.Retry);
            }

            await ForwardResponseAsync(exchange, idle);
            return new(AttemptStatus.Responded);
        }
        catch (Exception failure) when (Connection.HasEnded(failure) || failure is FormatException)
        {
            // A failure to close the discarded response does not cancel the retry.
            return isRetried ? new(AttemptStatus.Retry) : Fail(failure, idle);
        }
    }

    private OutgoingRequest NewRequest()
    {
        var headers = _call.Context.Request.Headers;
        if (_call.IsWebSocket)
        {
            WebSocketTunnel.PrepareRequest(headers);
        }

        return new OutgoingRequest
        {
            Method = _call.Request.Method,
            Target = forwarding.Target,
            Authority = forwarding.Route.Rewrite.RewriteHost(host.Address) ?? headers.Host.ToString(),
            Headers = headers,
            Body = forwarding.Body,
            RepeatedHeaders = _call.Request.RepeatedHeaders,
            Charge = _call.Charge,
            IsWebSocket = _call.IsWebSocket,
            AcceptsTrailers = _call.IsBridged || HopFields.Lists(headers.TE, "trailers"),
        };
    }

    /// <summary>
    /// Makes the upstream's status and headers the response. Returns false if a retry follows instead.
    /// </summary>
    private bool TryAcceptResponse(int status)
    {
        var headers = Response.Headers;
        if (status is 204 or 205 && headers.ContentLength > 0)
        {
            throw new InvalidResponseException($"status {status} does not allow a body");
        }

        WebSocketTunnel.ValidateResponse(_call, status);
        _hasResponse = true;
        string? grpcStatus = headers.GrpcStatus;

        // The gRPC statuses that stand for a 5xx: unknown, deadline exceeded, unimplemented, internal, unavailable and
        // data loss.
        host.Cluster.Report(host, hasFailed: status >= 500 || grpcStatus is "2" or "4" or "12" or "13" or "14" or "15");
        var isRetriable = forwarding.Route.Retries?.Covers(
            status,
            grpcStatus,
            headers.ContainsKey("x-envoy-ratelimited")
        );
        if (budget.TryTakeRetry(isRetriable == true))
        {
            return false;
        }

        forwarding.Body?.BeginResponse();
        Response.StatusCode = status;
        _call.TimeToResponse = _call.Duration;
        EditHeaders(headers);
        return true;
    }

    private void EditHeaders(IHeaderDictionary headers)
    {
        HopFields.RemoveAll(headers);
        var milliseconds = (long)time.GetElapsedTime(_began).TotalMilliseconds;
        headers["x-envoy-upstream-service-time"] = milliseconds.ToString(CultureInfo.InvariantCulture);
        if (!HeaderChanges.TryApply(forwarding.Split.Response, headers, _call))
        {
            throw new InvalidResponseException("the headers that the route adds are too large");
        }

        if (_call.NewCookies is { } cookies)
        {
            headers.SetCookie = StringValues.Concat(headers.SetCookie, new StringValues([.. cookies]));
        }

        if (forwarding.ClosesConnection && !_call.IsWebSocket && !HttpProtocol.IsHttp2(_call.Context.Request.Protocol))
        {
            headers.Connection = "close";
        }
    }

    private async ValueTask ForwardResponseAsync(IExchange exchange, IdleTimeout idle)
    {
        if (Response.StatusCode == StatusCodes.Status101SwitchingProtocols)
        {
            await new WebSocketTunnel(_call, exchange, idle).RunAsync();
            return;
        }

        if (_call.IsBridged)
        {
            await GrpcBridge.RespondAsync(Response, exchange, idle);
            return;
        }

        await CopyBodyAsync(exchange, idle);
        if (exchange is Http1Exchange http1)
        {
            await FinishUploadAsync(http1);
        }
        else if (_call.Context.Features.Get<IHttpResponseTrailersFeature>()?.Trailers is { IsReadOnly: false } trailers)
        {
            exchange.CopyTrailersTo(trailers);
        }
    }

    private async ValueTask CopyBodyAsync(IExchange exchange, IdleTimeout idle)
    {
        // A streaming client may wait for the headers before it sends what the upstream is waiting for. A gRPC
        // response that has only trailers must stay a single frame.
        var isStreaming = Response.ContentLength is null || forwarding.Body is { HasEnded: false };
        var reading = exchange.ReadAsync().Preserve();
        if (!reading.IsCompleted && isStreaming && Response.Headers.GrpcStatus.Count == 0)
        {
            await FlushHeadersAsync(reading, idle);
        }

        var hasBody = _call.Request.Method != "HEAD" && Response.StatusCode is not (204 or 205 or 304);
        var lengthLeft = hasBody ? Response.ContentLength : null;
        for (var piece = await reading; !piece.IsEmpty; piece = await exchange.ReadAsync())
        {
            idle.Restart();
            if ((lengthLeft -= piece.Length) < 0)
            {
                break;
            }

            if (hasBody)
            {
                _call.UnsentBytes = piece.Length;
                await Response.Body.WriteAsync(piece, idle.Token);
                _call.UnsentBytes = 0;
            }
        }

        // Only HTTP/2 can end a body independently of its length.
        if (lengthLeft is not (null or 0))
        {
            throw new InvalidResponseException("its body differs from its Content-Length");
        }
    }

    private async Task FlushHeadersAsync(ValueTask<ReadOnlyMemory<byte>> reading, IdleTimeout idle)
    {
        try
        {
            await Response.Body.FlushAsync(idle.Token);
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // The read must have ended before the exchange is disposed of.
            idle.Cancel();
            await ((Task)reading.AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>
    /// An HTTP/1.1 application may accept an upload with a complete response, and read the body afterwards. Any other
    /// early response means that the application does not want the rest.
    /// </summary>
    private async ValueTask FinishUploadAsync(Http1Exchange exchange)
    {
        if (Response.StatusCode < 300 && exchange.FinishSendingAsync() is { IsCompleted: false } sending)
        {
            // The feature that wraps a ResponseBody does not pass the completion on to Kestrel.
            var body = _call.Context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
            while (body is StreamResponseBodyFeature { PriorFeature: { } prior })
            {
                body = prior;
            }

            await body.CompleteAsync().WaitAsync(_call.Aborted);
            await sending;
        }
    }

    private AttemptOutcome Fail(Exception failure, IdleTimeout idle)
    {
        if (_call.IsAborted)
        {
            if (!_hasResponse && _call is { Denial: null, ShedBytes: 0, Deadline.IsOver: true })
            {
                // As in Envoy, a timeout counts for the passive health check.
                host.Cluster.Report(host, hasFailed: true);
            }

            return Forwarding.FindAbortReason(_call) is { } reason
                ? AttemptOutcome.Failed(reason)
                : new(AttemptStatus.ClientLeft);
        }

        // An HTTP/2 body fails only together with its stream. Kestrel reports such an abort a moment later.
        if (forwarding.Body is { HasFailed: true } && (_call.StreamId > 0 || _call.Charge?.Connection.IsClosed == true))
        {
            _call.Context.Abort();
            return new(AttemptStatus.ClientLeft);
        }

        if (failure is FormatException || forwarding.Body is { HasFailed: true })
        {
            return AttemptOutcome.Failed(
                LocalReply.Malformed.Because("a request's body is malformed, or its headers are malformed or too large")
            );
        }

        var (reply, kind) = ChooseReply(failure, idle);
        if (_hasResponse)
        {
            return AttemptOutcome.Failed(reply);
        }

        if (kind == AttemptFailure.Refused && budget.TryTakeResend())
        {
            return new(AttemptStatus.Resend);
        }

        host.Cluster.Report(host, hasFailed: true);
        var isCovered = kind is { } retriable && forwarding.Route.Retries?.Covers(retriable) == true;
        return budget.TryTakeRetry(isCovered) ? new(AttemptStatus.Retry) : AttemptOutcome.Failed(reply);
    }

    private (LocalReply Reply, AttemptFailure? Retriable) ChooseReply(Exception failure, IdleTimeout idle)
    {
        var upstream = $"{host.Cluster.Destination.Description} at {host.Name}";
        if (idle.IsOver)
        {
            return (LocalReply.Idle.Because($"a request to {upstream} was idle for too long"), null);
        }

        return failure switch
        {
            DialException unreachable => (LocalReply.Unreachable(host, unreachable), AttemptFailure.Connect),
            InvalidResponseException => (
                LocalReply.NoHttp.Because(
                    $"the response from {upstream} is not valid HTTP: {failure.Message}. Check the protocol of the service"
                ),
                AttemptFailure.Reset
            ),
            RefusedStreamException => (
                LocalReply.Terminated.Because(
                    $"{upstream} refused an HTTP/2 stream. It may be shutting down or at its stream limit"
                ),
                AttemptFailure.Refused
            ),
            _ => (
                LocalReply.Terminated.Because(
                    $"{upstream} closed the connection before its response was complete: {failure.GetBaseException().Message}"
                ) with
                {
                    IsConnectionLost = failure is not ResetStreamException,
                },
                AttemptFailure.Reset
            ),
        };
    }
}
