using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Messages;
using Praetor.Dns.Multicast;
using Xunit;
using Record = Praetor.Dns.Messages.Record;

namespace Praetor.Dns.Tests.Multicast;

public sealed class MulticastLookupTests
{
    /// <summary>
    /// Two instances on hosts of their own; a message that cannot be read, and one about another question.
    /// </summary>
    [Fact]
    public async Task Each_instance_that_responds_is_found_once()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var responder = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        responder.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var finding = MulticastLookup.FindAsync(
            (IPEndPoint)responder.LocalEndPoint!, // Not null: it is bound.
            "_consul._tcp.local",
            TimeSpan.FromSeconds(1),
            cancellationToken
        );

        var question = new byte[512];
        var asked = await responder.ReceiveFromAsync(question, new IPEndPoint(IPAddress.Any, 0), cancellationToken);
        var query = question.AsMemory(0, asked.ReceivedBytes);
        foreach (
            var response in new[]
            {
                Respond(query, 1),
                Respond(query, 2),
                Respond(query, 1),
                [1, 2, 3],
                Respond(query, 3)[..^5],
            }
        )
        {
            await responder.SendToAsync(response, asked.RemoteEndPoint, cancellationToken);
        }

        Assert.Equal(["10.0.0.1:8301", "10.0.0.2:8301"], (await finding).Select(static it => it.ToString()));
    }

    /// <summary>The question, then an SRV record in the answers and the address of its host behind them.</summary>
    private static byte[] Respond(ReadOnlyMemory<byte> question, byte number)
    {
        var host = DnsName.FromText($"h{number}.local");
        var buffer = new byte[512];
        var writer = new MessageWriter(buffer, names: null);
        writer.Bytes(question.Span);
        writer.Patch(2, 0x8400);
        writer.Patch(6, 1);
        writer.Patch(10, 1);
        var port = new byte[6];
        BinaryPrimitives.WriteUInt16BigEndian(port.AsSpan(4), 8301);
        new Record(RecordType.Srv, 120, DnsName.FromText("a._consul._tcp.local"), port, host).Write(ref writer, []);
        new Record(RecordType.A, 120, host, [10, 0, 0, number]).Write(ref writer, []);
        return buffer[..writer.Length];
    }
}
