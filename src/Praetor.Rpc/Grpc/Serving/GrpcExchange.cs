using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Subscriptions;
using Praetor.Rpc.Calls;

namespace Praetor.Rpc.Grpc.Serving;

/// <summary>One gRPC call: its request, and what is answered.</summary>
internal sealed class GrpcExchange(IFeatureCollection features)
{
    /// <summary>A login may be so long; a larger one is refused.</summary>
    public const int RequestLengthMax = 1024 * 1024;

    /// <summary>The other requests name a subject and a token. A subscription keeps them for as long as it lasts.</summary>
    public const int SmallLengthMax = 8 * 1024;

    // Written messages are sent when they are as long as a few frames of HTTP/2, if not earlier.
    private const int UnsentMax = 64 * 1024;

    private readonly IHttpRequestFeature _request = features.GetRequiredFeature<IHttpRequestFeature>();
    private readonly IHttpResponseFeature _response = features.GetRequiredFeature<IHttpResponseFeature>();
    private readonly IHttpResponseBodyFeature _body = features.GetRequiredFeature<IHttpResponseBodyFeature>();
    private readonly ProtobufWriter _message = new();
    private int _unsent;
    private bool _hasMessages;

    /// <summary>Sets the content type of the response. Called first.</summary>
    public void Begin() => _response.Headers.ContentType = GrpcMethods.ContentType;

    public string Path => _request.Path;

    public string Token => _request.Headers[GrpcMethods.TokenHeader].ToString();

    /// <summary>Cancelled when the caller cancels the call or disconnects.</summary>
    public CancellationToken Aborted => features.GetRequiredFeature<IHttpRequestLifetimeFeature>().RequestAborted;

    /// <summary>The caller's address.</summary>
    public IPAddress Client => features.Get<IHttpConnectionFeature>()?.RemoteIpAddress ?? IPAddress.None;

    /// <summary>The request's message.</summary>
    /// <param name="claim">Holds the size of a message that may be large; null if it must be small.</param>
    /// <exception cref="WireFormatException">There is none, it is malformed, or there is no room for it.</exception>
    /// <exception cref="OperationCanceledException">It has not arrived in time.</exception>
    public async ValueTask<byte[]> ReadAsync(BudgetClaim? claim = null)
    {
        using var late = new ResettableTimeout(CallLimits.ArrivalTimeMax, TimeProvider.System, Aborted);
        return await MessageFrame.ReadAsync(
                _request.Body,
                claim is null ? SmallLengthMax : RequestLengthMax,
                claim,
                late.Token
            ) ?? throw new WireFormatException(0, "a gRPC call has no message");
    }

    /// <summary>Writes a message. It is sent at the latest by <see cref="FlushAsync"/> or at the end of the call.</summary>
    public ValueTask WriteAsync<T>(T value, Action<ProtobufWriter, T> write)
    {
        _hasMessages = true;
        _message.Clear();
        write(_message, value);
        MessageFrame.Write(_body.Writer, _message.Written.Span);
        _unsent += _message.Written.Length;
        return _unsent < UnsentMax ? ValueTask.CompletedTask : FlushAsync();
    }

    /// <summary>Sends what was written, and waits while the caller does not read.</summary>
    public async ValueTask FlushAsync()
    {
        _unsent = 0;
        await _body.Writer.FlushAsync(Aborted);
    }

    /// <summary>Ends the call. Without a message before it, the status is sent in the response headers (gRPC's Trailers-Only).</summary>
    public void End(CallStatus status)
    {
        var headers =
            _hasMessages || _response.HasStarted
                ? features.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers
                : _response.Headers;
        headers[GrpcMethods.StatusHeader] = ((int)status.Code).ToString(CultureInfo.InvariantCulture);
        if (status.Text.Length > 0)
        {
            headers[GrpcMethods.TextHeader] = StatusText.Escape(status.Text);
        }
    }
}
