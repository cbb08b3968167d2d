using System.Buffers;
using System.Diagnostics;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Answers the calls that arrive on a stream, one after another, as Go's net/rpc with msgpack does.</summary>
/// <param name="link">Answers the calls.</param>
/// <param name="isOffered">Whether clients may call a method; the others are unknown to them.</param>
/// <param name="admission">Limits what the requests hold, and how long they take to arrive.</param>
/// <param name="answered">Told of each answer whether it is an error.</param>
internal sealed class CallServer(
    IServerLink link,
    Func<RpcMethod, bool> isOffered,
    CallAdmission admission,
    Action<bool>? answered = null
)
{
    // A shorter reply is copied behind its header, which costs less than a second write.
    private const int ReplyCopiedMax = 8 * 1024;

    private static readonly byte[] EmptyMap = [0x80];

    /// <summary>Set for a client without a certificate, which gets one small call. Called when its request has arrived.</summary>
    public Action? FirstCallArrived { get; init; }

    /// <summary>Answers until the stream ends or stopping. A call whose caller disconnects is cancelled.</summary>
    /// <exception cref="IOException">The stream failed, or a request or reply took too long or too much memory.</exception>
    /// <exception cref="WireFormatException">The peer does not speak the protocol.</exception>
    public async Task ServeAsync(Stream stream, CancellationToken stopping)
    {
        using var buffered = admission.NewClaim();
        using var ofWrite = admission.NewClaim();
        using var ofRead = admission.NewReadClaim();
        using var ofReply = admission.NewReplyClaim();
        using var ofLongReply = admission.NewLongReplyClaim();
        using var late = new ResettableTimeout(Timeout.InfiniteTimeSpan, admission.Time, stopping);
        var messages = new MessageReader(stream, buffered);
        var reply = new ReplyBuffer(ofReply, ofLongReply);
        while (await messages.BeginsAsync(late.Token))
        {
            var header = CallHeader.Read((await ReadAsync(messages, Limited(CallLimits.HeaderBytesMax), late)).Span);
            var method = ServerMethods.Find(header.Method) is { } known && isOffered(known) ? known : null;
            var request = await ReadAsync(
                messages,
                Limited(method is null ? CallLimits.SkippedRequestBytesMax : CallLimits.RequestBytesMax),
                late
            );
            FirstCallArrived?.Invoke();
            var decoded = method is { IsRead: true } ? ofRead : ofWrite;
            string error;
            try
            {
                error = method is null
                    ? UnknownText(header.Method)
                    : (
                        await admission.AdmitAsync(method, request, messages.Decoded, decoded, stopping)
                        ?? await (
                            header.TraceParent is { } parent
                                ? TraceAsync(parent, method, request, messages, reply, late)
                                : AnswerAsync(method, request, messages, reply, late)
                        )
                    )?.Text
                        ?? "";
                reply.Complete();
            }
            // A write has been done, so its caller must not be told to repeat it: its stream fails.
            catch (IOException) when (reply.Refusal is { } refusal && method is { IsRead: true })
            {
                error = refusal.Text;
                reply.Clear();
            }

            answered?.Invoke(error.Length > 0);
            error = Cut(error);
            await SendAsync(stream, new ReplyHeader(error, header.Sequence, header.Method), reply, late);
            decoded.TryResize(0);
            reply.Clear();
            if (method is null || FirstCallArrived is not null)
            {
                // After an unknown method, Go's server closes the stream too.
                return;
            }
        }
    }

    private static string Cut(string error) => error[..Math.Min(error.Length, CallLimits.ErrorLengthMax)];

    private int Limited(int bytesMax) => FirstCallArrived is null ? bytesMax : CallLimits.FirstCallBytesMax;

    /// <summary>Reads a message of a call that has begun. Most are there already, and cost no timer.</summary>
    private static async ValueTask<ReadOnlyMemory<byte>> ReadAsync(
        MessageReader messages,
        int bytesMax,
        ResettableTimeout late
    )
    {
        var reading = messages.ReadAsync(bytesMax, late.Token);
        if (reading.IsCompleted)
        {
            return await reading;
        }

        late.Restart(CallLimits.ArrivalTimeMax);
        try
        {
            var message = await reading;
            late.Restart(Timeout.InfiniteTimeSpan);
            return message;
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new IOException("a request did not arrive in time");
        }
    }

    /// <summary>Answers a call that is part of a trace. Calls of agents' own loops are not, and begin none.</summary>
    private async ValueTask<RpcError?> TraceAsync(
        string parent,
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        MessageReader messages,
        ReplyBuffer reply,
        ResettableTimeout late
    )
    {
        using var span = Spans.Receive(method.Name, parent);
        var error = await AnswerAsync(method, request, messages, reply, late);
        if (error is not null)
        {
            span?.SetStatus(ActivityStatusCode.Error, Cut(error.Text));
        }

        return error;
    }

    private async ValueTask<RpcError?> AnswerAsync(
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        MessageReader messages,
        ReplyBuffer reply,
        ResettableTimeout late
    )
    {
        using var gone = CancellationTokenSource.CreateLinkedTokenSource(late.Token);
        var answer = method.Accept(new EncodedCall(link, request, reply, gone.Token));
        if (answer.IsCompleted)
        {
            return await answer;
        }

        // The call waits, perhaps for minutes: see meanwhile whether its caller is still there.
        var answering = answer.AsTask();
        var more = messages.HasUnread ? Task.FromResult(true) : messages.MoreAsync(late.Token);
        if (await Task.WhenAny(answering, more) != more)
        {
            return await answering;
        }

        if (!(more.IsCompletedSuccessfully && await more))
        {
            gone.Cancel();
            return await answering;
        }

        // No client sends before it has its reply. Such bytes count for the budget of requests, and hide the end of the stream behind them.
        // So they get the time of any request that has begun to arrive.
        late.Restart(CallLimits.ArrivalTimeMax);
        try
        {
            var error = await answering;
            late.Restart(Timeout.InfiniteTimeSpan);
            return error;
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new IOException("a request was sent behind a call that waits");
        }
    }

    /// <summary>Writes a reply. Most are taken at once, and cost no timer.</summary>
    private static async ValueTask SendAsync(
        Stream stream,
        ReplyHeader header,
        ReplyBuffer reply,
        ResettableTimeout late
    )
    {
        var writing = WriteAsync(stream, header, reply, late.Token);
        if (writing.IsCompleted)
        {
            await writing;
            return;
        }

        late.Restart(CallLimits.TakingTimeMax(reply.Length));
        try
        {
            await writing;
            late.Restart(Timeout.InfiniteTimeSpan);
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new IOException("a reply was not taken in time");
        }
    }

    private static async ValueTask WriteAsync(
        Stream stream,
        ReplyHeader header,
        ReplyBuffer reply,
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
        else if (reply.Length < ReplyCopiedMax)
        {
            message.Write(reply.LastPart.Span);
            await stream.WriteAsync(message.WrittenMemory, stopping);
        }
        else
        {
            await stream.WriteAsync(message.WrittenMemory, stopping);
            foreach (var part in reply.Parts)
            {
                await stream.WriteAsync(part, stopping);
            }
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
