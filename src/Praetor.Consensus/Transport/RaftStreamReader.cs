using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Reads HashiCorp Raft's messages from a connection, through a buffer that grows with the largest message.
/// </summary>
internal sealed class RaftStreamReader(Stream stream)
{
    private const int BufferBytesMin = 64 << 10;

    // Fits 64 of Consul's chunks of 512 KiB, or one entry of the maximum size, plus headers.
    private const int FrameBytesMax = 80 << 20;

    private byte[] _buffer = new byte[BufferBytesMin];
    private int _start;
    private int _end;

    /// <summary>The next byte; null when the other side has closed the connection.</summary>
    public async ValueTask<byte?> ReadByteAsync(CancellationToken cancellationToken)
    {
        while (_start == _end)
        {
            if (!await FillAsync(cancellationToken))
            {
                return null;
            }
        }

        return _buffer[_start++];
    }

    /// <summary>Reads a number of complete msgpack values. The memory is valid until the next call.</summary>
    /// <exception cref="WireFormatException">The values are too large, or are not msgpack.</exception>
    /// <exception cref="EndOfStreamException">The connection was closed before their end.</exception>
    public async ValueTask<ReadOnlyMemory<byte>> ReadFrameAsync(int values, CancellationToken cancellationToken)
    {
        var extent = new MsgPackExtent();
        var length = 0;
        while (values > 0)
        {
            var needed = length + extent.Measure(_buffer.AsSpan((_start + length).._end), FrameBytesMax);
            if (needed > FrameBytesMax)
            {
                throw new WireFormatException(0, $"a message of {needed} bytes or more");
            }

            if (needed <= _end - _start)
            {
                length = (int)needed;
                extent = new MsgPackExtent();
                values--;
            }
            else if (!await FillAsync(cancellationToken))
            {
                throw new EndOfStreamException("The connection was closed in the middle of a message");
            }
        }

        var frame = _buffer.AsMemory(_start, length);
        _start += frame.Length;
        return frame;
    }

    /// <summary>Copies raw bytes that follow a message.</summary>
    /// <exception cref="EndOfStreamException">The connection was closed before their end.</exception>
    public async ValueTask CopyAsync(Stream destination, long size, CancellationToken cancellationToken)
    {
        while (size > 0)
        {
            if (_start == _end && !await FillAsync(cancellationToken))
            {
                throw new EndOfStreamException("The connection was closed in the middle of a snapshot");
            }

            var count = (int)Math.Min(size, _end - _start);
            await destination.WriteAsync(_buffer.AsMemory(_start, count), cancellationToken);
            _start += count;
            size -= count;
        }
    }

    /// <summary>Reads what has arrived.</summary>
    /// <returns>False when the other side has closed the connection.</returns>
    private async ValueTask<bool> FillAsync(CancellationToken cancellationToken)
    {
        if (_start == _end)
        {
            _start = _end = 0;
            if (_buffer.Length > 16 * BufferBytesMin)
            {
                _buffer = new byte[BufferBytesMin]; // One large message must not hold its memory for ever.
            }
        }

        if (_end == _buffer.Length)
        {
            // The buffer grows only when received data has filled it. A peer cannot reserve memory merely by announcing
            // a length.
            var target = _start > _buffer.Length / 2 ? _buffer : new byte[2 * _buffer.Length];
            _buffer.AsSpan(_start, _end - _start).CopyTo(target);
            (_buffer, _start, _end) = (target, 0, _end - _start);
        }

        var read = await stream.ReadAsync(_buffer.AsMemory(_end), cancellationToken);
        _end += read;
        return read > 0;
    }
}
