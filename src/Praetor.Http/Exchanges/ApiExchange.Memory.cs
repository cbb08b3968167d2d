using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

// What a request and its response claim of the fair queue's memory until the request ends. The methods throw a
// BadHttpRequestException if there is no room, which ApiApplication turns into the response.
internal sealed partial class ApiExchange
{
    // A request that is estimated to hold less claims nothing: a body of 32 KiB, or a target of 16 KiB.
    private const int RequestFreeBytes = 128 * 1024;

    // Less for clients without a token, so that their open requests cannot fill the heap within the connection limits.
    private const int AnonymousFreeBytes = 16 * 1024;

    // A response that is sent in parts needs no larger buffer.
    private const int ResponseFreeBytes = 4 * PartLength;

    // A body is kept as it arrived, decoded, encoded for the leader or the log, and decoded again to be applied.
    private const int CopiesOfBody = 4;

    // A JSON body needs the copies above, and the records that it is decoded into.
    private const int CopiesOfJson = 12;

    // The default limit of a KV value and of a transaction.
    private const int ChunkedLengthExpected = 512 * 1024;

    // A target is kept as it arrived, decoded, and as the names and keys that a blocking query watches, mostly in
    // UTF-16.
    private const int CopiesOfTarget = 8;

    private Http1Meter? _http1Meter;
    private Http2Meter? _http2Meter;
    private Func<bool>? _hasEnded;
    private MemoryLease? _lease;
    private BudgetClaim? _responseClaim;
    private long _headBytes;
    private long _bodyBytesExpected;
    private long _replyBytes;

    /// <summary>The client that the memory of the request counts for; null until the route is known.</summary>
    public QueueClient? Client { get; private set; }

    /// <summary>How the fair queue treats the request.</summary>
    public RequestKind Kind { get; private set; }

    /// <summary>Null unless the request is large.</summary>
    public BudgetClaim? RequestClaim { get; private set; }

    /// <summary>Charges the client for the request, until it ends. Returns false if there is no room.</summary>
    public bool TryLease(QueueClient client, RequestKind kind)
    {
        Client = client;
        Kind = kind;
        _lease = client.TryLease(kind, MemoryCosts.Request + (_http2Meter is null ? 0 : MemoryCosts.Http2Stream));
        if (_lease is null)
        {
            return false;
        }

        _http2Meter?.BeginLease();
        return true;
    }

    /// <summary>
    /// Claims the memory for the copies of the request's target. The target has arrived already, so waiting would not
    /// help. The connection's meter charges for the headers.
    /// </summary>
    public void HoldHead()
    {
        _headBytes = (long)CopiesOfTarget * RawTarget.Length;
        if (RequestClaimFor(_headBytes) is { } claim && !claim.TryResize(_headBytes))
        {
            throw Reject(claim, _headBytes, StatusCodes.Status414UriTooLong);
        }
    }

    /// <summary>Claims the memory for a body of this length, and waits for room.</summary>
    public async ValueTask HoldBodyAsync(long length, DecodedSize decoded = default)
    {
        if (decoded.Bytes > SizeLimits.Requests.DecodedBodyBytes)
        {
            throw new BadHttpRequestException(
                SizeLimits.Reject(
                    $"The request body has so many elements that it would take more than {SizeLimits.Requests.DecodedBodyBytes} bytes when decoded"
                ),
                StatusCodes.Status413PayloadTooLarge
            );
        }

        var bytes = _headBytes + (CopiesOfBody * length) + decoded.Bytes;
        if (RequestClaimFor(bytes) is not { } claim || bytes <= claim.Held)
        {
            return;
        }

        // A claim can wait only once, so it asks at once for all that it will probably need.
        if (!await claim.ResizeAsync(Math.Max(bytes, Math.Min(_bodyBytesExpected, claim.BytesMax / 16)), Aborted))
        {
            throw Reject(claim, bytes, StatusCodes.Status413PayloadTooLarge);
        }
    }

    /// <summary>
    /// Claims the memory of a reply that came from another agent. A reply from the local state shares its records.
    /// </summary>
    public void Keep<TReply>(RpcMethod method, RpcResult<TReply> result)
        where TReply : class
    {
        _replyBytes = result.TryGet(out var reply, out _) ? ReplyCopies.ClaimOnce(reply) : 0;
        HoldResponse(0, method.IsRead);
    }

    /// <summary>Claims the memory of a stream's next events, and returns an error if there is no room.</summary>
    public RpcError? HoldEvents(long bytes)
    {
        _replyBytes = bytes;
        return TryHoldResponse(0) || _responseClaim is not { } claim ? null : OverloadErrors.Reject(claim, bytes);
    }

    /// <summary>Claims the memory of the response's buffer; false if there is no room.</summary>
    public bool TryHoldResponse(int length) =>
        _replyBytes + length <= ResponseFreeBytes
        || Client is null
        || (_responseClaim ??= Client.NewClaim(ResponseFreeBytes)).TryResize(_replyBytes + length);

    private void HoldResponse(int length)
    {
        // A small buffer is never rejected, because error responses need one too.
        if (length > ResponseFreeBytes)
        {
            HoldResponse(length, HttpMethods.IsGet(Method));
        }
    }

    private void HoldResponse(int length, bool isRead)
    {
        if (TryHoldResponse(length) || _responseClaim is not { } claim)
        {
            return;
        }

        _buffer.Restart();
        var rejection = Reject(claim, _replyBytes + length, StatusCodes.Status500InternalServerError);

        // A write has been applied, so its client must not be told to repeat it.
        throw isRead ? rejection : new ConnectionResetException(rejection.Message);
    }

    private BudgetClaim? RequestClaimFor(long bytes) =>
        bytes > (Client is { IsAnonymous: true } ? AnonymousFreeBytes : RequestFreeBytes)
            ? RequestClaim ??= Client?.NewClaim(bytesFree: 0)
            : null;

    private static BadHttpRequestException Reject(BudgetClaim claim, long bytes, int statusIfTooLarge)
    {
        var error = OverloadErrors.Reject(claim, bytes);
        return new(error.Text, error.IsTooLarge ? statusIfTooLarge : StatusCodes.Status429TooManyRequests);
    }

    private void ReleaseClaims()
    {
        if (_lease is { } lease)
        {
            _lease = null;
            lease.Dispose();
            _http2Meter?.EndLease();
        }

        RequestClaim?.Dispose();
        RequestClaim = null;
        ReleaseReply();
    }

    private void ReleaseReply()
    {
        _responseClaim?.Dispose();
        _responseClaim = null;
        _replyBytes = 0;
    }
}
