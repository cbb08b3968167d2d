using System.Net;
using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Returns why an ACL token may not send a large request, or null if it may.</summary>
/// <param name="token">The secret of the request's ACL token.</param>
/// <param name="cancellationToken">Cancels the resolution of the token.</param>
public delegate ValueTask<RpcError?> LargeRequestCheck(string token, CancellationToken cancellationToken);

/// <summary>
/// Decides whether the server port accepts the requests from one address, before they are decoded. Thread-safe.
/// </summary>
/// <param name="Address">The client's address.</param>
/// <param name="AuthorizeLarge">Null if every token may send large requests.</param>
/// <param name="Time">The clock for the deadline by which a request must have arrived.</param>
internal sealed record CallAdmission(
    FairQueue Queue,
    IPAddress Address,
    LargeRequestCheck? AuthorizeLarge,
    TimeProvider Time
)
{
    // A request is kept as it arrived, and is decoded into UTF-16 strings. A write is also encoded for the Raft log,
    // and decoded again when it is applied. A read also keeps the keys that it watches.
    private const int Copies = 5;

    /// <summary>
    /// The client that is charged for a stream and its buffers. It is identified by its address, because the token is
    /// known only after a request has arrived.
    /// </summary>
    public QueueClient ClientOfAddress => Queue.GetClient(ClientId.FromAddress(Address));

    public BudgetClaim NewClaim() => ClientOfAddress.NewClaim(CallLimits.UnchargedBytesMax);

    public QueueClient IdentifyClient(ReadOnlySpan<byte> request) =>
        Queue.Identify is null ? ClientOfAddress : Queue.GetClient(FindToken(request), Address);

    /// <summary>Whether a request is so cheap to decode that it is decoded before it is admitted.</summary>
    public static bool IsSmall(RpcMethod method, int length, DecodedSize decoded) =>
        length <= (method.Priority >= CallPriority.Vital ? CallLimits.UnchargedBytesMax : FairQueue.SmallWriteBytes)
        && decoded.Bytes <= CallLimits.UnchargedBytesMax;

    /// <param name="request">Null unless the request <see cref="IsSmall"/>.</param>
    public static RequestKind Classify(RpcMethod method, object? request, QueueClient client)
    {
        // An agent's lookup of a deleted token counts as anonymous too. It must get through, because the token keeps
        // working at that agent until the reply arrives.
        if (request is not null && (!client.IsAnonymous || method.Priority >= CallPriority.Vital))
        {
            return VitalCalls.Classify(method, request, client.LockedKeys);
        }

        // The read may be a blocking query.
        return method.IsRead ? RequestKind.BlockingQuery : RequestKind.Brief;
    }

    /// <summary>
    /// Resizes the claim to the memory that a request will take when it is decoded. Only a request whose bytes
    /// needed no claim waits for room.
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
            && AuthorizeLarge is not null
            && await AuthorizeLarge(FindToken(request.Span), cancellationToken) is { } denial
        )
        {
            return denial;
        }

        return await claim.ResizeAsync(bytes, cancellationToken) ? null : OverloadErrors.Reject(claim, bytes);
    }

    /// <summary>
    /// Estimates the decoded size of a request that changes a config entry. Such a request is wrapped in one string,
    /// and each byte of the string can be a value. Returns null for any other request.
    /// </summary>
    private static DecodedSize? SizeOfWrapped(ReadOnlySpan<byte> request) =>
        !request.IsEmpty && new MsgPackReader(request).NextKind == MsgPackKind.Raw
            ? new DecodedSize(request.Length, request.CountAny(MsgPackExtent.RecordCodes))
            : null;

    /// <summary>
    /// Finds the ACL token without decoding the other fields. Returns an empty string if there is no token, or if the
    /// token is longer than any secret.
    /// </summary>
    private static string FindToken(ReadOnlySpan<byte> request)
    {
        try
        {
            var reader = new MsgPackReader(request);
            if (reader.NextKind == MsgPackKind.Raw)
            {
                // A request that changes a config entry is a string that contains the kind and then the request.
                reader = new MsgPackReader(reader.ReadRaw());
                reader.Skip();
            }

            for (var left = reader.EnterMap(); left > 0; left--)
            {
                if (reader.ReadRaw().SequenceEqual("Token"u8))
                {
                    return reader.ReadRaw() is { Length: <= CallLimits.UnchargedBytesMax } token
                        ? Encoding.UTF8.GetString(token)
                        : "";
                }

                reader.Skip();
            }
        }
        catch (WireFormatException)
        {
            // The request is treated as anonymous. If it is admitted, the decoder reports the error.
        }

        return "";
    }
}
