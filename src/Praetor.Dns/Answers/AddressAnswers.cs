using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>
/// Holds the A records of the most common response, which differ only in their address. In a response with 50
/// addresses, a separate <see cref="Record"/> for each would take half of the instructions. The object is reused for
/// the next response.
/// </summary>
internal sealed class AddressAnswers
{
    private readonly List<uint> _addresses = [];
    private uint _ttl;

    public int Count => _addresses.Count;

    /// <summary>The addresses as separate records, for a response that follows a CNAME.</summary>
    public IEnumerable<Record> Records => _addresses.Select(BuildRecord);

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

    private Record BuildRecord(uint address)
    {
        var data = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(data, address);
        return new Record(RecordType.A, _ttl, null, data);
    }
}
