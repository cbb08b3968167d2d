using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Praetor.Dns.Messages;

/// <summary>
/// Writes a DNS message into a buffer. If the buffer is too small, it stops writing and sets <see cref="IsOverflown"/>.
/// </summary>
/// <param name="buffer">Where the message goes.</param>
/// <param name="names">The table for name compression (RFC 1035 section 4.1.4). Null disables compression.</param>
internal ref struct MessageWriter(Span<byte> buffer, NameTable? names)
{
    private const int PointerMax = 0x3FFF;
    private const int HeaderLength = 12;

    private readonly Span<byte> _buffer = buffer;

    /// <summary>Bytes written so far.</summary>
    public int Length { get; private set; }

    /// <summary>Whether the buffer was too small. If so, its content is not a valid message.</summary>
    public bool IsOverflown { get; private set; }

    public void Byte(byte value)
    {
        if (TryTake(1, out var target))
        {
            target[0] = value;
        }
    }

    /// <summary>Writes two bytes, the high one first.</summary>
    public void UInt16(ushort value)
    {
        if (TryTake(2, out var target))
        {
            BinaryPrimitives.WriteUInt16BigEndian(target, value);
        }
    }

    /// <summary>Writes four bytes, the highest first.</summary>
    public void UInt32(uint value)
    {
        if (TryTake(4, out var target))
        {
            BinaryPrimitives.WriteUInt32BigEndian(target, value);
        }
    }

    /// <summary>Writes bytes as they are.</summary>
    public void Bytes(ReadOnlySpan<byte> value)
    {
        if (TryTake(value.Length, out var target))
        {
            value.CopyTo(target);
        }
    }

    /// <summary>
    /// Writes what follows a record's name: type, class, time to live, and the data with its length (RFC 1035 section
    /// 4.1.3).
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void RecordFields(RecordType type, ushort recordClass, uint ttl, ReadOnlySpan<byte> data)
    {
        if (TryTake(10 + data.Length, out var target))
        {
            BinaryPrimitives.WriteUInt64BigEndian(target, TypeClassAndTtl(type, recordClass, ttl));
            BinaryPrimitives.WriteUInt16BigEndian(target[8..], (ushort)data.Length);
            data.CopyTo(target[10..]);
        }
    }

    /// <summary>Writes one A record of the queried name for each address.</summary>
    public void AddressRecords(ReadOnlySpan<byte> asked, uint ttl, ReadOnlySpan<uint> addresses)
    {
        foreach (var address in addresses)
        {
            QueryName(asked);
            if (TryTake(14, out var target))
            {
                BinaryPrimitives.WriteUInt64BigEndian(target, TypeClassAndTtl(RecordType.A, Record.Internet, ttl));
                BinaryPrimitives.WriteUInt16BigEndian(target[8..], sizeof(uint));
                BinaryPrimitives.WriteUInt32BigEndian(target[10..], address);
            }
        }
    }

    /// <summary>Writes two bytes over what was written there.</summary>
    public readonly void Patch(int position, ushort value)
    {
        if (!IsOverflown)
        {
            BinaryPrimitives.WriteUInt16BigEndian(_buffer[position..], value);
        }
    }

    /// <summary>Writes the queried name, or a pointer to that name in the question section.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void QueryName(ReadOnlySpan<byte> asked)
    {
        // The root is shorter than a pointer.
        if (names is null || asked.Length == 1)
        {
            Bytes(asked);
        }
        else
        {
            UInt16(0xC000 | HeaderLength);
        }
    }

    /// <summary>Writes a name, and remembers it for compressing later names.</summary>
    /// <param name="name">The name in wire format.</param>
    /// <param name="mayPoint">Whether the name may be compressed. An SRV target may not (RFC 2782).</param>
    public void Name(ReadOnlySpan<byte> name, bool mayPoint = true)
    {
        if (names is null)
        {
            Bytes(name);
            return;
        }

        // 1. The hashes of all suffixes, from the shortest to the whole.
        Span<byte> starts = stackalloc byte[DnsName.LengthMax / 2 + 1];
        Span<uint> hashes = stackalloc uint[DnsName.LengthMax / 2 + 1];
        var count = 0;
        for (var position = 0; name[position] != 0; position += name[position] + 1)
        {
            starts[count++] = (byte)position;
        }

        var hash = 2166136261;
        var end = name.Length - 1;
        for (var i = count - 1; i >= 0; i--)
        {
            foreach (var letter in name[starts[i]..end])
            {
                hash = (hash ^ letter) * 16777619;
            }

            hashes[i] = hash;
            end = starts[i];
        }

        // 2. Find the longest suffix that is already in the message.
        var start = Length;
        var known = -1;
        var fresh = 0;
        while (fresh < count && !IsOverflown)
        {
            known = names.Find(_buffer, name[starts[fresh]..], hashes[fresh]);
            if (known >= 0)
            {
                break;
            }

            fresh++;
        }

        // 3. Point to that suffix if allowed, or else write the whole name.
        if (known >= 0 && mayPoint)
        {
            Bytes(name[..starts[fresh]]);
            UInt16((ushort)(0xC000 | known));
        }
        else
        {
            Bytes(name);
        }

        // 4. Remember the new suffixes, now that their bytes are in the buffer.
        for (var i = 0; i < fresh && !IsOverflown && start + starts[i] <= PointerMax; i++)
        {
            names.Add(hashes[i], start + starts[i]);
        }
    }

    private static ulong TypeClassAndTtl(RecordType type, ushort recordClass, uint ttl) =>
        ((ulong)type << 48) | ((ulong)recordClass << 32) | ttl;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryTake(int length, out Span<byte> target)
    {
        if (IsOverflown || _buffer.Length - Length < length)
        {
            IsOverflown = true;
            target = default;
            return false;
        }

        target = _buffer.Slice(Length, length);
        Length += length;
        return true;
    }
}
