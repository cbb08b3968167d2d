using System.Buffers;
using System.IO.Pipelines;

namespace Praetor.Foundation.Network;

/// <summary>
/// The input of a connection, with the first request rewritten by <see cref="RequestHead"/>. Later requests pass
/// unchanged: to find where they begin would need a second parser, and the clients concerned make a connection for each
/// request.
/// </summary>
/// <param name="input">The bytes from the client.</param>
/// <param name="encodesTarget">Whether a target that is not ASCII is rewritten too.</param>
public sealed class FirstRequestReader(PipeReader input, bool encodesTarget) : PipeReader
{
    // The longest head that nginx accepts by default. A longer one passes unchanged.
    private const int HeadMax = 32 * 1024;

    private bool _isInspected;

    // Whether the last read returned the rewritten head. Kestrel consumes or rejects a whole head at once, so the head
    // is returned only once.
    private bool _isRewritten;

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
        _isInspected ? input.ReadAsync(cancellationToken) : InspectAsync(cancellationToken);

    private async ValueTask<ReadResult> InspectAsync(CancellationToken cancellationToken)
    {
        _isInspected = true;
        while (true)
        {
            var read = await input.ReadAsync(cancellationToken);
            // Kestrel cancels the read at a timeout and when it stops.
            if (read.IsCanceled || read.IsCompleted || !RequestHead.MayBeRejected(read.Buffer.FirstSpan, encodesTarget))
            {
                return read;
            }

            var received = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, HeadMax)).ToArray();
            if (RequestHead.FindLength(received) is { } length)
            {
                var head = new ReadOnlySequence<byte>(RequestHead.Rewrite(received.AsSpan(0, length)));
                input.AdvanceTo(read.Buffer.GetPosition(length));
                _isRewritten = true;
                return new ReadResult(head, isCanceled: false, isCompleted: false);
            }

            if (received.Length == HeadMax)
            {
                return read;
            }

            input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return _isInspected && input.TryRead(out result);
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        if (!_isRewritten)
        {
            input.AdvanceTo(consumed, examined);
        }

        _isRewritten = false;
    }

    public override void CancelPendingRead() => input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => input.Complete(exception);
}
