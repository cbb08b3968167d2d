using System.Buffers;
using System.IO.Pipelines;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Wraps the response body to add the limits that the gRPC library lacks: a shared memory budget for large messages,
/// and a timeout for sending each. It writes one slice at a time, because Kestrel keeps its copy of unsent data even
/// after the call has finished.
/// </summary>
/// <param name="body">Kestrel's response body.</param>
/// <param name="claim">Holds a large message until it is sent.</param>
/// <param name="time">The clock.</param>
internal sealed class ReplyWriter(IHttpResponseBodyFeature body, BudgetClaim claim, TimeProvider time)
    : PipeWriter,
        IHttpResponseBodyFeature
{
    /// <summary>The size of an HTTP/2 frame. A service that buffers messages flushes at this size.</summary>
    public const int SliceLength = CallLimits.UnchargedBytesMax;

    // A slice of buffered messages and one more small message are outside of the budget.
    private const int FreeLength = 2 * SliceLength;

    private static readonly PipeOptions Unbounded = new(pauseWriterThreshold: 0, resumeWriterThreshold: 0);

    // A pipe releases its memory after each flush. A subscription lasts for days, and must not keep a buffer for its
    // largest message.
    private readonly Pipe _unsent = new(Unbounded);

    public override bool CanGetUnflushedBytes => true;

    public override long UnflushedBytes => _unsent.Writer.UnflushedBytes;

    Stream IHttpResponseBodyFeature.Stream => AsStream(leaveOpen: true);

    PipeWriter IHttpResponseBodyFeature.Writer => this;

    /// <summary>
    /// Counts the rejection of a message that exceeds the memory budget, and returns the error for its call.
    /// </summary>
    public static RpcException Reject(BudgetClaim claim, long bytes) =>
        new(new Status(StatusCode.ResourceExhausted, OverloadErrors.Reject(claim, bytes).Text));

    public override Memory<byte> GetMemory(int sizeHint = 0) => _unsent.Writer.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => _unsent.Writer.GetSpan(sizeHint);

    public override void Advance(int bytes) => _unsent.Writer.Advance(bytes);

    /// <summary>
    /// Reserves memory until the next flush completes. A service calls this before it builds a message that may be
    /// large.
    /// </summary>
    /// <exception cref="RpcException">The message exceeds the memory budget.</exception>
    public void Reserve(long length)
    {
        // The service may hold the message beside its bytes.
        if (length > FreeLength && !claim.TryResize(2 * length))
        {
            throw Reject(claim, 2 * length);
        }
    }

    /// <summary>Sends what was written, and waits while the caller does not read.</summary>
    /// <exception cref="RpcException">The data exceeds the memory budget. Nothing was sent.</exception>
    /// <exception cref="OperationCanceledException">
    /// The client did not read a large message in time. The stream is reset.
    /// </exception>
    public override async ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        await _unsent.Writer.FlushAsync(CancellationToken.None);
        if (!_unsent.Reader.TryRead(out var unsent))
        {
            return await body.Writer.FlushAsync(cancellationToken);
        }

        try
        {
            return await (
                unsent.Buffer.Length > FreeLength
                    ? SendLargeAsync(unsent.Buffer, cancellationToken)
                    : SendAsync(unsent.Buffer, cancellationToken)
            );
        }
        finally
        {
            _unsent.Reader.AdvanceTo(unsent.Buffer.End);
            claim.EndTransfer();
            claim.TryResize(0);
        }
    }

    public override void CancelPendingFlush() => body.Writer.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => body.Writer.Complete(exception);

    void IHttpResponseBodyFeature.DisableBuffering() => body.DisableBuffering();

    Task IHttpResponseBodyFeature.StartAsync(CancellationToken cancellationToken) => body.StartAsync(cancellationToken);

    Task IHttpResponseBodyFeature.CompleteAsync() => body.CompleteAsync();

    Task IHttpResponseBodyFeature.SendFileAsync(
        string path,
        long offset,
        long? count,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    private async ValueTask<FlushResult> SendLargeAsync(
        ReadOnlySequence<byte> bytes,
        CancellationToken cancellationToken
    )
    {
        Reserve(bytes.Length);
        using var late = new ResettableTimeout(
            CallLimits.ComputeReadTimeout((int)bytes.Length),
            time,
            cancellationToken
        );
        claim.BeginTransfer(() => late.Restart(TimeSpan.Zero));
        var result = default(FlushResult);
        while (!bytes.IsEmpty && !result.IsCompleted && !result.IsCanceled)
        {
            var slice = bytes.Slice(0, Math.Min(bytes.Length, SliceLength));
            result = await SendAsync(slice, late.Token);
            bytes = bytes.Slice(slice.End);
        }

        return result;
    }

    private ValueTask<FlushResult> SendAsync(ReadOnlySequence<byte> bytes, CancellationToken cancellationToken)
    {
        foreach (var segment in bytes)
        {
            body.Writer.Write(segment.Span);
        }

        return body.Writer.FlushAsync(cancellationToken);
    }
}
