using System.Buffers;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Calls methods over a stream, one call at a time, as Go's net/rpc with msgpack does.</summary>
/// <param name="stream">The stream; the caller owns it.</param>
internal sealed class CallClient(Stream stream)
{
    private readonly MessageReader _messages = new(stream);
    private ulong _sequence;

    /// <summary>
    /// Calls a method. After an exception or one of the <see cref="OverloadErrors"/>, the stream can not be used any
    /// more.
    /// </summary>
    /// <exception cref="IOException">The connection failed. The server may still have executed the call.</exception>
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

        // A reply that is fetched for a client's request counts for that client.
        using var claim = QueueClient.Current?.NewClaim(CallLimits.ReceivedUnchargedBytesMax);
        _messages.Claim = claim;
        try
        {
            var error = ReadError(await _messages.ReadAsync(CallLimits.HeaderBytesMax, cancellationToken));

            // An error is followed by an empty body.
            var body = await _messages.ReadAsync(CallLimits.ReplyBytesMax, cancellationToken);
            _messages.Trim();
            return error ?? Decode(method, body);
        }
        // A write has already been applied, so its caller must not be told to repeat it.
        catch (IOException) when (_messages.Rejection is { } rejection && method.IsRead)
        {
            return rejection;
        }
    }

    private RpcError? ReadError(ReadOnlyMemory<byte> header)
    {
        if (header.IsEmpty)
        {
            throw new EndOfStreamException("the server closed the connection");
        }

        var (text, sequence, _, codeName) = ReplyHeader.Read(header.Span);
        if (sequence != _sequence)
        {
            throw new WireFormatException(0, $"received a response to call {sequence} instead of {_sequence}");
        }

        return text.Length > 0 ? RpcError.FromReply(text, codeName) : null;
    }

    private RpcResult<TReply> Decode<TRequest, TReply>(RpcMethod<TRequest, TReply> method, ReadOnlyMemory<byte> body)
    {
        var estimate = _messages.Decoded.EstimateReplyBytes(body.Length);
        if (_messages.Claim is not { } claim || estimate <= claim.BytesFree)
        {
            return method.DecodeReply(body.Span);
        }

        // The estimate allows two bytes for each byte of a KV value, so half of the buffer is counted in addition.
        estimate += claim.Held / 2;
        if (!claim.TryResize(estimate))
        {
            var rejection = OverloadErrors.Reject(claim, estimate);
            return method.IsRead ? rejection : throw new IOException(rejection.Text);
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        var reply = method.DecodeReply(body.Span);
        ReplyCopies.Add(reply!, GC.GetAllocatedBytesForCurrentThread() - before); // A null is not so long.
        return reply;
    }

    private static void Encode(ArrayBufferWriter<byte> output, CallHeader header)
    {
        var writer = new MsgPackWriter(output);
        header.Write(ref writer);
    }
}
