using System.Buffers;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// Follows the streams of one HTTP/2 connection through its frames, and keeps the connection's charge at the memory
/// that Kestrel may hold for them. Thread-safe.
/// </summary>
/// <inheritdoc cref="Http2Meter(System.IO.Pipelines.IDuplexPipe, ConnectionCharge, long, int)"/>
internal sealed class Http2Streams(ConnectionCharge charge, long streamBytes, int streamsMax)
{
    private const int ClientPrefaceLength = 24;

    // The part of a stream's cost that is meant for its headers.
    private const int OrdinaryHeaderBytes = 4 * 1024;

    // Kestrel's MaxStreamPoolSize.
    private const int PooledMax = 100;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Http2Frames _received = new(ClientPrefaceLength);
    private readonly Http2Frames _sent = new(prefaceLength: 0);
    private readonly HpackSizes _hpack = new();
    private readonly Dictionary<int, OpenStream> _open = [];

    // Kestrel keeps a finished stream for five seconds, with its headers, to reuse it.
    private readonly ClosedStreams _pooled = new(periodSeconds: 6);

    // If the client has not ended its request, Kestrel waits five seconds for that before it pools the stream.
    private readonly ClosedStreams _draining = new(periodSeconds: 12);

    // Kestrel keeps a stream that was reset until its handler has returned.
    private readonly ClosedStreams _reset = new(periodSeconds: 1);

    private int _highestId;
    private int _openCountPeak;
    private int _leasedCount;
    private long _extraHeaderBytes;
    private long _chargedBytes;

    // Whether the current header block has opened its stream. Every other block holds trailers.
    private bool _isHead;
    private long _trailerBytes;

    /// <summary>
    /// Whether the trailers of a request have exceeded their limit. As in RFC 9113, section 6.5.2, each field counts
    /// with 32 more bytes. Text in Huffman code counts with the greatest length that it can have.
    /// </summary>
    public bool HasLargeTrailers { get; private set; }

    /// <summary>Takes the next bytes from the client, and returns whether the charge has grown.</summary>
    public bool ObserveReceived(ReadOnlySequence<byte> buffer)
    {
        long growth;
        lock (_gate)
        {
            foreach (var segment in buffer)
            {
                var bytes = segment.Span;
                while (_received.TryRead(ref bytes, out var headerBlock))
                {
                    ReceiveLocked(headerBlock);
                }
            }

            growth = MeasureGrowthLocked();
        }

        Charge(growth);
        return growth > 0;
    }

    /// <summary>Takes the next bytes from Kestrel.</summary>
    public void ObserveSent(ReadOnlySpan<byte> bytes)
    {
        long growth = 0;
        lock (_gate)
        {
            while (_sent.TryRead(ref bytes, out _))
            {
                if (_sent is { IsComplete: true } and ({ EndsStream: true } or { IsReset: true }))
                {
                    CloseLocked(_sent.StreamId, _sent.IsReset ? _reset : _pooled, _draining);
                    growth += MeasureGrowthLocked();
                }
            }
        }

        Charge(growth);
    }

    public void CountLeased(int change)
    {
        long growth;
        lock (_gate)
        {
            _leasedCount += change;
            growth = MeasureGrowthLocked();
        }

        Charge(growth);
    }

    public long CountBodyBytes(int streamId)
    {
        lock (_gate)
        {
            return _open.GetValueOrDefault(streamId).BodyBytes;
        }
    }

    public void Tick()
    {
        long growth;
        lock (_gate)
        {
            _pooled.Tick();
            _draining.Tick();
            _reset.Tick();
            growth = MeasureGrowthLocked();
        }

        Charge(growth);
    }

    private void ReceiveLocked(ReadOnlySpan<byte> headerBlock)
    {
        var id = _received.StreamId;
        if (_received.IsHeaders && id > _highestId)
        {
            _highestId = id;
            _open[id] = default;
            _openCountPeak = Math.Max(_openCountPeak, _open.Count);
            _hpack.BeginRequest();
            _isHead = true;
        }

        var headerBytes = _hpack.Read(headerBlock);
        CountTrailersLocked(headerBytes);
        if (_received is { IsReset: true, IsComplete: true })
        {
            CloseLocked(id, _reset, _reset);
        }
        else if (_open.TryGetValue(id, out var before))
        {
            var after = new OpenStream(
                before.HeaderBytes + headerBytes,
                before.BodyBytes + (_received is { IsData: true, IsComplete: true } ? _received.PayloadLength : 0),
                before.HasRequestEnded || _received.EndsStream
            );
            _extraHeaderBytes += after.ExtraHeaderBytes - before.ExtraHeaderBytes;
            _open[id] = after;
        }
        else if (headerBytes > 0)
        {
            // These are the trailers of a request whose response has ended.
            _draining.Add(headerBytes);
        }
    }

    private void CountTrailersLocked(long headerBytes)
    {
        _trailerBytes += _isHead ? 0 : headerBytes;
        HasLargeTrailers |= _trailerBytes > HpackSizes.CopiesOfHeader * SizeLimits.Requests.TrailerBytes;
        if (_received is { EndsHeaders: true, IsComplete: true })
        {
            _isHead = false;
            _trailerBytes = 0;
        }
    }

    private void CloseLocked(int id, ClosedStreams ifRequestEnded, ClosedStreams otherwise)
    {
        if (_open.Remove(id, out var stream))
        {
            _extraHeaderBytes -= stream.ExtraHeaderBytes;
            (stream.HasRequestEnded ? ifRequestEnded : otherwise).Add(stream.ExtraHeaderBytes);
        }
    }

    private long MeasureGrowthLocked()
    {
        // Kestrel takes new streams from its pool, and tracks twice as many streams as may be open.
        // That limit applies to draining and reset streams together.
        var trackedMax = 2 * streamsMax;
        var untracked = Math.Min(_draining.Count, trackedMax) + Math.Min(_reset.Count, trackedMax) - trackedMax;
        var bytes =
            (Math.Max(0, _open.Count - _leasedCount) * streamBytes)
            + _extraHeaderBytes
            + _hpack.RetainedBytes
            + _pooled.EstimateBytes(Math.Min(PooledMax, _openCountPeak - _open.Count))
            + _draining.EstimateBytes(trackedMax)
            + _reset.EstimateBytes(trackedMax)
            - (Math.Max(0, untracked) * MemoryCosts.Http2Stream);
        var growth = bytes - _chargedBytes;
        _chargedBytes = bytes;
        return growth;
    }

    private void Charge(long growth)
    {
        if (growth != 0)
        {
            charge.Add(growth);
        }
    }

    private readonly record struct OpenStream(long HeaderBytes, long BodyBytes, bool HasRequestEnded)
    {
        public long ExtraHeaderBytes => Math.Max(0, HeaderBytes - OrdinaryHeaderBytes);
    }
}
