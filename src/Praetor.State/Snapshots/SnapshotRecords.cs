using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.State.Store;

namespace Praetor.State.Snapshots;

/// <summary>Encodes a version of the state as the records of Consul's <c>state.bin</c>, in Consul's order.</summary>
internal static class SnapshotRecords
{
    /// <summary>The header, then one record at a time. Each is valid until the next is requested.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ulong lastIndex)
    {
        var output = new ArrayBufferWriter<byte>();
        WriteHeader(output, lastIndex);
        yield return output.WrittenMemory;
        foreach (var record in EncodeContent(view, output))
        {
            yield return record;
        }
    }

    /// <summary>
    /// Encodes the records without the header, so that the output does not depend on the last applied index.
    /// </summary>
    public static IEnumerable<ReadOnlyMemory<byte>> EncodeContent(StoreView view, ArrayBufferWriter<byte> output)
    {
        foreach (var section in SnapshotSections.All)
        {
            foreach (var record in section.Encode(view, output))
            {
                yield return record;
            }
        }
    }

    private static void WriteHeader(ArrayBufferWriter<byte> output, ulong lastIndex)
    {
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(1);
        writer.WriteString("LastIndex");
        writer.WriteUInt64(lastIndex);
    }
}
