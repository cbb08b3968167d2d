using System.Buffers.Binary;
using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Dns.Answers;
using Praetor.Dns.Listeners;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Xunit;

namespace Praetor.Dns.Tests.Fakes;

/// <summary>Asks a responder without sockets.</summary>
internal sealed class Client(FakeCatalog catalog, DnsSettings settings, long now = 1_800_000_000, int seed = 1)
{
    private readonly Responder _responder = new(
        new Zones(settings),
        catalog,
        new Recursors(Seams),
        Metrics,
        new FixedTime(now),
        new Random(seed)
    );
    private readonly byte[] _response = new byte[65535];

    private static readonly SocketAddress Sender = new IPEndPoint(IPAddress.Parse("10.0.0.9"), 4000).Serialize();

    /// <summary>Metrics that nothing reads.</summary>
    public static DnsMetrics Metrics { get; } = new(null, "alpha");

    /// <summary>The real clock, and no log.</summary>
    public static DnsSeams Seams { get; } =
        new()
        {
            Time = TimeProvider.System,
            Random = new Random(1),
            Threads = new ThreadPerLoop(),
            Loggers = NullLoggerFactory.Instance,
        };

    public static DnsSettings Settings { get; } = new() { Domain = "consul.", Datacenter = "dc1" };

    public Decoded Ask(string name, RecordType type, Transport transport = Transport.Udp, int? edns = null) =>
        Decoded.Read(AskRaw(Query(name, type, edns), transport));

    /// <summary>The bytes of the response; none if there is none.</summary>
    public byte[] AskRaw(ReadOnlySpan<byte> packet, Transport transport = Transport.Udp)
    {
        var beginning = _responder.Begin(packet, transport, Sender, _response, CancellationToken.None);
        Assert.True(beginning.HasResponse, "the catalog responds at once");
        return _response[..beginning.Length];
    }

    /// <summary>A query as resolvers send it.</summary>
    public static byte[] Query(string name, RecordType type, int? edns = null, ushort id = 7, byte[]? option = null)
    {
        var wire = DnsName.FromText(name)!;
        var packet = new List<byte> { 0, 0, 1, 0, 0, 1, 0, 0, 0, 0, 0, (byte)(edns is null ? 0 : 1) };
        packet.AddRange(wire);
        packet.AddRange([(byte)((ushort)type >> 8), (byte)type, 0, 1]);
        if (edns is { } size)
        {
            packet.AddRange([0, 0, 41, (byte)(size >> 8), (byte)size, 0, 0, 0, 0, 0, (byte)(option?.Length ?? 0)]);
            packet.AddRange(option ?? []);
        }

        byte[] bytes = [.. packet];
        BinaryPrimitives.WriteUInt16BigEndian(bytes, id);
        return bytes;
    }
}
