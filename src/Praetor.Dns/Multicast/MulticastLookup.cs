using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Multicast;

/// <summary>Finds the instances of a service in the local network by multicast DNS (RFC 6762).</summary>
public static class MulticastLookup
{
    /// <summary>Where all machines of the network listen.</summary>
    public static readonly IPEndPoint Group = new(IPAddress.Parse("224.0.0.251"), 5353);

    private const int MessageMax = 9000;

    /// <summary>Asks once, and gathers answers until the time is over.</summary>
    /// <param name="group">Who is asked: <see cref="Group"/>.</param>
    /// <param name="service">The whole name of the service: <c>_consul._tcp.local</c>.</param>
    /// <param name="wait">How long to wait for answers.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="SocketException">The network cannot be reached.</exception>
    /// <exception cref="FormatException">The name is none.</exception>
    public static async Task<IReadOnlyList<IPEndPoint>> FindAsync(
        IPEndPoint group,
        string service,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var name = DnsName.FromText(service) ?? throw new FormatException($"{service} is not a valid DNS name");
        var question = OutgoingQuery.Of(name, RecordType.Ptr);
        // From any other port than 5353, the question is answered to this socket alone.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        await socket.SendToAsync(question, group, cancellationToken);
        var found = new List<IPEndPoint>();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        over.CancelAfter(wait);
        var buffer = new byte[MessageMax];
        try
        {
            while (true)
            {
                var length = await socket.ReceiveAsync(buffer, over.Token);
                if (ReplyMessage.Answers(buffer.AsSpan(0, length), question))
                {
                    found.AddRange(PlacesIn(buffer.AsSpan(0, length)).Where(place => !found.Contains(place)));
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return found;
        }
    }

    /// <summary>The address and port of each instance that an answer describes whole.</summary>
    private static IEnumerable<IPEndPoint> PlacesIn(ReadOnlySpan<byte> message)
    {
        var records = ReplyMessage.All(message);
        return from instance in records
            where instance.Type == RecordType.Srv
            from host in records
            where host.Type is RecordType.A or RecordType.Aaaa && DnsName.AreSame(host.Owner, instance.Name)
            select new IPEndPoint(
                new IPAddress(host.Data ?? []),
                BinaryPrimitives.ReadUInt16BigEndian(instance.Data.AsSpan(4))
            );
    }
}
