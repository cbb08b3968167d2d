using System.Buffers;
using System.Diagnostics;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Answers the calls that arrive on a stream, one after another, as Go's net/rpc with msgpack does.</summary>
/// <param name="link">Answers the calls.</param>
/// <param name="isOffered">Whether clients may call a method; the others are unknown to them.</param>
/// <param name="answered">Told of each answer whether it is an error.</param>
internal sealed class CallServer(IServerLink link, Func<RpcMethod, bool> isOffered, Action<bool>? answered = null)
{
    // What one large reply took is not kept for those that follow.
    private const int ReplyKeptMax = 64 * 1024;

    // A shorter reply is copied behind its header, which costs less than a second write.
    private const int ReplyCopiedMax = 8 * 1024;

    private static readonly byte[] EmptyMap = [0x80];

    /// <summary>Answers until the stream ends or stopping. A call whose caller disconnects is cancelled.</summary>
    /// <exception cref="IOException">The stream failed.</exception>
    /// <exception cref="WireFormatException">The peer does not speak the protocol.</exception>
    public async Task ServeAsync(Stream stream, CancellationToken stopping)
    {
        var messages = new MessageReader(stream);
        var reply = new ArrayBufferWriter<byte>();
        while (true)
        {
            var bytes = await messages.ReadAsync(CallLimits.HeaderBytesMax, stopping);
            if (bytes.IsEmpty)
            {
                return;
            }

            var header = CallHeader.Read(bytes.Span);
            var method = ServerMethods.Find(header.Method) is { } known && isOffered(known) ? known : null;
            var request = await messages.ReadAsync(
                method is null ? CallLimits.SkippedRequestBytesMax : CallLimits.RequestBytesMax,
                stopping
            );
            reply.ResetWrittenCount();
            var error = method is null
                ? UnknownText(header.Method)
                : (
                    await (
                        header.TraceParent is { } parent
                            ? TraceAsync(parent, method, request, messages, reply, stopping)
                            : AnswerAsync(method, request, messages, reply, stopping)
                    )
                )?.Text
                    ?? "";
            answered?.Invoke(error.Length > 0);
            await WriteAsync(stream, new ReplyHeader(error, header.Sequence, header.Method), reply, stopping);
            if (method is null)
            {
                // Go's server closes the stream too.
                return;
            }

            if (reply.Capacity > ReplyKeptMax)
            {
                reply = new ArrayBufferWriter<byte>();
            }
        }
    }

    /// <summary>Answers a call that is part of a trace. Calls of agents' own loops are not, and begin none.</summary>
    private async ValueTask<RpcError?> TraceAsync(
        string parent,
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        MessageReader messages,
        ArrayBufferWriter<byte> reply,
        CancellationToken stopping
    )
    {
        using var span = Spans.Receive(method.Name, parent);
        var error = await AnswerAsync(method, request, messages, reply, stopping);
        if (error is not null)
        {
            span?.SetStatus(ActivityStatusCode.Error, error.Text);
        }

        return error;
    }

    private async ValueTask<RpcError?> AnswerAsync(
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        MessageReader messages,
        ArrayBufferWriter<byte> reply,
        CancellationToken stopping
    )
    {
        using var gone = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var answer = method.AnswerAsync(link, request, reply, gone.Token);
        if (answer.IsCompleted)
        {
            return await answer;
        }

        // The call waits, perhaps for minutes: see meanwhile whether its caller is still there.
        var answering = answer.AsTask();
        var more = messages.MoreAsync(stopping);
        if (await Task.WhenAny(answering, more) == more && !(more.IsCompletedSuccessfully && await more))
        {
            gone.Cancel();
        }

        return await answering;
    }

    private static async ValueTask WriteAsync(
        Stream stream,
        ReplyHeader header,
        ArrayBufferWriter<byte> reply,
        CancellationToken stopping
    )
    {
        var message = new ArrayBufferWriter<byte>(256);
        Encode(message, header);
        if (header.Error.Length > 0)
        {
            message.Write(EmptyMap);
            await stream.WriteAsync(message.WrittenMemory, stopping);
        }
        else if (reply.WrittenCount < ReplyCopiedMax)
        {
            message.Write(reply.WrittenSpan);
            await stream.WriteAsync(message.WrittenMemory, stopping);
        }
        else
        {
            await stream.WriteAsync(message.WrittenMemory, stopping);
            await stream.WriteAsync(reply.WrittenMemory, stopping);
        }

        await stream.FlushAsync(stopping);
    }

    private static void Encode(ArrayBufferWriter<byte> output, ReplyHeader header)
    {
        var writer = new MsgPackWriter(output);
        header.Write(ref writer);
    }

    private string UnknownText(string name)
    {
        var dot = name.LastIndexOf('.');
        return dot < 0 ? $"rpc: service/method request ill-formed: {name}"
            : ServerMethods.All.Any(method =>
                isOffered(method) && method.Name.StartsWith(name[..(dot + 1)], StringComparison.Ordinal)
            )
                ? $"rpc: can't find method {name}"
            : $"rpc: can't find service {name}";
    }
}
