using System.Buffers;
using System.IO.Pipelines;
using Praetor.Foundation.Limits;

namespace Praetor.Rpc.Yamux;

/// <summary>One stream of a session. One reader and one writer at a time, which may be different tasks.</summary>
internal sealed class YamuxStream(YamuxSession session, uint id) : Stream
{
    // The session limits what arrives by the window, so the pipe needs no limit.
    private readonly Pipe _incoming = new(Wakeup.Options);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly BudgetClaim? _unread = session.NewClaim?.Invoke();
    private long _sendWindow = YamuxSession.WindowBytes;
    private long _receiveWindow = YamuxSession.WindowBytes;
    private long _consumed;
    private TaskCompletionSource? _roomToSend;
    private string? _broken;
    private bool _hasFinished;
    private bool _hasPeerFinished;

    public uint Id => id;

    /// <summary>
    /// Whether the peer has not accepted the stream yet. Only the session changes it, under its lock.
    /// </summary>
    public bool IsUnaccepted { get; set; }

    /// <summary>How much the peer may still send.</summary>
    public long ReceiveWindow
    {
        get
        {
            lock (_gate)
            {
                return _receiveWindow;
            }
        }
    }

    /// <summary>Whether the peer has closed or reset the stream.</summary>
    public bool IsClosed
    {
        get
        {
            lock (_gate)
            {
                return _hasPeerFinished || _broken is not null;
            }
        }
    }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <inheritdoc/>
    /// <exception cref="YamuxException">The peer has reset the stream, or the session has ended.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ThrowIfBroken();
        var read = await _incoming.Reader.ReadAsync(cancellationToken);
        if (read.IsCanceled)
        {
            _incoming.Reader.AdvanceTo(read.Buffer.Start);
            ThrowIfBroken();
        }

        var length = (int)Math.Min(read.Buffer.Length, buffer.Length);
        read.Buffer.Slice(0, length).CopyTo(buffer.Span);
        // After this call, the pipe may reuse the buffer's memory.
        _incoming.Reader.AdvanceTo(read.Buffer.GetPosition(length));
        Consumed(length);
        return length;
    }

    /// <inheritdoc/>
    /// <exception cref="YamuxException">The peer has reset the stream, or the session has ended.</exception>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        while (buffer.Length > 0)
        {
            var room = await RoomToSendAsync(buffer.Length, cancellationToken);
            await session.ReserveAsync(room, cancellationToken);
            session.SendData(id, buffer.Span[..room]);
            buffer = buffer[room..];
        }
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Aborts the stream, so that the peer's reads and writes fail.</summary>
    public void Reset()
    {
        session.Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.Reset, id, 0));
        session.Remove(this);
        Break("stream reset");
    }

    /// <summary>The peer has room for more.</summary>
    public void WindowUpdated(uint length)
    {
        lock (_gate)
        {
            _sendWindow += length;
            _roomToSend?.TrySetResult();
            _roomToSend = null;
        }
    }

    /// <summary>Buffers received data. Called by the session's receiving loop only.</summary>
    /// <returns>The stream's reader, if it was waiting.</returns>
    public Wakeup Received(in ReadOnlySequence<byte> bytes)
    {
        bool hasRoom;
        lock (_gate)
        {
            _receiveWindow -= bytes.Length;
            if (_broken is not null || _hasPeerFinished || _hasFinished)
            {
                return default;
            }

            hasRoom = TryClaimUnreadLocked();
        }

        if (!hasRoom)
        {
            Rejections.Count(RejectionReason.RequestMemory);
            Reset();
            return default;
        }

        foreach (var part in bytes)
        {
            _incoming.Writer.Write(part.Span);
        }

        return Wakeup.Flush(_incoming.Writer);
    }

    /// <summary>Does what a frame's flags say. Called by the session's receiving loop only.</summary>
    public void Flagged(FrameFlags flags)
    {
        if (flags.HasFlag(FrameFlags.Reset))
        {
            session.Remove(this);
            Break("stream reset");
        }
        else if (flags.HasFlag(FrameFlags.Ack))
        {
            session.Accepted(this);
        }

        if (flags.HasFlag(FrameFlags.Fin))
        {
            _incoming.Writer.Complete();
            lock (_gate)
            {
                _hasPeerFinished = true;
            }
        }
    }

    public void SessionEnded() => Break("session shutdown");

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush()
    {
        // Frames are sent as they are written.
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    /// <summary>Closes the stream and sends FIN. Further data from the peer is discarded.</summary>
    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        lock (_gate)
        {
            _unread?.Dispose();
            if (_hasFinished || _broken is not null)
            {
                return;
            }

            _hasFinished = true;
        }

        session.Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.Fin, id, 0));

        // Do not wait for the peer's FIN, which may never come. No memory budget covers the stream or its unread bytes
        // any more.
        session.Remove(this);
        Break("stream closed");
    }

    private async ValueTask<int> RoomToSendAsync(int wanted, CancellationToken cancellationToken)
    {
        while (true)
        {
            Task room;
            lock (_gate)
            {
                if (_broken is { } reason)
                {
                    throw new YamuxException(reason);
                }

                if (_sendWindow > 0)
                {
                    // Limit the frame size, so that other streams can send between the frames.
                    var length = (int)Math.Min(Math.Min(wanted, _sendWindow), 32 * 1024);
                    _sendWindow -= length;
                    return length;
                }

                _roomToSend ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                room = _roomToSend.Task;
            }

            await room.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Sends a window update when half of the window has been read.</summary>
    private void Consumed(long length)
    {
        uint delta;
        lock (_gate)
        {
            _consumed += length;
            TryClaimUnreadLocked();
            if (_consumed < YamuxSession.WindowBytes / 2)
            {
                return;
            }

            delta = (uint)_consumed;
            _receiveWindow += _consumed;
            _consumed = 0;
        }

        session.Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.None, id, delta));
    }

    private bool TryClaimUnreadLocked() =>
        _unread?.TryResize(YamuxSession.WindowBytes - _receiveWindow - _consumed) != false;

    private void Break(string reason)
    {
        lock (_gate)
        {
            _broken ??= reason;
            _roomToSend?.TrySetResult();
            _roomToSend = null;
        }

        // Cancel the reader instead of completing the writer, which belongs to the session's receive loop.
        _incoming.Reader.CancelPendingRead();
    }

    private void ThrowIfBroken()
    {
        lock (_gate)
        {
            if (_broken is { } reason)
            {
                throw new YamuxException(reason);
            }
        }
    }
}
