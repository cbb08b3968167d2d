using System.Buffers.Binary;

namespace Praetor.Dns.Messages;

/// <summary>Builds the queries that the agent sends to other DNS servers.</summary>
internal static class OutgoingQuery
{
    private const ushort RecursionDesired = 0x0100;
    private const ushort ClassInternet = 1;

    /// <summary>Builds a query with the ID 0.</summary>
    /// <param name="name">The name in wire format.</param>
    /// <param name="type">The query type.</param>
    public static byte[] Build(ReadOnlySpan<byte> name, RecordType type)
    {
        var message = new byte[QueryMessage.HeaderLength + name.Length + 4];
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(2), RecursionDesired);
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(4), 1);
        name.CopyTo(message.AsSpan(QueryMessage.HeaderLength));
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(message.Length - 4), (ushort)type);
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(message.Length - 2), ClassInternet);
        return message;
    }
}
