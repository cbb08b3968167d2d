using Praetor.Foundation.Bytes;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>Creates the ranges that a change stream can follow.</summary>
public static class RecordRange
{
    public static RecordRange<DirEntry> ForPrefix(ByteString prefix) => new(Schema.Kv, prefix);

    public static RecordRange<CheckServiceNode> ForService(string service) =>
        new(Schema.Instances, ByteString.Adopt(Keys.Create("", service)));
}

/// <summary>The records of a table whose primary keys have a prefix. All servers have the same keys.</summary>
public sealed class RecordRange<T>
    where T : class
{
    private readonly Table<T> _table;

    internal RecordRange(Table<T> table, ByteString prefix)
    {
        _table = table;
        Prefix = prefix;
    }

    public ByteString Prefix { get; }

    /// <summary>Enumerates the records after a key in order, without copying the range.</summary>
    public IEnumerable<(ByteString Key, T Record)> ListAfter(StateView view, ByteString after)
    {
        var records = _table.From(view.Root, (after > Prefix ? after : Prefix).Span);
        while (records.MoveNext() && ByteString.Adopt(records.Key) is var key && key.StartsWith(Prefix.Span))
        {
            if (after.IsEmpty || key != after)
            {
                yield return (key, records.Current);
            }
        }
    }

    /// <summary>Enumerates the writes to this range after a key.</summary>
    /// <param name="writes">The writes of one log entry, which an observer receives sorted by key.</param>
    public IEnumerable<(ByteString Key, RecordWrite<T> Write)> ListAfter(
        IReadOnlyList<RecordWrite<T>> writes,
        ByteString after
    )
    {
        var first = 0;
        for (var end = writes.Count; first < end; )
        {
            var middle = (first + end) / 2;
            var key = GetKey(writes[middle]);
            if (key < Prefix || (!after.IsEmpty && key <= after))
            {
                first = middle + 1;
            }
            else
            {
                end = middle;
            }
        }

        for (; first < writes.Count && GetKey(writes[first]) is var key && key.StartsWith(Prefix.Span); first++)
        {
            yield return (key, writes[first]);
        }
    }

    // Not null: a write has at least one of its records.
    private ByteString GetKey(RecordWrite<T> write) => ByteString.Adopt(_table.GetKey((write.After ?? write.Before)!));
}
