using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>The records of one type in a snapshot: how they are written from the state, and read into it.</summary>
internal abstract class SnapshotSection(MessageType type)
{
    /// <summary>The first byte of each record.</summary>
    public MessageType Type => type;

    /// <summary>Encodes all records of the type. Each is valid until the next is requested.</summary>
    public abstract IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ArrayBufferWriter<byte> output);

    /// <summary>Puts a record into the content that is being restored.</summary>
    /// <param name="content">The content.</param>
    /// <param name="value">The record without its first byte: one msgpack value.</param>
    public abstract void Put(StoreTransaction content, ReadOnlySpan<byte> value);

    /// <summary>
    /// Restores the first record in the buffer, and returns its length. Returns null and changes nothing if the record
    /// is incomplete.
    /// </summary>
    public virtual int? PutFirst(StoreTransaction content, ReadOnlySpan<byte> bytes)
    {
        if (MsgPackLength.Measure(bytes) is not { } length)
        {
            return null;
        }

        Put(content, bytes[..length]);
        return length;
    }

    /// <summary>Encodes one record into the buffer that all share.</summary>
    protected ReadOnlyMemory<byte> Record<T>(
        ArrayBufferWriter<byte> output,
        T record,
        Action<T, IBufferWriter<byte>> write
    )
    {
        output.ResetWrittenCount();
        output.Write([(byte)type]);
        write(record, output);
        return output.WrittenMemory;
    }
}

/// <summary>A section with one record for each row of a table.</summary>
internal sealed class TableSection<T>(
    MessageType type,
    Table<T> table,
    Action<T, IBufferWriter<byte>> write,
    Func<ReadOnlySpan<byte>, T> read
) : SnapshotSection(type)
    where T : class
{
    public override IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ArrayBufferWriter<byte> output)
    {
        var records = table.Prefix(view, []);
        while (records.MoveNext())
        {
            yield return Record(output, records.Current, write);
        }
    }

    public override void Put(StoreTransaction content, ReadOnlySpan<byte> value) => table.Put(content, read(value));
}
