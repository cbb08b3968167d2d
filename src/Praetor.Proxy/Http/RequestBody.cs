using System.Buffers;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>
/// The body of a request as the attempts read it. It counts the bytes, keeps them for a retry, and has the route's time
/// begin anew at their end.
/// </summary>
/// <param name="body">From Kestrel.</param>
/// <param name="call">Gets the count and the time.</param>
/// <param name="route">Says whether there are retries.</param>
/// <param name="mayBeRefused">
/// Whether the upstream speaks HTTP/2, in which it can refuse a request that it has not processed.
/// </param>
internal sealed class RequestBody(Stream body, HttpCall call, RouteEntry route, bool mayBeRefused) : AsyncStream
{
    // As in Envoy. A longer body is not sent again.
    private const int RetriedLengthMax = 1 << 20;

    // The first window of a stream of HTTP/2: an upstream that refuses a stream grants no more.
    private const int RefusedLengthMax = 1 << 16;

    // Most bodies fit. The buffer doubles when it is full.
    private const int KeptLengthFirst = 4 * 1024;

    private readonly int _keptLengthMax = route.Retries is null ? RefusedLengthMax : RetriedLengthMax;

    // Null if no attempt can follow, and when the body has become too long.
    private ArrayBufferWriter<byte>? _kept = route.Retries is null && !mayBeRefused ? null : new(KeptLengthFirst);
    private int _position;

    // An attempt that is dropped cancels its read. Kestrel's reader does not survive that, so the read goes on for the
    // next attempt.
    private Task<int>? _reading;
    private bool _hasBegun;

    public bool HasEnded { get; private set; }

    public bool CanRewind => _kept?.WrittenCount <= _keptLengthMax;

    /// <summary>Has the next attempt read from the beginning. The last one has ended.</summary>
    public void Rewind() => _position = 0;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_hasBegun)
        {
            // The time has so far bounded the wait for a connection.
            _hasBegun = true;
            call.StartDeadline(Timeout.InfiniteTimeSpan);
        }

        if (
            _kept?.WrittenCount > _keptLengthMax
            && _position == _kept.WrittenCount
            && _reading is null
            && !cancellationToken.IsCancellationRequested
        )
        {
            _kept = null;
        }

        if (_kept is not { } kept)
        {
            var read = await body.ReadAsync(buffer, cancellationToken);
            return buffer.IsEmpty ? 0 : Counted(read);
        }

        if (_position == kept.WrittenCount && !HasEnded)
        {
            _reading ??= body.ReadAsync(kept.GetMemory(), CancellationToken.None).AsTask();
            kept.Advance(Counted(await _reading.WaitAsync(cancellationToken)));
            _reading = null;
        }

        var count = Math.Min(buffer.Length, kept.WrittenCount - _position);
        kept.WrittenMemory.Slice(_position, count).CopyTo(buffer);
        _position += count;
        return count;
    }

    private int Counted(int count)
    {
        call.BytesReceived += count;
        if (count == 0 && !HasEnded)
        {
            HasEnded = true;
            call.StartDeadline(route.Timeout);
        }

        return count;
    }
}
