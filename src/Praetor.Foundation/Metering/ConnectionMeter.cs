using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The input of an HTTP connection, between its transport and Kestrel. It changes no byte, and applies one rule to both
/// versions of HTTP:
/// <list type="number">
/// <item>Every byte is charged before Kestrel sees it.</item>
/// <item>The connection waits while the <see cref="ConnectionBudget"/> has no room.</item>
/// <item>A read from a connection that the budget has closed fails.</item>
/// </list>
/// </summary>
/// <remarks>
/// New bytes are charged here while Kestrel processes them. A derived class charges for what Kestrel keeps afterwards,
/// such as headers and streams.
/// </remarks>
public abstract class ConnectionMeter(PipeReader input, ConnectionCharge charge) : PipeReader
{
    // The cost of the connection itself includes one block of input, so an ordinary request takes no lock.
    private const int CoveredBytes = 4 * 1024;

    // The bytes are in the transport's buffer, and in the buffer of a request body.
    private const int Copies = 2;

    private ReadOnlySequence<byte> _buffer;
    private long _chargedBytes;

    // How many bytes at the start of the next buffer were in an earlier buffer, and how many of them were observed.
    private long _keptLength;
    private long _observedLength;

    /// <exception cref="ConnectionClosedException">The budget has closed the connection.</exception>
    /// <exception cref="TrailersTooLargeException">The trailers of a request exceed their limit.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public sealed override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        var read = await input.ReadAsync(cancellationToken);
        _buffer = read.Buffer;
        try
        {
            var (length, hasGrown) = Observe(_buffer.Slice(_observedLength));
            _observedLength += length;
            Charge(Copies * Math.Max(0, _buffer.Length - _keptLength - CoveredBytes));
            await charge.WaitForRoomAsync(hasGrown);
            return read;
        }
        catch (IOException)
        {
            // Kestrel does not return a buffer that it has not received.
            AdvanceTo(_buffer.End);
            throw;
        }
    }

    /// <summary>Always false, so that no byte passes without a charge. Kestrel then calls <see cref="ReadAsync"/>.</summary>
    public sealed override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public sealed override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        _keptLength = _buffer.Slice(consumed).Length;
        _observedLength = Math.Max(0, _observedLength - (_buffer.Length - _keptLength));
        _buffer = default;
        Charge(0);
        input.AdvanceTo(consumed, examined);
    }

    public sealed override void CancelPendingRead() => input.CancelPendingRead();

    public sealed override void Complete(Exception? exception = null) => input.Complete(exception);

    public sealed override ValueTask CompleteAsync(Exception? exception = null) => input.CompleteAsync(exception);

    /// <summary>Charges the connection for what Kestrel will build from the next bytes.</summary>
    /// <returns>
    /// How many of the bytes were observed, and whether they have added streams or headers to the charge. The next read
    /// offers the other bytes again, unless Kestrel has consumed them.
    /// </returns>
    /// <exception cref="TrailersTooLargeException">The trailers of a request exceed their limit.</exception>
    protected abstract (long Length, bool HasGrown) Observe(ReadOnlySequence<byte> bytes);

    private void Charge(long bytes)
    {
        if (bytes != _chargedBytes)
        {
            charge.Add(bytes - _chargedBytes);
            _chargedBytes = bytes;
        }
    }
}
