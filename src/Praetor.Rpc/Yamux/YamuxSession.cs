using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.IO.Pipelines;
using System.Threading.Channels;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;

namespace Praetor.Rpc.Yamux;

/// <summary>
/// Multiplexes streams over one connection with HashiCorp's yamux protocol. Both sides may open streams.
/// <see cref="RunAsync"/> performs the I/O, and its caller owns the session. All other members are thread-safe.
/// </summary>
/// <remarks>
/// Memory use is bounded. A stream buffers at most <see cref="WindowBytes"/> unread bytes. A connection has at most
/// <see cref="StreamsMax"/> streams and <see cref="UnsentMax"/> unsent bytes, regardless of the windows that the peer
/// grants.
/// </remarks>
public sealed class YamuxSession
{
    /// <summary>How much a peer may send on a stream before the reader has taken some of it.</summary>
    internal const int WindowBytes = 256 * 1024;

    // Far more than the blocking queries of one client agent, which take a stream each.
    private const int StreamsMax = 8192;

    // Limits the streams that wait to be accepted, as in HashiCorp's yamux.
    private const int BacklogMax = 256;

    // Above this limit, the server side stops reading frames. Each frame may require a response, so a peer that reads
    // slowly could otherwise fill the memory.
    private const int UnsentMax = 1024 * 1024;

    // Above this the writers of streams wait. It is less than UnsentMax, so that data alone does not stop the reading
    // of frames.
    private const int UnsentDataMax = UnsentMax / 2;

    // Frames up to this size bypass the waiting writers, so that large replies do not delay a small one.
    private const int SmallFrameMax = 8 * 1024;

    // The write timeout applies to each piece of this size.
    private const int PieceBytes = 64 * 1024;

    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(10);

    private readonly Stream _transport;
    private readonly TimeProvider _time;
    private readonly bool _isClient;
    private readonly Channel<YamuxStream> _accepted = Channel.CreateBounded<YamuxStream>(BacklogMax);

    // Bounded by UnsentMax and UnsentDataMax, so a writer never waits here.
    private readonly Pipe _outgoing = new(Wakeup.Options);

    // Guards the writer of _outgoing, and the three fields below.
    private readonly Lock _sending = new();
    private readonly Queue<(int Length, TaskCompletionSource Reserved)> _waitingWriters = new();
    private long _unsent;
    private TaskCompletionSource? _sent;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<uint, YamuxStream> _streams = [];
    private uint _nextId;
    private int _unaccepted;
    private TaskCompletionSource? _accepting;
    private bool _isRejected;
    private volatile bool _isEnded;
    private volatile bool _hasHeard;
    private long _heardAt;

    /// <param name="transport">
    /// The connection; the caller owns it and closes it when <see cref="RunAsync"/> has ended.
    /// </param>
    /// <param name="isClient">Whether this side made the connection: its streams have odd numbers.</param>
    /// <param name="time">For keep-alive and timeouts.</param>
    public YamuxSession(Stream transport, bool isClient, TimeProvider time)
    {
        (_transport, _time, _isClient) = (transport, time, isClient);
        _nextId = isClient ? 1u : 2u;
        _heardAt = time.GetTimestamp();
    }

    /// <summary>
    /// Creates the memory claim for a stream's unread bytes. A stream that exceeds the budget is reset. Null means no
    /// limit.
    /// </summary>
    internal Func<BudgetClaim>? NewClaim { get; init; }

    /// <summary>Whether a stream can still be opened.</summary>
    public bool IsOpen
    {
        get
        {
            lock (_gate)
            {
                return !_isEnded && !_isRejected;
            }
        }
    }

    /// <summary>About how many streams are open.</summary>
    internal int StreamCount => _streams.Count;

    /// <summary>Whether the peer has sent anything yet.</summary>
    public bool HasHeard => _hasHeard;

    /// <summary>The timestamp of the last data from the peer, or of the session's start.</summary>
    internal long HeardAt => Volatile.Read(ref _heardAt);

    /// <summary>Asks the peer for a frame, which advances <see cref="HeardAt"/>. Does not wait.</summary>
    internal void Ping(uint value = 0) => Send(new YamuxHeader(FrameType.Ping, FrameFlags.Syn, 0, value));

    /// <summary>
    /// Sends and receives frames until the connection closes, the peer violates the protocol, or the token is
    /// cancelled.
    /// </summary>
    /// <returns>
    /// The reason for the log. Empty after cancellation, or if the peer closed the connection between frames.
    /// </returns>
    public async Task<string> RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        Task<string>[] loops =
        [
            ObserveAsync(ReceiveAsync(ended.Token)),
            ObserveAsync(SendAsync(ended.Token)),
            ObserveAsync(KeepAliveAsync(ended.Token)),
        ];

        // An exception of the first loop is rethrown only after the streams are closed.
        var first = await Task.WhenAny(loops);
        ended.Cancel();
        End();
        await Task.WhenAll(loops);
        return await first;
    }

    /// <summary>
    /// Opens a stream, which is writable at once. Waits only while the peer's accept backlog is full.
    /// </summary>
    /// <exception cref="YamuxException">The session has ended, or the peer accepts no more streams.</exception>
    internal async ValueTask<YamuxStream> OpenAsync(CancellationToken cancellationToken)
    {
        YamuxStream? stream;
        while (!TryOpen(out stream, out var accepting))
        {
            await accepting.WaitAsync(cancellationToken);
        }

        Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.Syn, stream.Id, 0));
        return stream;
    }

    private bool TryOpen([NotNullWhen(true)] out YamuxStream? stream, [NotNullWhen(false)] out Task? accepting)
    {
        lock (_gate)
        {
            if (_isEnded || _isRejected || _streams.Count >= StreamsMax)
            {
                throw new YamuxException(_isEnded ? "session shutdown" : "the remote end accepts no more streams");
            }

            if (_unaccepted >= BacklogMax)
            {
                _accepting ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                (stream, accepting) = (null, _accepting.Task);
                return false;
            }

            _unaccepted++;
            stream = new YamuxStream(this, _nextId) { IsUnaccepted = true };
            accepting = null;
            _streams.Add(_nextId, stream);
            _nextId += 2;
            return true;
        }
    }

    /// <summary>The peer has accepted a stream: another one may be opened.</summary>
    internal void Accepted(YamuxStream stream)
    {
        lock (_gate)
        {
            AcceptedLocked(stream);
        }
    }

    private void AcceptedLocked(YamuxStream stream)
    {
        if (stream.IsUnaccepted)
        {
            stream.IsUnaccepted = false;
            _unaccepted--;
            _accepting?.TrySetResult();
            _accepting = null;
        }
    }

    /// <summary>Waits for a stream that the peer opens; null when the session has ended.</summary>
    public async ValueTask<Stream?> AcceptAsync(CancellationToken cancellationToken)
    {
        while (await _accepted.Reader.WaitToReadAsync(cancellationToken))
        {
            if (_accepted.Reader.TryRead(out var stream))
            {
                Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.Ack, stream.Id, 0));
                return stream;
            }
        }

        return null;
    }

    /// <summary>
    /// Counts the content of a data frame as unsent, and waits until there is room for it. Writers of large frames
    /// get room in the order of their calls.
    /// </summary>
    internal ValueTask ReserveAsync(int length, CancellationToken cancellationToken)
    {
        TaskCompletionSource reserved;
        lock (_sending)
        {
            var mayPass = length <= SmallFrameMax && _unsent < UnsentDataMax + (2 * PieceBytes);
            if (_isEnded || mayPass || (_waitingWriters.Count == 0 && _unsent < UnsentDataMax))
            {
                _unsent += length;
                return ValueTask.CompletedTask;
            }

            reserved = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waitingWriters.Enqueue((length, reserved));
        }

        return WaitAsync(reserved, cancellationToken);

        // Cancel the completion source itself, so that no room is reserved for a cancelled writer.
        static async ValueTask WaitAsync(TaskCompletionSource reserved, CancellationToken cancellationToken)
        {
            await using var leaving = cancellationToken.Register(() => reserved.TrySetCanceled(cancellationToken));
            await reserved.Task;
        }
    }

    /// <summary>Queues a frame; does not wait. After the end of the session it does nothing.</summary>
    internal void Send(YamuxHeader header) => Append(header, []).Queue();

    /// <summary>
    /// Sends data for which <see cref="ReserveAsync"/> has completed. An idle process writes it on the calling thread. A busy one
    /// leaves that to the thread pool, so that one write takes many frames.
    /// </summary>
    internal void SendData(uint stream, ReadOnlySpan<byte> content)
    {
        var sender = Append(new YamuxHeader(FrameType.Data, FrameFlags.None, stream, (uint)content.Length), content);
        if (ThreadPool.PendingWorkItemCount == 0)
        {
            sender.RunHere();
        }
        else
        {
            sender.Queue();
        }
    }

    private Wakeup Append(YamuxHeader header, ReadOnlySpan<byte> content)
    {
        lock (_sending)
        {
            if (_isEnded)
            {
                return default;
            }

            var output = _outgoing.Writer.GetSpan(YamuxHeader.Size + content.Length);
            header.Write(output);
            content.CopyTo(output[YamuxHeader.Size..]);
            _outgoing.Writer.Advance(YamuxHeader.Size + content.Length);
            _unsent += YamuxHeader.Size;
            return Wakeup.Flush(_outgoing.Writer);
        }
    }

    /// <summary>
    /// Removes a closed stream. Checks its identity first, because the peer may have reused the ID of a stream that was
    /// already removed.
    /// </summary>
    internal void Remove(YamuxStream stream)
    {
        lock (_gate)
        {
            if (_streams.GetValueOrDefault(stream.Id) == stream)
            {
                _streams.Remove(stream.Id);
                AcceptedLocked(stream);
            }
        }
    }

    private static async Task<string> ObserveAsync(Task loop)
    {
        try
        {
            await loop;
            return "";
        }
        catch (OperationCanceledException)
        {
            return "";
        }
        catch (IOException broken)
        {
            return broken.Message;
        }
    }

    private async Task ReceiveAsync(CancellationToken stopping)
    {
        var input = PipeReader.Create(_transport, new StreamPipeReaderOptions(leaveOpen: true));
        Wakeup reader = default;
        while (true)
        {
            // Only the server side stops reading. If both did, they could deadlock.
            while (!_isClient && Volatile.Read(ref _unsent) > UnsentMax)
            {
                reader.Queue();
                reader = default;
                await SentAsync().WaitAsync(stopping);
                Volatile.Write(ref _heardAt, _time.GetTimestamp());
            }

            var read = await ReadHeaderAsync(input, reader, stopping);
            reader = default;
            if (read.Buffer.Length < YamuxHeader.Size)
            {
                return;
            }

            var header = ReadHeader(read.Buffer);
            input.AdvanceTo(read.Buffer.GetPosition(YamuxHeader.Size));
            Volatile.Write(ref _heardAt, _time.GetTimestamp());
            _hasHeard = true;
            switch (header.Type)
            {
                case FrameType.Ping when header.Flags.HasFlag(FrameFlags.Syn):
                    Send(header with { Flags = FrameFlags.Ack });
                    break;
                case FrameType.Ping:
                    break;
                case FrameType.GoAway:
                    Reject();
                    break;
                default:
                    reader = await ReceiveAsync(header, input, stopping);
                    break;
            }
        }
    }

    /// <summary>Waits for the next frame, and meanwhile lends the thread to the reader of the last frame.</summary>
    private static Wakeup.Awaiter ReadHeaderAsync(PipeReader input, Wakeup reader, CancellationToken stopping)
    {
        var hasBegun = false;
        try
        {
            var read = input.ReadAtLeastAsync(YamuxHeader.Size, stopping);
            hasBegun = true;
            return reader.RunAfter(read);
        }
        finally
        {
            if (!hasBegun)
            {
                reader.Queue();
            }
        }
    }

    /// <summary>Completes when the peer has read more of the unsent data, which shows that it is alive.</summary>
    private Task SentAsync()
    {
        lock (_sending)
        {
            return _unsent > UnsentMax
                ? (_sent ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task
                : Task.CompletedTask;
        }
    }

    /// <returns>The stream's reader, if it was waiting for the end of this frame.</returns>
    private async ValueTask<Wakeup> ReceiveAsync(YamuxHeader header, PipeReader input, CancellationToken stopping)
    {
        var stream = FindOrOpenStream(header);
        if (header.Type == FrameType.WindowUpdate)
        {
            stream?.WindowUpdated(header.Length);
        }
        else if (header.Length > (stream?.ReceiveWindow ?? WindowBytes))
        {
            throw new YamuxException("receive window exceeded");
        }

        Wakeup reader = default;
        for (var left = header.Type == FrameType.Data ? header.Length : 0; left > 0; )
        {
            reader.Queue();
            var read = await input.ReadAsync(stopping);
            var part = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, left));
            if (part.IsEmpty)
            {
                throw new YamuxException("the connection ended within a frame");
            }

            // On a slow link, one large frame can take longer than the timeouts for a silent peer.
            Volatile.Write(ref _heardAt, _time.GetTimestamp());
            reader = stream?.Received(part) ?? default;
            left -= (uint)part.Length;
            input.AdvanceTo(part.End);
        }

        stream?.Flagged(header.Flags);
        return reader;
    }

    private static YamuxHeader ReadHeader(in ReadOnlySequence<byte> buffer)
    {
        Span<byte> bytes = stackalloc byte[YamuxHeader.Size];
        buffer.Slice(0, YamuxHeader.Size).CopyTo(bytes);
        return YamuxHeader.Read(bytes);
    }

    /// <summary>
    /// Finds a frame's stream, or creates it if the frame opens one. Null for an unknown or rejected stream.
    /// </summary>
    private YamuxStream? FindOrOpenStream(YamuxHeader header)
    {
        lock (_gate)
        {
            if (!header.Flags.HasFlag(FrameFlags.Syn))
            {
                return _streams.GetValueOrDefault(header.Stream);
            }

            // Numbers of the parity of _nextId belong to this side.
            if (_streams.ContainsKey(header.Stream) || header.Stream % 2 == _nextId % 2)
            {
                throw new YamuxException("duplicate stream initiated");
            }

            // End must find every accepted stream. The reader of an unregistered stream would wait forever.
            var stream = new YamuxStream(this, header.Stream);
            if (!_isEnded && _streams.Count < StreamsMax && _accepted.Writer.TryWrite(stream))
            {
                _streams.Add(header.Stream, stream);
                return stream;
            }
        }

        Send(new YamuxHeader(FrameType.WindowUpdate, FrameFlags.Reset, header.Stream, 0));
        return null;
    }

    private async Task SendAsync(CancellationToken stopping)
    {
        using var timeout = new ResettableTimeout(Timeout.InfiniteTimeSpan, _time, stopping);
        while (true)
        {
            var reading = _outgoing.Reader.ReadAsync(stopping);

            // Other streams could otherwise keep the thread of one writer busy for as long as they send.
            if (reading.IsCompleted && Wakeup.IsBorrowingThread)
            {
                await Task.Yield();
            }

            var read = await reading;
            try
            {
                foreach (var part in read.Buffer)
                {
                    await WriteAsync(part, timeout);
                    Sent(part.Length);
                }

                await _transport.FlushAsync(timeout.Token);
            }
            catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
            {
                throw new YamuxException("connection write timeout");
            }

            timeout.Restart(Timeout.InfiniteTimeSpan);
            _outgoing.Reader.AdvanceTo(read.Buffer.End);
        }
    }

    private void Sent(int length)
    {
        lock (_sending)
        {
            _unsent -= length;
            _sent?.SetResult();
            _sent = null;
            AdmitWritersLocked();
        }
    }

    private void AdmitWritersLocked()
    {
        while ((_isEnded || _unsent < UnsentDataMax) && _waitingWriters.TryDequeue(out var writer))
        {
            _unsent += writer.Reserved.TrySetResult() ? writer.Length : 0;
        }
    }

    /// <summary>Applies the timeout to each piece, so that a slow link can still complete a large write.</summary>
    private async ValueTask WriteAsync(ReadOnlyMemory<byte> part, ResettableTimeout timeout)
    {
        for (var rest = part; !rest.IsEmpty; rest = rest[Math.Min(rest.Length, PieceBytes)..])
        {
            timeout.Restart(WriteTimeout);
            await _transport.WriteAsync(rest[..Math.Min(rest.Length, PieceBytes)], timeout.Token);
        }
    }

    private async Task KeepAliveAsync(CancellationToken stopping)
    {
        for (var value = 0u; ; value++)
        {
            await Task.Delay(KeepAliveInterval, _time, stopping);
            if (_time.GetElapsedTime(Volatile.Read(ref _heardAt)) > KeepAliveInterval + WriteTimeout)
            {
                throw new YamuxException("keepalive failed: i/o deadline reached");
            }

            Ping(value);
        }
    }

    private void Reject()
    {
        lock (_gate)
        {
            _isRejected = true;
        }
    }

    private void End()
    {
        YamuxStream[] streams;
        lock (_gate)
        {
            _isEnded = true;
            streams = [.. _streams.Values];
            _streams.Clear();
            _accepting?.TrySetResult();
            _accepting = null;
        }

        _accepted.Writer.TryComplete();
        foreach (var stream in streams)
        {
            stream.SessionEnded();
        }

        lock (_sending)
        {
            AdmitWritersLocked();
        }
    }
}
