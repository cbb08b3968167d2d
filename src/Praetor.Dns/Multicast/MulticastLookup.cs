using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Messages;
using Praetor.Foundation.Network;

namespace Praetor.Dns.Multicast;

/// <summary>Finds the instances of a service in the local network by multicast DNS (RFC 6762).</summary>
public static class MulticastLookup
{
    /// <summary>The IPv4 multicast group and port of mDNS.</summary>
    public static readonly IPEndPoint Group = new(IPText.ParseHost("224.0.0.251"), 5353);

    private const int MessageMax = 9000;

    /// <summary>Sends one query, and collects responses until the wait time has passed.</summary>
    /// <param name="group">The destination, normally <see cref="Group"/>.</param>
    /// <param name="service">The whole name of the service: <c>_consul._tcp.local</c>.</param>
    /// <param name="wait">How long to wait for responses.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    /// <exception cref="SocketException">The network cannot be reached.</exception>
    /// <exception cref="FormatException">The service name is not a valid DNS name.</exception>
    public static async Task<IReadOnlyList<IPEndPoint>> FindAsync(
        IPEndPoint group,
        string service,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var name = DnsName.FromText(service) ?? throw new FormatException($"{service} is not a valid DNS name");
        var question = OutgoingQuery.Build(name, RecordType.Ptr);
        // The source port is not 5353, so responders reply to this socket by unicast.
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

    /// <summary>
    /// Returns the endpoints of the instances that have both an SRV and an address record in the response.
    /// </summary>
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
