using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// The transport of an HTTP/1.1 connection, which charges the connection for large request heads and for unread
/// responses. Kestrel keeps the headers of a request for the next request, so the largest head stays charged.
/// </summary>
public sealed class Http1Meter(IDuplexPipe transport, ConnectionCharge charge) : PipeReader, IDuplexPipe
{
    // A head is in the input buffer, in UTF-16 strings, and in the strings of the previous head.
    private const int CopiesOfHead = 6;

    private readonly PipeReader _input = transport.Input;

    // The cost of the connection itself includes an ordinary head, so such a head takes no lock.
    private long _coveredBytes = 8 * 1024;
    private long _headBytes;

    // Null while Kestrel reads a head.
    private Func<bool>? _hasRequestEnded;
    private ReadOnlySequence<byte> _buffer;

    // How many bytes at the start of the next buffer have been counted.
    private long _countedLength;

    public PipeReader Input => this;

    public PipeWriter Output { get; } = new MeteredOutput(transport.Output, charge, streams: null);

    /// <summary>Tells the meter that the head is complete. The application calls this for each request.</summary>
    /// <param name="hasEnded">
    /// Returns whether Kestrel has reset the request. The end of the handler is too early, because Kestrel then still
    /// discards the unread part of the body.
    /// </param>
    public void BeginRequest(Func<bool> hasEnded)
    {
        _hasRequestEnded = hasEnded;
        _headBytes = 0;
        _countedLength = 0;
    }

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        if (_hasRequestEnded?.Invoke() == false)
        {
            return _input.ReadAsync(cancellationToken);
        }

        _hasRequestEnded = null;
        return ReadHeadAsync(cancellationToken);
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ReadResult> ReadHeadAsync(CancellationToken cancellationToken)
    {
        var read = await _input.ReadAsync(cancellationToken);
        _buffer = read.Buffer;
        return read;
    }

    /// <summary>Kestrel uses this method only for bodies.</summary>
    public override bool TryRead(out ReadResult result) => _input.TryRead(out result);

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        if (!_buffer.IsEmpty)
        {
            var head = _buffer.Slice(_buffer.Start, examined);
            Count(head.Slice(Math.Min(_countedLength, head.Length)));
            _countedLength = head.Slice(consumed).Length;
            _buffer = default;
        }

        _input.AdvanceTo(consumed, examined);
    }

    private void Count(ReadOnlySequence<byte> head)
    {
        foreach (var segment in head)
        {
            _headBytes += (long)CopiesOfHead * segment.Length;
            _headBytes += (long)MemoryCosts.HttpHeader * segment.Span.Count((byte)'\n');
        }

        if (_headBytes > _coveredBytes)
        {
            charge.Add(_headBytes - _coveredBytes);
            _coveredBytes = _headBytes;
        }
    }

    public override void CancelPendingRead() => _input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => _input.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => _input.CompleteAsync(exception);
}
