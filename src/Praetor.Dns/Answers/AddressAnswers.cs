using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>
/// The A records of the most frequent answer, which differ only in their address. Planning and writing a
/// <see cref="Record"/> for each took half the instructions of an answer with 50. Used again for the next answer.
/// </summary>
internal sealed class AddressAnswers
{
    private readonly List<uint> _addresses = [];
    private uint _ttl;

    public int Count => _addresses.Count;

    /// <summary>The same as single records, for an answer that follows an alias.</summary>
    public IEnumerable<Record> Records => _addresses.Select(RecordOf);

    public void Clear() => _addresses.Clear();

    /// <summary>Replaces the records; the caller fills in their addresses.</summary>
    public Span<uint> Replace(int count, uint ttl)
    {
        _ttl = ttl;
        CollectionsMarshal.SetCount(_addresses, count);
        return CollectionsMarshal.AsSpan(_addresses);
    }

    /// <summary>Writes the first records.</summary>
    public void Write(ref MessageWriter writer, ReadOnlySpan<byte> asked, int count) =>
        writer.AddressRecords(asked, _ttl, CollectionsMarshal.AsSpan(_addresses)[..count]);

    private Record RecordOf(uint address)
    {
        var data = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(data, address);
        return new Record(RecordType.A, _ttl, null, data);
    }
}
