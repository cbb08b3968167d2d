using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

// What a request and its response claim of the fair queue's memory until the request ends. The methods throw a
// BadHttpRequestException if there is no room, which ApiApplication turns into the response.
internal sealed partial class ApiExchange
{
    // A request that is estimated to hold less claims nothing: a body of 32 KiB, or a target of 16 KiB.
    private const int RequestFreeBytes = 128 * 1024;

    // A response that is sent in parts needs no larger buffer.
    private const int AnswerFreeBytes = 4 * PartLength;

    // A body is kept as it arrived, decoded, encoded for the leader or the log, and decoded again to be applied.
    private const int CopiesOfBody = 4;

    // A target is kept as it arrived, decoded, and as the names and keys that a blocking query watches, mostly in UTF-16.
    private const int CopiesOfTarget = 8;

    private BudgetClaim? _requestClaim;
    private BudgetClaim? _answerClaim;
    private long _replyBytes;

    private long HeadBytes => (long)CopiesOfTarget * RawTarget.Length;

    /// <summary>Claims the memory of the request's target. It has arrived already, so waiting would not help.</summary>
    public void HoldHead()
    {
        if (RequestClaimFor(HeadBytes) is { } claim && !claim.TryResize(HeadBytes))
        {
            throw Reject(claim, HeadBytes, StatusCodes.Status414UriTooLong);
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

        var bytes = HeadBytes + (CopiesOfBody * length) + decoded.Bytes;
        if (RequestClaimFor(bytes) is { } claim && !await claim.ResizeAsync(bytes, Aborted))
        {
            throw Reject(claim, bytes, StatusCodes.Status413PayloadTooLarge);
        }
    }

    /// <summary>Claims the memory of a reply that came from another agent. A reply from the local state shares its records.</summary>
    public void Keep<TReply>(RpcMethod method, RpcResult<TReply> result)
        where TReply : class
    {
        _replyBytes = result.TryGet(out var reply, out _) ? ReplyCopies.BytesOf(reply) : 0;
        HoldAnswer(0, method.IsRead);
    }

    /// <summary>Claims the memory of the response's buffer; false if there is no room.</summary>
    public bool TryHoldAnswer(int length) =>
        _replyBytes + length <= AnswerFreeBytes
        || Client is null
        || (_answerClaim ??= Client.NewClaim(AnswerFreeBytes)).TryResize(_replyBytes + length);

    private void HoldAnswer(int length)
    {
        // A request that has claimed its reply must be able to send it.
        if (length > AnswerFreeBytes)
        {
            HoldAnswer(length, HttpMethods.IsGet(Method));
        }
    }

    private void HoldAnswer(int length, bool isRead)
    {
        if (TryHoldAnswer(length) || _answerClaim is not { } claim)
        {
            return;
        }

        _buffer.Restart();
        var rejection = Reject(claim, _replyBytes + length, StatusCodes.Status500InternalServerError);

        // A write has been applied, so its client must not be told to repeat it.
        throw isRead ? rejection : new ConnectionResetException(rejection.Message);
    }

    private BudgetClaim? RequestClaimFor(long bytes) =>
        bytes > RequestFreeBytes ? _requestClaim ??= Client?.NewClaim(RequestFreeBytes) : null;

    private static BadHttpRequestException Reject(BudgetClaim claim, long bytes, int statusIfTooLarge)
    {
        var error = OverloadErrors.Reject(claim, bytes);
        return new(error.Text, error.IsReplyTooLong ? statusIfTooLarge : StatusCodes.Status429TooManyRequests);
    }

    private void ReleaseClaims()
    {
        _requestClaim?.Dispose();
        _requestClaim = null;
        _answerClaim?.Dispose();
        _answerClaim = null;
        _replyBytes = 0;
    }
}
