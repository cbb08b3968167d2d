using Praetor.Foundation.Wire;
using Praetor.Model;
using Praetor.Model.Encoded;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>Writes a record at this log entry's index, and advances the table's index.</summary>
    private void PutRecord<T>(Table<StoredRecord<T>> table, StoredRecord<T> record, string index)
        where T : class, IWireRecord<T>, IRaftIndexed
    {
        var present = table.Find(_store, table.GetKey(record));
        table.Put(_store, record.WithIndexes(present?.Value.CreateIndex ?? Index, Index));
        IndexTable.Set(_store, index, Index);
    }

    /// <summary>Deletes a record. The table's index advances only if the record existed.</summary>
    private void RemoveRecord<T>(Table<T> table, ReadOnlySpan<byte> key, string index)
        where T : class
    {
        if (table.Remove(_store, key) is not null)
        {
            IndexTable.Set(_store, index, Index);
        }
    }
}
