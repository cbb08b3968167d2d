using System.Buffers;
using System.Diagnostics;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Rpc.Calls;

/// <summary>Serves the calls that arrive on a stream, one after another, as Go's net/rpc with msgpack does.</summary>
/// <param name="link">Executes the calls.</param>
/// <param name="isOffered">Whether clients may call a method. Any other method is reported as unknown.</param>
/// <param name="admission">Limits the memory of requests, and the time that they take to arrive.</param>
/// <param name="onResponse">Called for each response, with true if the response is an error.</param>
internal sealed class CallServer(
    IServerLink link,
    Func<RpcMethod, bool> isOffered,
    CallAdmission admission,
    Action<bool>? onResponse = null
)
{
    // A shorter reply is copied into the header's buffer, which costs less than a second write.
    private const int ReplyCopiedMax = 8 * 1024;

    private static readonly byte[] EmptyMap = [0x80];

    /// <summary>
    /// Called when the first request has arrived. It is set for a client without a certificate, which may make only one
    /// small call.
    /// </summary>
    public Action? FirstCallArrived { get; init; }

    /// <summary>
    /// Serves calls until the stream closes or the server stops. A call is cancelled if its client disconnects.
    /// </summary>
    /// <exception cref="IOException">
    /// The stream failed, or a request or reply took too long or too much memory.
    /// </exception>
    /// <exception cref="WireFormatException">The peer does not speak the protocol.</exception>
    public async Task ServeAsync(Stream stream, CancellationToken stopping)
    {
        using var served = new ServedStream(stream, admission, stopping);
        while (await served.Messages.BeginsAsync(served.Deadline.Token) && await ServeCallAsync(stream, served))
        {
            served.Messages.Release();
            served.Reply.Clear();
        }
    }

    /// <returns>Whether the stream may carry another call.</returns>
    private async ValueTask<bool> ServeCallAsync(Stream stream, ServedStream served)
    {
        var header = CallHeader.Read((await ReadAsync(served, Limited(CallLimits.HeaderBytesMax))).Span);
        var method = ServerMethods.Find(header.Method) is { } known && isOffered(known) ? known : null;
        ReadOnlyMemory<byte> request;
        try
        {
            var bytesMax = Limited(method is null ? CallLimits.SkippedRequestBytesMax : CallLimits.RequestBytesMax);
            request = await ReadAsync(served, bytesMax);
        }
        catch (IOException) when (served.Messages.Rejection is { } rejection)
        {
            await RespondAsync(rejection);
            served.Deadline.Restart(CallLimits.ArrivalTimeMax);
            await served.Messages.DiscardAsync(served.Deadline.Token);
            return false;
        }

        FirstCallArrived?.Invoke();
        if (method is null)
        {
            // After an unknown method, Go's server closes the stream too.
            await RespondAsync(new RpcError(RpcErrorCode.UnknownMethod, UnknownText(header.Method)));
            return false;
        }

        var error = await (
            header.TraceParent is { } parent
                ? TraceAsync(parent, method, request, served)
                : DispatchAsync(method, request, served)
        );
        await RespondAsync(error is not null && served.MayKeepLock ? OverloadErrors.ForVitalCall(error) : error);
        return FirstCallArrived is null;

        ValueTask RespondAsync(RpcError? failure)
        {
            onResponse?.Invoke(failure is not null);
            return SendAsync(
                stream,
                new ReplyHeader(Cut(failure?.Text ?? ""), header.Sequence, header.Method, failure?.Code.Name),
                served
            );
        }
    }

    private static string Cut(string error) => error[..Math.Min(error.Length, CallLimits.ErrorLengthMax)];

    private int Limited(int bytesMax) => FirstCallArrived is null ? bytesMax : CallLimits.FirstCallBytesMax;

    /// <summary>
    /// Reads a message of a call that has begun. Most messages are already buffered, and need no timer.
    /// </summary>
    private static async ValueTask<ReadOnlyMemory<byte>> ReadAsync(ServedStream served, int bytesMax)
    {
        var late = served.Deadline;
        var reading = served.Messages.ReadAsync(bytesMax, late.Token);
        if (reading.IsCompleted)
        {
            return await reading;
        }

        late.Restart(CallLimits.ArrivalTimeMax);
        served.Claim.BeginTransfer(served.Close);
        try
        {
            var message = await reading;
            served.Claim.EndTransfer();
            late.Restart(Timeout.InfiniteTimeSpan);
            return message;
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new IOException("a request did not arrive in time");
        }
    }

    /// <summary>
    /// Serves a call that belongs to a trace. Calls from an agent's background loops have no trace, and do not start
    /// one.
    /// </summary>
    private async ValueTask<RpcError?> TraceAsync(
        string parent,
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        ServedStream served
    )
    {
        using var span = Spans.Receive(method.Name, parent);
        var error = await DispatchAsync(method, request, served);
        if (error is not null)
        {
            span?.SetStatus(ActivityStatusCode.Error, Cut(error.Text));
        }

        return error;
    }

    private async ValueTask<RpcError?> DispatchAsync(
        RpcMethod method,
        ReadOnlyMemory<byte> request,
        ServedStream served
    )
    {
        var client = admission.IdentifyClient(request.Span);
        var isSmall = CallAdmission.IsSmall(method, request.Length, served.Messages.Decoded);
        var decoded = isSmall ? method.TryDecodeRequest(request.Span) : null;
        var kind = CallAdmission.Classify(method, decoded, client);
        served.MayKeepLock = VitalCalls.MayKeepLock(kind, decoded);
        using var lease = client.TryLease(kind);
        if (lease is null)
        {
            return OverloadErrors.TooManyOpen;
        }

        // A read can wait for minutes, so the read of an anonymous client must not stay charged to the memory budget of
        // normal clients.
        using var anonymous = client.IsAnonymous ? client.NewClaim(CallLimits.UnchargedBytesMax) : null;

        // A small probe is already decoded and gets its reply at once. If it waited for memory, a busy leader would
        // count as unreachable.
        if (
            decoded is not ProbeRequest
            && await admission.ClaimAsync(
                request,
                served.Messages.Decoded,
                anonymous ?? served.Claim,
                served.Deadline.Token
            )
                is { } rejection
        )
        {
            return rejection;
        }

        if (anonymous is not null)
        {
            served.Messages.Release();
        }

        using var gone = CancellationTokenSource.CreateLinkedTokenSource(served.Deadline.Token);
        var call = new IncomingCall(link, client.LockedKeys, request, served.Reply, gone.Token) { Decoded = decoded };
        served.Reply.Client = client;
        if (await client.AdmitAsync(kind) is { } reason)
        {
            return OverloadErrors.FromReason(reason);
        }

        // After a partition, a write arrives together with its cancellation. Its caller may have sent a newer one since.
        if (served.IsAbandoned)
        {
            gone.Cancel();
        }

        var running = client.RunAsync(kind, (method, call), static it => it.method.Accept(it.call), close: null);
        if (running.IsCompleted)
        {
            await running;
            return call.Error;
        }

        served.CountFor(kind.MayBeClosed ? client : null, kind == RequestKind.LockQuery);
        await WatchClientAsync(running.AsTask(), served.Messages, served.Deadline, gone);
        served.CountForAddress();
        return call.Error;
    }

    /// <summary>Waits for a call, perhaps for minutes, and cancels it if its client disconnects.</summary>
    private static async ValueTask WatchClientAsync(
        Task responding,
        MessageReader messages,
        ResettableTimeout late,
        CancellationTokenSource gone
    )
    {
        var more = messages.HasUnread ? Task.FromResult(true) : messages.MoreAsync(late.Token);
        if (await Task.WhenAny(responding, more) != more)
        {
            await responding;
            return;
        }

        if (!(more.IsCompletedSuccessfully && await more))
        {
            gone.Cancel();
            await responding;
            return;
        }

        // A correct client sends nothing before it has its reply. Early bytes count toward the budget of requests, and
        // hide a disconnect that follows them. They therefore get the same deadline as any request that has begun to
        // arrive.
        late.Restart(CallLimits.ArrivalTimeMax);
        try
        {
            await responding;
            late.Restart(Timeout.InfiniteTimeSpan);
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new IOException("the client sent more data on the stream before its previous call had finished");
        }
    }

    /// <summary>Writes a reply. Most writes complete immediately, and need no timer.</summary>
    private static async ValueTask SendAsync(Stream stream, ReplyHeader header, ServedStream served)
    {
        var reply = served.Reply;
        var late = served.Deadline;
        var writing = WriteAsync(stream, header, reply, late.Token);
        if (writing.IsCompleted)
        {
            await writing;
            return;
        }

        late.Restart(CallLimits.ComputeReadTimeout(reply.Length));
        reply.BeginTransfer(served.Close);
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
        if (dot < 0)
        {
            return $"rpc: service/method request ill-formed: {name}";
        }

        var isServiceKnown = ServerMethods.All.Any(method =>
            isOffered(method) && method.Name.StartsWith(name[..(dot + 1)], StringComparison.Ordinal)
        );
        return isServiceKnown ? $"rpc: can't find method {name}" : $"rpc: can't find service {name}";
    }
}
