using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Rpc.Calls;

namespace Praetor.Grpc.Serving;

/// <summary>
/// The body of a request as the library reads it, with the limits that the library lacks: a time for each message to arrive, and a budget for the
/// messages of all calls. The library takes whole messages only, so the unread bytes always begin with the prefix of a message.
/// </summary>
/// <param name="body">Kestrel's.</param>
/// <param name="method">Which method is called.</param>
/// <param name="claim">Holds the length of a large message until the next one is asked for. Its owner disposes it when the call ends.</param>
/// <param name="time">The clock.</param>
internal sealed class RequestReader(PipeReader body, MethodLimits method, BudgetClaim claim, TimeProvider time)
    : PipeReader,
        IRequestBodyPipeFeature
{
    // A byte that says whether the message is compressed, and its length.
    private const int PrefixLength = 5;

    // A value takes two bytes at least.
    private const int DecodedPerByte = 16;

    private static readonly Status Late = new(StatusCode.DeadlineExceeded, "the request has not arrived in time");
    private static readonly Status NoRoom = new(StatusCode.ResourceExhausted, "too many bytes of requests at once");

    private bool _isFirst = true;

    public IPAddress? Client { get; init; }

    PipeReader IRequestBodyPipeFeature.Reader => this;

    /// <summary>Completes when a whole message is there, or the end of a stream.</summary>
    /// <exception cref="RpcException">The message is late, compressed, cut off or too long, or the budget has no room for it.</exception>
    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
        // The wait for the turn is not cancelled: the library must advance what was read.
        DecodeTurns.AfterAsync(ReadMessageAsync(cancellationToken), Client, CancellationToken.None);

    private async ValueTask<(ReadResult Message, long Bytes)> ReadMessageAsync(CancellationToken cancellationToken)
    {
        claim.TryResize(0);

        // Between the messages of a stream the caller may be silent for as long as it answers pings.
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
                if (IsReady(result, lengthMax))
                {
                    return (result, DecodedPerByte * result.Buffer.Length);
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

    /// <summary>Never has a result: bytes pass through <see cref="ReadAsync"/> only.</summary>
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

    /// <summary>A single request is ready when its end has arrived too: the library would wait for that with the decoded message in memory.</summary>
    private bool IsReady(ReadResult result, int lengthMax)
    {
        var isStream = method.Type == MethodType.DuplexStreaming;
        if (result.IsCanceled || (isStream && result.IsCompleted && result.Buffer.IsEmpty))
        {
            return true;
        }

        var prefix = new SequenceReader<byte>(result.Buffer);
        var length = 0;
        var hasPrefix = prefix.TryRead(out var compressed) && prefix.TryReadBigEndian(out length);
        var isAccepted = !hasPrefix || (compressed == 0 && (uint)length <= lengthMax);
        var missing = PrefixLength + (long)length - result.Buffer.Length;
        if (!isAccepted || (missing > 0 && result.IsCompleted) || (missing < 0 && !isStream))
        {
            body.AdvanceTo(result.Buffer.End);
            throw new RpcException(CallStatuses.Malformed);
        }

        if (!claim.TryResize(length))
        {
            body.AdvanceTo(result.Buffer.End);
            throw new RpcException(NoRoom);
        }

        return missing <= 0 && (isStream || result.IsCompleted);
    }
}
