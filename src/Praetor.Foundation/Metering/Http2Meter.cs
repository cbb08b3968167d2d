using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The transport of an HTTP/2 connection, which charges the connection for its streams and headers before Kestrel sees
/// their bytes. The owner also gives Kestrel a <see cref="MeteredPool"/>, and calls <see cref="Tick"/>.
/// </summary>
/// <remarks>
/// The application cannot do this. Header compression expands one byte to thousands, and Kestrel also keeps streams
/// that never reach a handler or whose handler has returned. The meter only observes frames, and changes no byte.
/// </remarks>
public sealed class Http2Meter : PipeReader, IDuplexPipe
{
    private readonly PipeReader _input;
    private readonly ConnectionCharge _charge;
    private readonly Http2Streams _streams;
    private ReadOnlySequence<byte> _buffer;

    // How many bytes at the start of the next buffer have been observed.
    private long _observedLength;

    // Whether Kestrel is processing a buffer, and whether it was processing the same buffer at the previous tick.
    private volatile bool _isProcessing;
    private volatile bool _isStalled;

    /// <param name="streamBytes">The cost of an open stream with ordinary headers.</param>
    /// <param name="streamsMax">Kestrel's limit of concurrent streams on one connection.</param>
    public Http2Meter(IDuplexPipe transport, ConnectionCharge charge, long streamBytes, int streamsMax)
    {
        _input = transport.Input;
        _charge = charge;
        _streams = new Http2Streams(charge, streamBytes, streamsMax);
        Output = new MeteredOutput(transport.Output, charge, _streams);
    }

    public PipeReader Input => this;

    public PipeWriter Output { get; }

    /// <summary>
    /// Stops charging for one stream until <see cref="EndLease"/>, because the lease of its request includes
    /// <see cref="MemoryCosts.Http2Stream"/>. A connection full of admitted blocking queries is therefore not costly.
    /// </summary>
    public void BeginLease() => _streams.CountLeased(1);

    public void EndLease() => _streams.CountLeased(-1);

    /// <summary>Call this from Kestrel's heartbeat, once a second.</summary>
    public void Tick()
    {
        // Kestrel frees no closed stream while it waits to send the reply to a frame.
        if (!_isStalled)
        {
            _streams.Tick();
        }

        _isStalled = _isProcessing;
    }

    /// <exception cref="IOException">The budget has closed the connection.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        var read = await _input.ReadAsync(cancellationToken);
        _buffer = read.Buffer;
        var hasGrown = _streams.ObserveReceived(_buffer.Slice(_observedLength));
        _observedLength = _buffer.Length;
        if (hasGrown)
        {
            await _charge.WaitForRoomAsync();
        }

        if (_charge.IsClosed)
        {
            AdvanceTo(_buffer.End);
            throw new IOException("the connection was closed to free its memory");
        }

        _isProcessing = true;
        return read;
    }

    /// <summary>Always false, so that no byte passes without a charge.</summary>
    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        _observedLength = _buffer.Slice(consumed).Length;
        _buffer = default;
        _isProcessing = false;
        _isStalled = false;
        _input.AdvanceTo(consumed, examined);
    }

    public override void CancelPendingRead() => _input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => _input.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => _input.CompleteAsync(exception);
}
