using System.Buffers;
using System.IO.Pipelines;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The transport of an HTTP/1.1 connection, which charges the connection for large headers and for unread responses,
/// and limits trailers. Kestrel keeps the headers of a request for the next request, so the largest head stays charged.
/// </summary>
public sealed class Http1Meter(IDuplexPipe transport, ConnectionCharge charge)
    : ConnectionMeter(transport.Input, charge),
        IDuplexPipe
{
    // A head is in the input buffer, in UTF-16 strings, and in the strings of the previous head.
    private const int CopiesOfHead = 6;

    private readonly ConnectionCharge _charge = charge;
    private readonly Http1Fields _fields = new();

    // The cost of the connection itself includes an ordinary head, so such a head takes no lock.
    private long _coveredBytes = 8 * 1024;

    // Null while Kestrel reads a head.
    private Func<bool>? _hasRequestEnded;

    public PipeReader Input => this;

    public PipeWriter Output { get; } = new MeteredOutput(transport.Output, charge, streams: null);

    private bool HasLargeTrailers => _fields.TrailerLength > SizeLimits.Requests.TrailerBytes + "\r\n".Length;

    /// <summary>Tells the meter that the head is complete. The application calls this for each request.</summary>
    /// <param name="isChunked">
    /// Whether the request has the header <c>Transfer-Encoding</c>. Kestrel has rejected all other encodings.
    /// </param>
    /// <param name="hasEnded">
    /// Returns whether Kestrel has reset the request. The end of the handler is too early, because Kestrel then still
    /// discards the unread part of the body.
    /// </param>
    public void BeginRequest(bool isChunked, Func<bool> hasEnded)
    {
        _hasRequestEnded = hasEnded;
        _fields.BeginBody(isChunked);
    }

    protected override (long Length, bool HasGrown) Observe(ReadOnlySequence<byte> bytes)
    {
        // The rest of rejected trailers must never pass as the next request.
        if (!HasLargeTrailers && _hasRequestEnded?.Invoke() == true)
        {
            _hasRequestEnded = null;
            _fields.BeginHead();
        }

        var length = _fields.Read(bytes);
        if (HasLargeTrailers)
        {
            throw new TrailersTooLargeException();
        }

        var growth = (CopiesOfHead * _fields.Length) + (MemoryCosts.HttpHeader * _fields.LineCount) - _coveredBytes;
        if (growth > 0)
        {
            _charge.Add(growth);
            _coveredBytes += growth;
        }

        return (length, HasGrown: growth > 0);
    }
}
