using System.Buffers;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>The body of a request as the attempts read it. It counts the bytes, keeps them for a retry, and has the route's time begin anew at their end.</summary>
internal sealed class RequestBody(Stream body, HttpCall call, RouteEntry route) : AsyncStream
{
    // As in Envoy. A longer body is not sent again.
    private const int KeptLengthMax = 1 << 20;

    // Most bodies fit. The buffer doubles when it is full.
    private const int KeptLengthFirst = 4 * 1024;

    // Null without retries, and when the body has become too long.
    private ArrayBufferWriter<byte>? _kept = route.Retries is null ? null : new(KeptLengthFirst);
    private int _position;

    // An attempt that is dropped cancels its read. Kestrel's reader does not survive that, so the read goes on for the next attempt.
    private Task<int>? _reading;
    private bool _hasBegun;

    public bool HasEnded { get; private set; }

    public bool CanRewind => _kept is { WrittenCount: <= KeptLengthMax };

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
            _kept is { WrittenCount: > KeptLengthMax }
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
