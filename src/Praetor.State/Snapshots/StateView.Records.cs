using System.Buffers;
using System.Security.Cryptography;
using Praetor.State.Snapshots;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>
    /// The whole state as the content of Consul's <c>state.bin</c>, piece by piece: a header, then one record at a
    /// time. A piece is valid until the next one is requested; the caller may wait in between.
    /// </summary>
    /// <param name="lastIndex">The index of the last entry that was applied.</param>
    public IEnumerable<ReadOnlyMemory<byte>> EncodeRecords(ulong lastIndex) => SnapshotRecords.Encode(_view, lastIndex);

    /// <summary>
    /// A SHA-256 over all records, in hexadecimal digits. Two servers have the same hash at the same index if they hold
    /// the same state, whether they applied the log or restored a snapshot, ours or Consul's. It encodes every record:
    /// about a second for a million keys, on the caller's thread.
    /// </summary>
    public string Hash()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var record in SnapshotRecords.EncodeContent(_view, new ArrayBufferWriter<byte>()))
        {
            hash.AppendData(record.Span);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
