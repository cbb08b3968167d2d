namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// The client's side of the HTTP/2 protocol (RFC 9113) on one connection, without I/O. It never resends a request. The
/// lock of its connection guards it. This file has what requests do, and the other file has what the upstream does.
/// </summary>
internal sealed partial class Http2Session
{
    // RFC 9113, section 7.
    private const int RefusedStream = 7;
    private const int Cancel = 8;

    private readonly TimeProvider _time;
    private readonly Dictionary<int, Http2Stream> _streams = [];
    private readonly TaskCompletionSource _greeted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _nextId = 1;
    private long _usedAt;
    private bool _isRetired;

    public Http2Session(TimeProvider time)
    {
        _time = time;
        _usedAt = time.GetTimestamp();

        // Only the window of each stream limits a response, so a client that does not read cannot stall other clients.
        Output.Append(FrameType.WindowUpdate, 0, int.MaxValue - Http2Stream.DefaultWindow);
    }

    public Http2Output Output { get; } = new();

    /// <summary>
    /// Called when the connection may have got room for a stream, and may call <see cref="TryOpen"/>. A GOAWAY that
    /// follows the upstream's settings therefore cannot overtake a waiting request.
    /// </summary>
    public Action? OfferRoom { get; init; }

    /// <summary>Completes when the upstream's settings have arrived, or at a <see cref="Failure"/>.</summary>
    public Task Greeted => _greeted.Task;

    /// <summary>Why the connection has ended; null while it is open.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Whether the connection has ever carried a request.</summary>
    public bool WasUsed => _nextId > 1;

    /// <summary>Whether the connection has no stream, and will get none.</summary>
    public bool IsFinished => _isRetired && _streams.Count == 0;

    /// <summary>How long the connection has had no stream.</summary>
    public TimeSpan IdleTime => _streams.Count > 0 ? TimeSpan.Zero : _time.GetElapsedTime(_usedAt);

    /// <summary>Whether the connection accepts another stream now.</summary>
    public bool HasRoom => Greeted.IsCompleted && !_isRetired && !IsStalled && _streams.Count < _streamsMax;

    // An upload on a new stream would wait behind the stalled ones, perhaps for ever.
    private bool IsStalled => Output.Window < Http2Output.SplitLengthMin || Output.IsBackedUp;

    /// <summary>Queues the headers of a request. Returns false if the request needs another connection.</summary>
    /// <exception cref="FormatException">The headers exceed the upstream's limit.</exception>
    /// <exception cref="IOException">The request is a WebSocket, which the upstream does not support.</exception>
    public bool TryOpen(Http2Stream stream, Http2RequestHead head)
    {
        if (!HasRoom)
        {
            return false;
        }

        if (head.IsWebSocket && !_allowsWebSockets)
        {
            throw new IOException("it does not support WebSockets over HTTP/2");
        }

        CheckSize(head.Headers);
        stream.Id = (int)_nextId;
        stream.SendWindow = _firstSendWindow;
        _streams.Add(stream.Id, stream);
        _nextId += 2;
        _isRetired = _nextId > int.MaxValue;
        Output.AppendHeaders(stream, head.Headers.Bytes, head.EndsStream);
        return true;
    }

    /// <summary>Sends a part of the request body. The bytes must stay valid until the task completes.</summary>
    /// <param name="endsStream">Whether the request ends with these bytes, of which there must be at least one.</param>
    /// <exception cref="IOException">The stream has closed.</exception>
    public Task WriteAsync(Http2Stream stream, ReadOnlyMemory<byte> bytes, bool endsStream = false)
    {
        stream.Unsent = stream.IsClosed ? throw new IOException("the stream was closed") : bytes;
        stream.EndsAfterUnsent = endsStream;
        Output.Upload(stream);
        return stream.Unsent.IsEmpty
            ? Task.CompletedTask
            : (stream.Written = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    /// <summary>
    /// Sends the bytes that wait only because their frame would be small. Call it every few seconds, because an upstream
    /// may grant no further credit until a window is empty.
    /// </summary>
    public void UseRemainingCredit() => Output.UploadSmallFrames(_streams.Values);

    /// <summary>Ends the request after its last write, unless the stream has closed.</summary>
    /// <param name="trailers">Null if the request has none.</param>
    /// <exception cref="FormatException">The trailers exceed the upstream's limit.</exception>
    public void EndRequest(Http2Stream stream, HeaderBlock? trailers)
    {
        if (stream.IsClosed)
        {
            return;
        }

        if (trailers is null)
        {
            stream.HasSentEnd = true;
            Output.Append(new Frame(FrameType.Data, FrameFlags.EndStream, stream.Id, []));
            return;
        }

        CheckSize(trailers);
        Output.AppendHeaders(stream, trailers.Bytes, endsStream: true);
    }

    /// <summary>Moves the next bytes of the response body into a buffer, and returns their number.</summary>
    public int TakeBody(Http2Stream stream, Span<byte> buffer)
    {
        var count = stream.Body.MoveTo(buffer);
        GrantCredit(stream);
        return count;
    }

    /// <summary>Cancels a stream, unless it has closed.</summary>
    public void Reset(Http2Stream stream, Exception reason)
    {
        if (!stream.IsClosed)
        {
            Close(stream, reason, sendsReset: true);
        }
    }

    /// <summary>Lets the open streams finish, and accepts no others.</summary>
    public void Retire()
    {
        _isRetired = true;
        Output.Wake();
    }

    /// <summary>Fails all open streams, because the connection has ended.</summary>
    public void Fail(Exception failure)
    {
        Failure ??=
            _goAwayErrorCode == 0 ? failure : new IOException($"it sent GOAWAY with the error code {_goAwayErrorCode}");
        Retire();
        foreach (var stream in _streams.Values)
        {
            Close(stream, Failure, sendsReset: false);
        }

        _greeted.TrySetResult();
    }

    /// <summary>
    /// A server may close the whole connection at a larger block, and fail the requests of other clients.
    /// </summary>
    private void CheckSize(HeaderBlock headers)
    {
        if (headers.ListSize > _headerListSizeMax)
        {
            throw new FormatException("The headers exceed the limit of the upstream.");
        }
    }

    private void GrantCredit(Http2Stream stream)
    {
        if (stream.TakeCredit(_time.GetTimestamp(), _roundTrip) is > 0 and var credit)
        {
            Output.Append(FrameType.WindowUpdate, stream.Id, credit);
        }
    }

    private void Close(Http2Stream stream, Exception? failure, bool sendsReset)
    {
        if (sendsReset)
        {
            Output.Append(FrameType.Reset, stream.Id, Cancel);
        }

        stream.Close(failure);
        _streams.Remove(stream.Id);
        if (_streams.Count == 0)
        {
            _usedAt = _time.GetTimestamp();

            // Some servers never return the credit for a body that they have not read.
            if (_isRetired || IsStalled)
            {
                Retire();
            }
        }

        OfferRoom?.Invoke();
    }
}

/// <summary>What opens a stream.</summary>
/// <param name="EndsStream">Whether the request has no body.</param>
internal readonly record struct Http2RequestHead(HeaderBlock Headers, bool EndsStream, bool IsWebSocket);
