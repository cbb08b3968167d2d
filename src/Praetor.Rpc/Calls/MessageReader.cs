using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>Reads msgpack values one after another from a stream that has no frames. One caller at a time.</summary>
/// <param name="lengthKept">A longer buffer is not kept for the messages that follow.</param>
internal sealed class MessageReader(Stream stream, int lengthKept = CallLimits.ReceivedUnchargedBytesMax)
{
    // Each blocking query has such a buffer at both of its ends. A usual request has 400 bytes.
    private const int LengthFirst = 1024;

    private byte[] _buffer = new byte[LengthFirst];
    private int _start;
    private int _end;
    private Task<bool>? _more;

    /// <summary>
    /// Grows with the buffer. The owner releases the claim when it is done with the message. Null for no limit.
    /// </summary>
    public BudgetClaim? Claim { get; set; }

    /// <summary>The estimated memory of the last message after decoding.</summary>
    public DecodedSize Decoded { get; private set; }

    /// <summary>Set if the budget had no room for a message.</summary>
    public RpcError? Rejection { get; private set; }

    /// <summary>Whether bytes have arrived after the last message.</summary>
    public bool HasUnread => _start < _end;

    /// <summary>Waits for the first byte of the next message; false if the stream ends before it.</summary>
    public async ValueTask<bool> BeginsAsync(CancellationToken cancellationToken)
    {
        if (HasUnread)
        {
            return true;
        }

        var hasMore = await MoreAsync(cancellationToken);
        _more = null;
        return hasMore;
    }

    /// <summary>Reads the next value.</summary>
    /// <param name="bytesMax">A longer value is rejected.</param>
    /// <param name="cancellationToken">Ends the wait. The reader can then not be used any more.</param>
    /// <returns>The value's bytes, valid until the next call; empty if the stream ended before a value began.</returns>
    /// <exception cref="WireFormatException">The value is not valid msgpack, or is too long.</exception>
    /// <exception cref="IOException">
    /// The stream ended within a value, it failed, or the budget has no room for the value.
    /// </exception>
    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync(int bytesMax, CancellationToken cancellationToken)
    {
        var extent = new MsgPackExtent();
        while (true)
        {
            var length = extent.Measure(_buffer.AsSpan(_start, _end - _start), bytesMax);
            if (length > bytesMax)
            {
                throw new WireFormatException(0, $"a value of more than {bytesMax} bytes");
            }

            if (length <= _end - _start)
            {
                var value = _buffer.AsMemory(_start, (int)length);
                _start += (int)length;
                Decoded = extent.Decoded;

                // A small request may wait for minutes. It must not keep a large buffer, which the claim stops counting
                // when it is replaced.
                return Claim is not null && _buffer.Length > lengthKept && length < _buffer.Length / 4
                    ? value.ToArray()
                    : value;
            }

            var hasMore = await MoreAsync(cancellationToken);
            _more = null;
            if (!hasMore)
            {
                return _start == _end
                    ? default
                    : throw new EndOfStreamException("the connection ended within a message");
            }
        }
    }

    /// <summary>
    /// Waits for more bytes, and returns false at the end of the stream. The caller may leave the task pending while it
    /// handles a message, to detect a disconnect. The next <see cref="ReadAsync"/> continues the same wait. This call
    /// invalidates the memory of earlier messages.
    /// </summary>
    public Task<bool> MoreAsync(CancellationToken cancellationToken) => _more ??= FillAsync(cancellationToken);

    /// <summary>Discards the message that exceeded the memory budget, and the rest of the stream.</summary>
    public async Task DiscardAsync(CancellationToken cancellationToken)
    {
        _start = _end;
        Trim();
        Release();
        while (await stream.ReadAsync(_buffer, cancellationToken) > 0)
        {
            // The peer reads its error only when it has sent the whole request.
        }
    }

    /// <summary>Releases the claim. A buffer that has unread bytes stays claimed.</summary>
    public void Release() => Claim?.TryResize(HasUnread ? _buffer.Length : 0);

    /// <summary>
    /// Releases a large buffer that has been read completely. Do not call this while <see cref="MoreAsync"/> is
    /// pending.
    /// </summary>
    public void Trim()
    {
        if (_start == _end)
        {
            (_start, _end) = (0, 0);
            if (_buffer.Length > lengthKept)
            {
                _buffer = new byte[LengthFirst];
            }
        }
    }

    private async Task<bool> FillAsync(CancellationToken cancellationToken)
    {
        Trim();
        if (_end == _buffer.Length)
        {
            // The buffer grows only when received data has filled it, so a peer cannot reserve memory without sending
            // data.
            var larger = _start > _buffer.Length / 2 ? _buffer : NewBuffer(_buffer.Length * 2);
            _buffer.AsSpan(_start, _end - _start).CopyTo(larger);
            (_buffer, _start, _end) = (larger, 0, _end - _start);
        }

        var read = await stream.ReadAsync(_buffer.AsMemory(_end), cancellationToken);
        _end += read;
        return read > 0;
    }

    /// <summary>Does not wait for memory, because the sender and the stream hold memory for the message.</summary>
    private byte[] NewBuffer(int length)
    {
        if (Claim is null || Claim.TryResize(length))
        {
            return new byte[length];
        }

        Rejection = OverloadErrors.Reject(Claim, length);
        throw new IOException(Rejection.Text);
    }
}
