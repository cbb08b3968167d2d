using System.Buffers;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;
using Praetor.Sockets;

namespace Praetor.Proxy.Http;

/// <summary>
/// The body of a request as the attempts read it, one attempt at a time. It counts the bytes, and keeps them in case
/// the request is sent again. The route's timeout does not run while the client is uploading.
/// </summary>
/// <param name="body">The body from Kestrel.</param>
/// <param name="mayBeResent">Whether the proxy may resend a small request even if the route has no retries.</param>
internal sealed class RequestBody(Stream body, HttpCall call, RouteEntry route, bool mayBeResent) : AsyncStream
{
    // As in Envoy, a longer body is not retried.
    private const int RetriedLengthMax = 1 << 20;

    // This is also the first window of an HTTP/2 stream, and an upstream that refuses a stream grants no more.
    private const int ResentLengthMax = 1 << 16;

    // Most bodies fit. The buffer doubles when it is full.
    private const int KeptLengthFirst = 4 * 1024;

    private readonly int _keptLengthMax = route.Retries is null ? ResentLengthMax : RetriedLengthMax;

    // Guards the release of _kept. A retry is decided while the last attempt may still be uploading on another thread.
    private readonly Lock _gate = new();
    private bool _isHeld;

    // Null if no attempt can follow, and when the body has become too long.
    private ArrayBufferWriter<byte>? _kept = route.Retries is null && !mayBeResent ? null : new(KeptLengthFirst);
    private int _chargedBytes;
    private int _position;
    private long _lengthRead;

    // A failed attempt cancels its read. Kestrel's reader does not survive that, so the read continues for the next
    // attempt.
    private Task<int>? _reading;
    private CancellationTokenSource? _disposed;

    /// <summary>The client's <c>Content-Length</c>; null if the client has sent none.</summary>
    public long? DeclaredLength { get; } = call.Context.Request.ContentLength;

    /// <summary>The idle timeout of the current attempt, which each read restarts.</summary>
    public IdleTimeout? Idle { get; set; }

    public bool HasBegun { get; private set; }

    public bool HasEnded { get; private set; }

    /// <summary>Whether the client has sent a malformed body, or has left before its end.</summary>
    public bool HasFailed { get; private set; }

    public bool CanRewind => _kept?.WrittenCount <= _keptLengthMax && !HasFailed;

    /// <summary>Whether the body can be rewound and, as far as is known, has at most 64 KiB.</summary>
    public bool IsSmall => CanRewind && (DeclaredLength ?? _lengthRead) <= ResentLengthMax;

    /// <summary>
    /// Keeps all bytes until <see cref="Rewind"/>, even if an upload that is still running exceeds the limit. Returns
    /// false if it is too late for that.
    /// </summary>
    public bool TryHold()
    {
        lock (_gate)
        {
            return _isHeld = CanRewind;
        }
    }

    /// <summary>Makes the next read start at the beginning. No read may be in progress.</summary>
    public void Rewind()
    {
        if (_kept is null)
        {
            throw new InvalidOperationException("The start of the request body is gone.");
        }

        _position = 0;
        _isHeld = false;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!HasBegun)
        {
            // Until now, the timeout has limited the wait for a connection.
            HasBegun = true;
            call.StartDeadline(Timeout.InfiniteTimeSpan);
        }

        if (_kept?.WrittenCount > _keptLengthMax && _position == _kept.WrittenCount && _reading is null)
        {
            lock (_gate)
            {
                _kept = _isHeld ? _kept : null;
            }

            Charge(_kept?.Capacity ?? 0);
        }

        try
        {
            if (_kept is { } kept)
            {
                return await ReadKeptAsync(kept, buffer, cancellationToken);
            }

            var count = await body.ReadAsync(buffer, cancellationToken);
            return buffer.IsEmpty ? 0 : Counted(count);
        }
        catch (Exception ended) when (Connection.HasEnded(ended) && !cancellationToken.IsCancellationRequested)
        {
            HasFailed = true;
            throw;
        }
    }

    /// <summary>
    /// Ends the read that an attempt has left behind. Kestrel reuses its reader for a later request, and that read
    /// would then interfere with the later request's body.
    /// </summary>
    public override async ValueTask DisposeAsync()
    {
        if (_reading is Task pending)
        {
            _disposed?.Cancel();
            await pending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Charge(0);
        _disposed?.Dispose();
        await base.DisposeAsync();
    }

    private async ValueTask<int> ReadKeptAsync(
        ArrayBufferWriter<byte> kept,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        if (_position == kept.WrittenCount && !HasEnded)
        {
            _disposed ??= new();
            _reading ??= body.ReadAsync(kept.GetMemory(), _disposed.Token).AsTask();
            Charge(kept.Capacity);
            kept.Advance(Counted(await _reading.WaitAsync(cancellationToken)));
            _reading = null;
        }

        var count = Math.Min(buffer.Length, kept.WrittenCount - _position);
        kept.WrittenMemory.Slice(_position, count).CopyTo(buffer);
        _position += count;
        return count;
    }

    /// <summary>Charges the client's connection for the buffer that keeps the body.</summary>
    private void Charge(int bytes)
    {
        if (Interlocked.Exchange(ref _chargedBytes, bytes) is var before && before != bytes)
        {
            call.Downstream.Charge?.Add(bytes - before);
        }
    }

    private int Counted(int count)
    {
        Idle?.Restart();
        call.BytesReceived = _lengthRead += count;

        // Kestrel checks this too. Bytes beyond the declared length would be a second request for the upstream.
        if (_lengthRead > DeclaredLength || (count == 0 && _lengthRead < DeclaredLength))
        {
            throw new IOException("the request body differs from its Content-Length");
        }

        if (count == 0 && !HasEnded)
        {
            HasEnded = true;
            call.StartDeadline(route.Timeout);
        }

        return count;
    }
}
