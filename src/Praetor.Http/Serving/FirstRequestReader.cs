using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;

namespace Praetor.Http.Serving;

/// <summary>
/// The input of a connection, with the first request rewritten by <see cref="RequestHead"/>. Later requests pass
/// unchanged: to find where they begin would need a second parser, and the clients concerned make a connection for each
/// request.
/// </summary>
internal sealed class FirstRequestReader(PipeReader input) : PipeReader
{
    // The longest head that nginx accepts by default. A longer one passes unchanged.
    private const int HeadMax = 32 * 1024;

    private bool _isInspected;

    // Whether the last read gave the rewritten head. Kestrel consumes or refuses a whole head at once, so it is given
    // only once.
    private bool _isRewritten;

    /// <summary>Wraps what serves a connection.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate serve) =>
        connection =>
        {
            var transport = connection.Transport;
            connection.Transport = new DuplexPipe(new FirstRequestReader(transport.Input), transport.Output);
            return serve(connection);
        };

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
        _isInspected ? input.ReadAsync(cancellationToken) : InspectAsync(cancellationToken);

    private async ValueTask<ReadResult> InspectAsync(CancellationToken cancellationToken)
    {
        _isInspected = true;
        while (true)
        {
            var read = await input.ReadAsync(cancellationToken);
            // Kestrel cancels the read at a timeout and when it stops.
            if (read.IsCanceled || read.IsCompleted || !RequestHead.MayBeRefused(read.Buffer.FirstSpan))
            {
                return read;
            }

            var received = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, HeadMax)).ToArray();
            if (RequestHead.LengthOf(received) is { } length)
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
