using System.Buffers.Binary;
using System.Net;

namespace Praetor.State.Tables;

/// <summary>Converts virtual IPs, which Consul stores as offsets from 240.0.0.0.</summary>
internal static class VirtualAddress
{
    private const uint Range = 240u << 24;

    /// <summary>The offset from the start of the range.</summary>
    public static uint ReadOffset(byte[]? address) =>
        address is { Length: >= 4 } ? BinaryPrimitives.ReadUInt32BigEndian(address.AsSpan(address.Length - 4)) : 0;

    /// <summary>The address that clients connect to.</summary>
    public static string Format(byte[]? address)
    {
        Span<byte> bytes = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, Range + ReadOffset(address));
        return new IPAddress(bytes).ToString();
    }
}
