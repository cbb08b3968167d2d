using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Upstreams.Http2;
using Praetor.Sockets;

namespace Praetor.Proxy.Http;

/// <summary>
/// The body of a request as the attempts read it, one attempt at a time. It counts the bytes, and keeps them in case
/// the request is sent again.
/// </summary>
/// <remarks>
/// Until the body has ended, the route's timeout starts again at each read, and stops while a read waits for the
/// client. It therefore ends an upload only if the upstream neither takes the body nor begins its response. If the
/// body is known to exceed 1 MiB, the timeout starts only at its end, because a slow reader looks like a stalled one.
/// </remarks>
/// <param name="body">The body from Kestrel.</param>
/// <param name="resentLengthMax">How many bytes to keep for a resend if the route has no retries; 0 for none.</param>
internal sealed class RequestBody(Stream body, HttpCall call, RouteEntry route, int resentLengthMax) : AsyncStream
{
    /// <summary>The longest body that is resent after an HTTP/1.1 connection has closed.</summary>
    public const int SmallLengthMax = 1 << 16;

    /// <summary>
    /// The most that has been read of any body when a draining proxy refuses its stream: that proxy's window, the
    /// piece that waits for credit, and the rest of the last read.
    /// </summary>
    public const int RefusedByProxyLengthMax = HttpServer.StreamWindow + (2 * ReadLengthMax);

    /// <summary>The same limit for an application whose streams have the default window.</summary>
    public const int RefusedByApplicationLengthMax = Http2Stream.DefaultWindow + (2 * ReadLengthMax);

    // As in Envoy, a longer body is not retried.
    private const int RetriedLengthMax = 1 << 20;

    // Envoy reads this far ahead of the upstream, so its timeout also ends such a request if the upstream hangs.
    private const int TimedLengthMax = 1 << 20;

    private const int ReadLengthMax = 1 << 16;

    // Most bodies fit. The buffer doubles when it is full.
    private const int KeptLengthFirst = 4 * 1024;

    private readonly int _keptLengthMax = route.Retries is null ? resentLengthMax : RetriedLengthMax;

    // Guards the release of _kept, and the route's timeout. A retry is decided and a response begins while the attempt
    // may still be uploading on another thread.
    private readonly Lock _gate = new();
    private bool _isHeld;
    private volatile bool _hasResponse;

    // Null if no attempt can follow, and when the body has become too long for its limit or for the free memory.
    private ArrayBufferWriter<byte>? _kept =
        route.Retries is null && resentLengthMax == 0 ? null : new(KeptLengthFirst);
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
    public bool IsSmall => CanRewind && (DeclaredLength ?? _lengthRead) <= SmallLengthMax;

    /// <summary>The trailers of an HTTP/2 request whose body has ended; otherwise null.</summary>
    public IHeaderDictionary? Trailers =>
        HttpProtocol.IsHttp2(call.Context.Request.Protocol)
        && call.Context.Features.Get<IHttpRequestTrailersFeature>() is { Available: true } feature
            ? feature.Trailers
            : null;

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

    /// <summary>Reports that the client gets the response of this attempt, so no other attempt follows.</summary>
    public void BeginResponse()
    {
        _hasResponse = true;
        SetTimeout(waitsForUpstream: false);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        HasBegun = true;
        ReleaseIfUseless();
        try
        {
            var reading = _kept is { } kept
                ? ReadKeptAsync(kept, buffer, cancellationToken)
                : ReadDirectlyAsync(buffer, cancellationToken);
            if (!reading.IsCompleted)
            {
                SetTimeout(waitsForUpstream: false);
            }

            var count = await reading;
            SetTimeout(waitsForUpstream: true);
            return count;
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

    private void ReleaseIfUseless()
    {
        if (
            _position == _kept?.WrittenCount
            && _reading is null
            && (_hasResponse || _position > _keptLengthMax || IsTooCostly())
        )
        {
            lock (_gate)
            {
                _kept = _isHeld ? _kept : null;
            }

            Charge(_kept?.Capacity ?? 0);
        }

        // The next read would make the buffer grow.
        bool IsTooCostly() => _kept?.FreeCapacity == 0 && !HasEnded && call.Charge?.IsMemoryTight == true;
    }

    /// <summary>Does nothing after the end of the body, from which the timeout runs without a pause.</summary>
    private void SetTimeout(bool waitsForUpstream)
    {
        lock (_gate)
        {
            if (!HasEnded)
            {
                var isTimed = waitsForUpstream && !_hasResponse && (DeclaredLength ?? _lengthRead) <= TimedLengthMax;
                call.StartDeadline(isTimed ? route.Timeout : Timeout.InfiniteTimeSpan);
            }
        }
    }

    private async ValueTask<int> ReadDirectlyAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var count = await body.ReadAsync(buffer, cancellationToken);
        return buffer.IsEmpty ? 0 : Counted(count);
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
            var free = kept.GetMemory();
            _reading ??= body.ReadAsync(free[..Math.Min(free.Length, ReadLengthMax)], _disposed.Token).AsTask();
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
            call.Charge?.Add(bytes - before);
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
            lock (_gate)
            {
                HasEnded = true;
                call.StartDeadline(route.Timeout);
            }
        }

        return count;
    }
}
