using Praetor.Proxy.Http;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// The state of one request and its response. The lock of its connection guards it. What has arrived stays readable
/// after the stream has closed, so a reset cannot take an early response away.
/// </summary>
/// <param name="charge">Pays for the part of the response that the client has not taken.</param>
internal sealed class Http2Stream(RequestCharge? charge)
{
    /// <summary>The first window of a stream and of a connection, in bytes (RFC 9113, section 6.9.2).</summary>
    public const int DefaultWindow = 65_535;

    // Enough for about 40 MB/s between continents.
    private const int ReceiveWindowMax = 4 << 20;

    private TaskCompletionSource? _arrival;
    private int _receiveWindow = DefaultWindow;

    // The bytes that have arrived, and for which the upstream has received no new credit.
    private int _uncreditedBytes;
    private long _creditedAt;

    /// <summary>0 until the headers have been queued.</summary>
    public int Id { get; set; }

    /// <summary>How many bytes the upstream allows. A change of its settings can make this negative.</summary>
    public long SendWindow { get; set; }

    /// <summary>The rest of the write that is in progress.</summary>
    public ReadOnlyMemory<byte> Unsent { get; set; }

    /// <summary>Whether the request ends with the last byte of <see cref="Unsent"/>.</summary>
    public bool EndsAfterUnsent { get; set; }

    /// <summary>Completes when <see cref="Unsent"/> is empty; null unless a write is waiting.</summary>
    public TaskCompletionSource? Written { get; set; }

    /// <summary>Whether the stream is in the connection's queue of uploads.</summary>
    public bool IsQueued { get; set; }

    public bool HasSentEnd { get; set; }

    /// <summary>The status of the final response; 0 until its headers have arrived.</summary>
    public int Status { get; private set; }

    /// <summary>The headers of the final response, without its status.</summary>
    public List<(string Name, string Value)>? Headers { get; private set; }

    public ByteQueue Body { get; } = new(charge);

    public List<(string Name, string Value)>? Trailers { get; private set; }

    /// <summary>Whether the response is complete or has failed. Nothing is sent or received afterwards.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>Why the stream has closed before the end of the response; null otherwise.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Completes when something has arrived, or when the stream has closed.</summary>
    public Task WaitForArrivalAsync() => (_arrival ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>Takes a header block. Returns why it is invalid (RFC 9113, section 8.1), or null.</summary>
    /// <param name="headers">Null if the block is too large.</param>
    public string? ReceiveHeaders(List<(string Name, string Value)>? headers, bool endsStream, long now)
    {
        if (headers is null)
        {
            return "its headers are too large";
        }

        if (Status != 0)
        {
            Trailers = headers;
            return endsStream ? null : "it continues after its trailers";
        }

        if (headers is not [(":status", [>= '1' and <= '9', >= '0' and <= '9', >= '0' and <= '9'] digits), ..])
        {
            return "it has no valid status";
        }

        if (digits[0] == '1')
        {
            // As with HTTP/1.1, an interim response is dropped.
            return endsStream || digits == "101" ? "its status is not allowed in HTTP/2" : null;
        }

        headers.RemoveAt(0);
        Status = int.Parse(digits, System.Globalization.CultureInfo.InvariantCulture);
        Headers = headers;
        _creditedAt = now;
        Wake();
        return null;
    }

    /// <summary>Takes a DATA frame. Returns why it is invalid, or null.</summary>
    public string? ReceiveData(Frame frame)
    {
        _uncreditedBytes += frame.Payload.Length;
        if (Status == 0 || _uncreditedBytes > _receiveWindow)
        {
            return "its body precedes its headers, or exceeds the flow-control window";
        }

        Body.Append(frame.GetContent());
        Wake();
        return null;
    }

    /// <summary>
    /// Returns the credit that the upstream is due, in bytes. It is 0 until half of the window is free.
    /// </summary>
    /// <remarks>
    /// The window doubles if the client has taken that half within two round trips, because the window then limits the
    /// speed. A client that never reads also looks fast until its socket buffers are full. The memory budget therefore
    /// limits the growth of all windows together.
    /// </remarks>
    /// <param name="roundTrip">In the unit of <paramref name="now"/>; 0 if it is not known.</param>
    public int TakeCredit(long now, long roundTrip)
    {
        var free = _uncreditedBytes - Body.Length;
        if (IsClosed || free < _receiveWindow / 2)
        {
            return 0;
        }

        var growth = now - _creditedAt < 2 * roundTrip ? GrowWindow() : 0;
        _uncreditedBytes -= free;
        _creditedAt = now;
        return free + growth;
    }

    /// <param name="failure">Null if the response is complete.</param>
    public void Close(Exception? failure)
    {
        IsClosed = true;
        Failure = failure;
        EndWrite();
        Wake();
    }

    /// <summary>Lets the writer continue, and forgets its buffer.</summary>
    public void EndWrite()
    {
        Unsent = default;
        Written?.SetResult();
        Written = null;
    }

    /// <summary>Returns the stream's memory to the budget. Call it once, after the stream has closed.</summary>
    public void Release()
    {
        Body.Clear();
        if (_receiveWindow > DefaultWindow)
        {
            charge?.Connection.EndPromise(_receiveWindow - DefaultWindow);
        }
    }

    /// <summary>Returns by how many bytes the window has grown.</summary>
    private int GrowWindow()
    {
        var growth = Math.Min(_receiveWindow, ReceiveWindowMax - _receiveWindow);
        if (growth == 0 || charge?.Connection.TryPromise(growth) == false)
        {
            return 0;
        }

        _receiveWindow += growth;
        return growth;
    }

    private void Wake()
    {
        _arrival?.SetResult();
        _arrival = null;
    }
}
