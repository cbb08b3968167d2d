using System.Buffers;
using System.IO.Pipelines;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The transport of an HTTP/2 connection, which charges the connection for its streams and headers before Kestrel sees
/// their bytes. The owner also gives Kestrel a <see cref="MeteredPool"/>, and calls <see cref="Tick"/>.
/// </summary>
/// <remarks>
/// The application cannot do this. Header compression expands one byte to thousands, and Kestrel also keeps streams
/// that never reach a handler or whose handler has returned.
/// </remarks>
public sealed class Http2Meter : ConnectionMeter, IDuplexPipe
{
    private readonly Http2Streams _streams;

    // Whether a buffer is being processed, and whether the same buffer was being processed at the previous tick.
    private volatile bool _isProcessing;
    private volatile bool _isStalled;

    /// <param name="streamBytes">The cost of an open stream with ordinary headers.</param>
    /// <param name="streamsMax">Kestrel's limit of concurrent streams on one connection.</param>
    public Http2Meter(IDuplexPipe transport, ConnectionCharge charge, long streamBytes, int streamsMax)
        : base(transport.Input, charge)
    {
        _streams = new Http2Streams(charge, streamBytes, streamsMax);
        Output = new MeteredOutput(transport.Output, charge, _streams);
    }

    public PipeReader Input => this;

    public PipeWriter Output { get; }

    /// <summary>
    /// Whether trailers may exceed <see cref="SizeLimits.Requests.TrailerBytes"/>, as in a proxy that passes them on.
    /// They are charged like headers in any case.
    /// </summary>
    public bool AllowsLargeTrailers { get; init; }

    /// <summary>
    /// Stops charging for one stream until <see cref="EndLease"/>, because the lease of its request includes
    /// <see cref="MemoryCosts.Http2Stream"/>. A connection full of admitted blocking queries is therefore not costly.
    /// </summary>
    public void BeginLease() => _streams.CountLeased(1);

    public void EndLease() => _streams.CountLeased(-1);

    /// <summary>How many bytes of its request body an open stream has received; 0 for any other stream.</summary>
    public long CountBodyBytes(int streamId) => _streams.CountBodyBytes(streamId);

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

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        _isProcessing = false;
        _isStalled = false;
        base.AdvanceTo(consumed, examined);
    }

    protected override (long Length, bool HasGrown) Observe(ReadOnlySequence<byte> bytes)
    {
        _isProcessing = true;
        var hasGrown = _streams.ObserveReceived(bytes);
        return _streams.HasLargeTrailers && !AllowsLargeTrailers
            ? throw new TrailersTooLargeException()
            : (bytes.Length, hasGrown);
    }
}
