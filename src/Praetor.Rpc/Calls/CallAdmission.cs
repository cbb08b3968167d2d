using System.Net;
using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Why a token may not send a large request; null if it may.</summary>
/// <param name="token">The request's token.</param>
/// <param name="bytesWritten">The length of a write; 0 for a read.</param>
/// <param name="cancellationToken">Ends the resolution of the token.</param>
public delegate ValueTask<RpcError?> LargeRequestCheck(
    string token,
    int bytesWritten,
    CancellationToken cancellationToken
);

/// <summary>Decides whether the server port takes the requests of one client, before they are decoded. From any thread.</summary>
/// <param name="Budgets">Shared by all clients.</param>
/// <param name="Client">The client's address.</param>
/// <param name="DenialOfLarge">Null if every token may send large requests.</param>
/// <param name="Time">For the deadline of a request's arrival.</param>
internal sealed record CallAdmission(
    CallBudgets Budgets,
    IPAddress Client,
    LargeRequestCheck? DenialOfLarge,
    TimeProvider Time
)
{
    // The texts of a read are kept while it waits: as UTF-16, in lower case, and in the keys that it watches.
    private const int CopiesOfRead = 5;

    // A write is kept as it arrived, decoded with its texts as UTF-16, encoded for the leader or the log, and decoded again to be applied.
    private const int CopiesOfWrite = 5;

    public static readonly RpcError Busy = new(RpcErrorKind.RateLimited, WellKnownErrors.RateLimited);

    public static readonly RpcError TooLong = RpcError.Invalid(WellKnownErrors.ReplyTooLong);

    /// <summary>Resizes the claim of a reply. Null if there is room; otherwise an error that says whether to ask again.</summary>
    public static RpcError? ClaimReply(BudgetClaim claim, long bytes) =>
        claim.TryResize(bytes) ? null
        : bytes > claim.UsualMax ? TooLong
        : Busy;

    public BudgetClaim NewClaim() => new(Budgets.Requests, Client, CallLimits.FreeBytes);

    public BudgetClaim NewReadClaim() => new(Budgets.Reads, Client, CallLimits.FreeBytes);

    public BudgetClaim NewReplyClaim() => new(Budgets.Replies, Client, CallLimits.FreeBytes);

    /// <summary>Without a share for each client: one reply may take all of it.</summary>
    public BudgetClaim NewLongReplyClaim() => new(Budgets.LongReplies, client: null, bytesFree: 0);

    /// <summary>Why a request that has arrived is refused; null if the claim now holds what it will take.</summary>
    public ValueTask<RpcError?> AdmitAsync(
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        DecodedSize decoded,
        BudgetClaim claim,
        CancellationToken cancellationToken
    ) =>
        DecodeTurns.AfterAsync(
            ClaimAsync(method, request, decoded, claim, cancellationToken),
            Client,
            cancellationToken
        );

    private async ValueTask<(RpcError? Refusal, long Bytes)> ClaimAsync(
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        DecodedSize decoded,
        BudgetClaim claim,
        CancellationToken cancellationToken
    )
    {
        decoded = SizeOfWrapped(request.Span) ?? decoded;
        var bytes = ((long)request.Length * (method.IsRead ? CopiesOfRead : 1)) + decoded.Bytes;
        if (
            bytes > CallLimits.WithoutRightsBytesMax
            && DenialOfLarge is not null
            && await DenialOfLarge(TokenOf(request.Span), method.IsRead ? 0 : request.Length, cancellationToken)
                is { } denial
        )
        {
            return (denial, 0);
        }

        if (!method.IsRead && bytes > claim.BytesFree)
        {
            // The copies count only up to a part of the client's share: an operator's longest write must still fit beside its buffer.
            var withCopies = ((long)request.Length * CopiesOfWrite) + decoded.Bytes;
            bytes = Math.Max(bytes, Math.Min(withCopies, claim.UsualMax / 2));
        }

        if (!claim.TryResize(bytes))
        {
            return (Busy, 0);
        }

        // A long string, such as the value of a key, is only copied.
        return (null, decoded.Bytes);
    }

    /// <summary>The change of a configuration entry is one string, each byte of which may be a value. Null for any other request.</summary>
    private static DecodedSize? SizeOfWrapped(ReadOnlySpan<byte> request) =>
        !request.IsEmpty && new MsgPackReader(request).NextKind == MsgPackKind.Raw
            ? new DecodedSize(request.Length, request.CountAny(MsgPackExtent.RecordCodes))
            : null;

    /// <summary>Finds the token without decoding the other fields. Empty if there is none, or if it is longer than any secret.</summary>
    private static string TokenOf(ReadOnlySpan<byte> request)
    {
        try
        {
            var reader = new MsgPackReader(request);
            if (reader.NextKind == MsgPackKind.Raw)
            {
                // The change of a configuration entry is a string with its kind and the request.
                reader = new MsgPackReader(reader.ReadRaw());
                reader.Skip();
            }

            for (var left = reader.EnterMap(); left > 0; left--)
            {
                if (reader.ReadRaw().SequenceEqual("Token"u8))
                {
                    return reader.ReadRaw() is { Length: <= CallLimits.FreeBytes } token
                        ? Encoding.UTF8.GetString(token)
                        : "";
                }

                reader.Skip();
            }
        }
        catch (WireFormatException)
        {
            // It is decided as an anonymous request. If that passes, decoding says what is wrong with it.
        }

        return "";
    }
}
