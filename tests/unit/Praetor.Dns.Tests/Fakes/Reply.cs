using Praetor.Dns.Messages;

namespace Praetor.Dns.Tests.Fakes;

/// <summary>Responses as other DNS servers give them.</summary>
internal static class Reply
{
    /// <summary>The types in <see cref="ToHosts"/>, in order.</summary>
    public static IReadOnlyList<RecordType> Types => [RecordType.Cname, RecordType.Txt, RecordType.A, RecordType.Aaaa];

    /// <summary>A response without records.</summary>
    public static byte[] Empty(ReadOnlySpan<byte> query, ResponseCode code)
    {
        byte[] reply = [.. query];
        (reply[2], reply[3], reply[11]) = (0x81, (byte)(0x80 | (int)code), 0);
        return reply;
    }

    /// <summary>
    /// A response that the name is an alias of host.example.org, which has an IPv4 and an IPv6 address. Names are
    /// compressed.
    /// </summary>
    /// <param name="query">Asks without EDNS for a name of two or more labels below example.org.</param>
    public static byte[] ToHosts(ReadOnlySpan<byte> query)
    {
        var reply = Empty(query, ResponseCode.NoError).ToList();
        reply[7] = (byte)Types.Count;
        var parent = (byte)(13 + query[12]);
        var host = (byte)(reply.Count + 12);
        Add(RecordType.Cname, 12, [4, .. "host"u8, 0xC0, parent]);
        Add(RecordType.Txt, 12, [2, .. "hi"u8]);
        Add(RecordType.A, host, [192, 0, 2, 7]);
        Add(RecordType.Aaaa, host, [0x20, 1, 0x0d, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7]);
        return [.. reply];

        void Add(RecordType type, byte owner, ReadOnlySpan<byte> data)
        {
            reply.AddRange([0xC0, owner, 0, (byte)type, 0, 1, 0, 0, 0, 60, 0, (byte)data.Length]);
            reply.AddRange(data);
        }
    }
}
