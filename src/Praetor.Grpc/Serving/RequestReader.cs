using System.Buffers;
using System.IO.Pipelines;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Rpc.Calls;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Wraps the request body to add the limits that the gRPC library lacks: a timeout for each message, and a shared
/// memory budget. The library consumes only whole messages, so the unread bytes always start with a message prefix.
/// </summary>
/// <param name="body">Kestrel's request body.</param>
/// <param name="method">Which method is called.</param>
/// <param name="claim">
/// Holds the length of a large message until the next one is asked for. Its owner disposes it when the call ends.
/// </param>
/// <param name="time">The clock.</param>
internal sealed class RequestReader(PipeReader body, MethodLimits method, BudgetClaim claim, TimeProvider time)
    : PipeReader,
        IRequestBodyPipeFeature
{
    // A byte that says whether the message is compressed, and its length.
    private const int PrefixLength = 5;

    private static readonly Status Late = new(StatusCode.DeadlineExceeded, "the request has not arrived in time");

    // The code is not ResourceExhausted, because clients retry that code as an overload.
    private static readonly Status TooLong = new(StatusCode.Internal, "the request is too long for this method");

    private bool _isFirst = true;

    PipeReader IRequestBodyPipeFeature.Reader => this;

    /// <summary>Completes when a whole message is there, or the end of a stream.</summary>
    /// <exception cref="RpcException">
    /// The message is late, compressed, cut off or too long, or the budget has no room for it.
    /// </exception>
    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        claim.TryResize(0);

        // There is no timeout between the messages of a stream, as long as the client responds to pings.
        var isTimed = _isFirst;
        var lengthMax = _isFirst && method.OpensWithSecret ? GrpcMethods.SmallLengthMax : method.RequestLengthMax;
        _isFirst = false;
        using var late = new ResettableTimeout(
            isTimed ? CallLimits.ArrivalTimeMax : Timeout.InfiniteTimeSpan,
            time,
            cancellationToken
        );
        try
        {
            while (true)
            {
                var result = await body.ReadAsync(late.Token);
                var isReady = IsReady(result, lengthMax, out var length);

                // The wait has its own deadline. A cancellation here would leave the read without its AdvanceTo.
                if (!await claim.ResizeAsync(length, CancellationToken.None))
                {
                    body.AdvanceTo(result.Buffer.End);
                    throw ReplyWriter.Reject(claim, length);
                }

                if (isReady)
                {
                    return result;
                }

                body.AdvanceTo(result.Buffer.Start, result.Buffer.End);
                if (!isTimed && !result.Buffer.IsEmpty)
                {
                    isTimed = true;
                    late.Restart(CallLimits.ArrivalTimeMax);
                }
            }
        }
        catch (OperationCanceledException) when (late.IsOver)
        {
            throw new RpcException(Late);
        }
    }

    /// <summary>Always returns false, so that all bytes pass through <see cref="ReadAsync"/>.</summary>
    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public override void AdvanceTo(SequencePosition consumed) => body.AdvanceTo(consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) =>
        body.AdvanceTo(consumed, examined);

    public override void CancelPendingRead() => body.CancelPendingRead();

    public override void Complete(Exception? exception = null) => body.Complete(exception);

    /// <summary>
    /// A unary request is ready only at the end of its body. Otherwise, the library would wait for the end with the
    /// decoded message in memory.
    /// </summary>
    private bool IsReady(ReadResult result, int lengthMax, out int length)
    {
        length = 0;
        var isStream = method.Type == MethodType.DuplexStreaming;
        if (result.IsCanceled || (isStream && result.IsCompleted && result.Buffer.IsEmpty))
        {
            return true;
        }

        var prefix = new SequenceReader<byte>(result.Buffer);
        var hasPrefix = prefix.TryRead(out var compressed) && prefix.TryReadBigEndian(out length);
        var isAccepted = !hasPrefix || (compressed == 0 && (uint)length <= lengthMax);
        var missing = PrefixLength + (long)length - result.Buffer.Length;
        if (!isAccepted || (missing > 0 && result.IsCompleted) || (missing < 0 && !isStream))
        {
            body.AdvanceTo(result.Buffer.End);
            throw new RpcException(hasPrefix && (uint)length > lengthMax ? TooLong : CallStatuses.Malformed);
        }

        return missing <= 0 && (isStream || result.IsCompleted);
    }
}
