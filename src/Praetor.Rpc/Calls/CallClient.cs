using System.Buffers;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Calls methods over a stream, one call at a time, as Go's net/rpc with msgpack does.</summary>
/// <param name="stream">The stream; the caller owns it.</param>
/// <param name="claim">Holds a reply while it arrives and is decoded, and nothing between calls; null for no limit.</param>
internal sealed class CallClient(Stream stream, BudgetClaim? claim = null)
{
    private readonly MessageReader _messages = new(stream, claim);
    private ulong _sequence;

    /// <summary>Whether the rest of a refused reply is still in the stream, which can then not be used any more.</summary>
    public bool HasRefused => _messages.Refusal is not null;

    /// <summary>Calls a method. After any exception the stream can not be used any more.</summary>
    /// <exception cref="IOException">The connection broke. The call may have been answered nevertheless.</exception>
    /// <exception cref="WireFormatException">The server does not speak the protocol.</exception>
    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _sequence++;
        var message = new ArrayBufferWriter<byte>(512);
        Encode(message, new CallHeader(_sequence, method.Name, Spans.Current?.Id));
        method.EncodeRequest(message, request);
        await stream.WriteAsync(message.WrittenMemory, cancellationToken);
        await stream.FlushAsync(cancellationToken);

        try
        {
            var error = ErrorOf(await _messages.ReadAsync(CallLimits.HeaderBytesMax, cancellationToken));

            // An error is followed by an empty body.
            var body = await _messages.ReadAsync(CallLimits.ReplyBytesMax, cancellationToken);
            _messages.Trim();
            return error.Length > 0 ? RpcError.Of(error) : Decode(method, body.Span);
        }
        // A write has been done, so its caller must not be told to repeat it.
        catch (IOException) when (_messages.Refusal is { } refusal && method.IsRead)
        {
            return refusal;
        }
        finally
        {
            claim?.TryResize(0);
        }
    }

    private string ErrorOf(ReadOnlyMemory<byte> header)
    {
        if (header.IsEmpty)
        {
            throw new EndOfStreamException("the server closed the connection");
        }

        var (error, sequence, _) = ReplyHeader.Read(header.Span);
        return sequence == _sequence
            ? error
            : throw new WireFormatException(0, $"an answer to call {sequence} instead of {_sequence}");
    }

    private RpcResult<TReply> Decode<TRequest, TReply>(RpcMethod<TRequest, TReply> method, ReadOnlySpan<byte> body)
    {
        var estimate = _messages.Decoded.OfReply(body.Length);
        if (claim is null || estimate <= claim.BytesFree)
        {
            return method.DecodeReply(body);
        }

        if (CallAdmission.ClaimReply(claim, estimate) is { } refusal)
        {
            return method.IsRead ? refusal : throw new IOException("too many bytes of replies at once");
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        var reply = method.DecodeReply(body);
        ReplyCopies.Add(reply!, GC.GetAllocatedBytesForCurrentThread() - before); // A null is not so long.
        return reply;
    }

    private static void Encode(ArrayBufferWriter<byte> output, CallHeader header)
    {
        var writer = new MsgPackWriter(output);
        header.Write(ref writer);
    }
}
