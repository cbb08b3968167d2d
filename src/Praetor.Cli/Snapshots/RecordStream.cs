using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// A stream that splits a snapshot's state into records. Between writes, it buffers only the incomplete record.
/// </summary>
internal abstract class RecordStream : Stream
{
    private readonly ArrayBufferWriter<byte> _pending = new();
    private bool _hasHeader;

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <exception cref="WireFormatException">A record does not match its type.</exception>
    public override void Write(ReadOnlySpan<byte> buffer)
    {
        _pending.Write(buffer);
        var rest = _pending.WrittenSpan;
        if (!_hasHeader)
        {
            if (MsgPackLength.Measure(rest) is not { } length)
            {
                return;
            }

            _hasHeader = true;
            OnHeader(length);
            rest = rest[length..];
        }

        while (!rest.IsEmpty && MsgPackLength.Measure(rest[1..]) is { } length)
        {
            OnRecord((MessageType)rest[0], rest.Slice(1, length));
            rest = rest[(1 + length)..];
        }

        var left = rest.ToArray();
        _pending.ResetWrittenCount();
        _pending.Write(left);
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Write(buffer.Span);
        return ValueTask.CompletedTask;
    }

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    /// <summary>Called for the header, before any record.</summary>
    private protected virtual void OnHeader(int length) { }

    /// <summary>Called for each record.</summary>
    /// <param name="record">The record, without its type.</param>
    /// <exception cref="WireFormatException">The record does not match its type.</exception>
    private protected abstract void OnRecord(MessageType type, ReadOnlySpan<byte> record);
}
