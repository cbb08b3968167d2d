using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// An upper bound for the memory of the HTTP/2 streams that Kestrel keeps after they have closed. A stream counts for
/// one or two periods. Not thread-safe.
/// </summary>
/// <param name="periodSeconds">How long Kestrel may keep a stream.</param>
internal sealed class ClosedStreams(int periodSeconds)
{
    private Period _current;
    private Period _previous;
    private int _seconds;

    public long Count => _current.Count + _previous.Count;

    /// <param name="headerBytes">What the stream's headers cost beyond ordinary headers.</param>
    public void Add(long headerBytes) =>
        _current = new(_current.Count + 1, _current.Bytes + headerBytes, Math.Max(_current.Largest, headerBytes));

    /// <param name="countMax">How many of these streams Kestrel keeps at most.</param>
    public long EstimateBytes(int countMax)
    {
        var count = Math.Min(countMax, Count);
        var headerBytesMax = count * Math.Max(_current.Largest, _previous.Largest);
        return (count * MemoryCosts.Http2Stream) + Math.Min(headerBytesMax, _current.Bytes + _previous.Bytes);
    }

    public void Tick()
    {
        if (++_seconds == periodSeconds)
        {
            _seconds = 0;
            _previous = _current;
            _current = default;
        }
    }

    private readonly record struct Period(long Count, long Bytes, long Largest);
}
