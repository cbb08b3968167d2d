using System.Buffers;
using System.IO.Pipelines;
using Praetor.Foundation.Network;

namespace Praetor.Http.Serving;

/// <summary>
/// The input of a connection, whose reads obey <see cref="HandshakeLimit"/> until its TLS handshake has ended.
/// </summary>
internal sealed class HandshakeReader(PipeReader input, HandshakeLimit limit) : PipeReader
{
    // What the last read of the handshake has given.
    private ReadOnlySequence<byte> _given;

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
        limit.IsOver ? input.ReadAsync(cancellationToken) : ReadInSlotAsync(cancellationToken);

    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return limit.IsOver && input.TryRead(out result);
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        if (!_given.IsEmpty)
        {
            limit.Count((int)_given.Slice(0, consumed).Length);
            _given = default;
        }

        input.AdvanceTo(consumed, examined);
    }

    public override void CancelPendingRead() => input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => input.Complete(exception);

    private async ValueTask<ReadResult> ReadInSlotAsync(CancellationToken cancellationToken)
    {
        var bytesMax = limit.Pause();
        var read = await input.ReadAsync(cancellationToken);
        _given = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, bytesMax));
        await limit.ResumeAsync(cancellationToken);
        return new ReadResult(_given, read.IsCanceled, read.IsCompleted && _given.Length == read.Buffer.Length);
    }
}
