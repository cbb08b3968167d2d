using System.Net;
using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Why a token may not send a large request; null if it may.</summary>
/// <param name="token">The request's token.</param>
/// <param name="cancellationToken">Ends the resolution of the token.</param>
public delegate ValueTask<RpcError?> LargeRequestCheck(string token, CancellationToken cancellationToken);

/// <summary>
/// Decides whether the server port accepts the requests from one address, before they are decoded. Thread-safe.
/// </summary>
/// <param name="Address">The client's address.</param>
/// <param name="DenialOfLarge">Null if every token may send large requests.</param>
/// <param name="Time">For the deadline of a request's arrival.</param>
internal sealed record CallAdmission(
    FairQueue Queue,
    IPAddress Address,
    LargeRequestCheck? DenialOfLarge,
    TimeProvider Time
)
{
    // A request is kept as it arrived, and decoded with its texts as UTF-16. A write is also encoded for the log and
    // decoded again to be applied. A read also keeps the keys that it watches.
    private const int Copies = 5;

    /// <summary>
    /// The client that a stream and its buffers count for, because a token is known only when a request has arrived.
    /// </summary>
    public QueueClient ClientOfAddress => Queue.ClientOf(ClientId.OfAddress(Address));

    public BudgetClaim NewClaim() => ClientOfAddress.NewClaim(CallLimits.FreeBytes);

    public QueueClient ClientOf(ReadOnlySpan<byte> request) =>
        Queue.Identify is null ? ClientOfAddress : Queue.ClientOf(TokenOf(request), Address);

    /// <summary>
    /// Sessions, autopilot, consistent reads and <c>praetor status</c> must keep working under overload.
    /// </summary>
    public static RequestKind KindOf(RpcMethod method, int length, QueueClient client)
    {
        var isVital =
            method.Name is "Session.Renew" or "Praetor.ReadIndex" or "Praetor.AgentReport"
            || method.Name.StartsWith("Status.", StringComparison.Ordinal);
        if (isVital && length <= CallLimits.FreeBytes)
        {
            return RequestKind.Exempt;
        }

        if (method.IsRead)
        {
            return RequestKind.Read;
        }

        return length <= FairQueue.SmallWriteBytes && !client.IsAnonymous ? RequestKind.SmallWrite : RequestKind.Brief;
    }

    /// <summary>
    /// Resizes the claim to the memory that a request will take when it is decoded, and waits for room.
    /// </summary>
    /// <returns>Why the request is rejected; null if it may be decoded.</returns>
    public async ValueTask<RpcError?> ClaimAsync(
        ReadOnlyMemory<byte> request,
        DecodedSize decoded,
        BudgetClaim claim,
        CancellationToken cancellationToken
    )
    {
        var bytes = ((long)request.Length * Copies) + (SizeOfWrapped(request.Span) ?? decoded).Bytes;
        if (
            bytes > CallLimits.WithoutPermissionsBytesMax
            && DenialOfLarge is not null
            && await DenialOfLarge(TokenOf(request.Span), cancellationToken) is { } denial
        )
        {
            return denial;
        }

        return await claim.ResizeAsync(bytes, cancellationToken) ? null : OverloadErrors.Reject(claim, bytes);
    }

    /// <summary>
    /// The change of a configuration entry is one string, each byte of which may be a value. Null for any other
    /// request.
    /// </summary>
    private static DecodedSize? SizeOfWrapped(ReadOnlySpan<byte> request) =>
        !request.IsEmpty && new MsgPackReader(request).NextKind == MsgPackKind.Raw
            ? new DecodedSize(request.Length, request.CountAny(MsgPackExtent.RecordCodes))
            : null;

    /// <summary>
    /// Finds the token without decoding the other fields. Empty if there is none, or if it is longer than any secret.
    /// </summary>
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
