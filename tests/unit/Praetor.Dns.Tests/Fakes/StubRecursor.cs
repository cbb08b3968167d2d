using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Dns.Listeners;

namespace Praetor.Dns.Tests.Fakes;

/// <summary>A DNS server on a port of its own, over UDP and TCP.</summary>
internal sealed class StubRecursor : IAsyncDisposable
{
    private readonly Socket _udp;
    private readonly Socket _tcp;
    private readonly Func<byte[], IEnumerable<byte[]>> _respond;
    private readonly Task _running;

    /// <param name="response">The messages that it sends for a query; none if it stays silent.</param>
    public StubRecursor(Func<byte[], IEnumerable<byte[]>> response)
    {
        _respond = response;
        var sockets = DnsSockets.Open(new IPEndPoint(IPAddress.Loopback, 0), threads: 1);
        (_tcp, _udp, Address) = (sockets.Tcp, sockets.Udp[0], sockets.Address);
        _running = Task.WhenAll(RespondOverUdpAsync(), RespondOverTcpAsync());
    }

    public IPEndPoint Address { get; }

    /// <summary>The queries that arrived.</summary>
    public List<byte[]> Questions { get; } = [];

    public async ValueTask DisposeAsync()
    {
        _udp.Dispose();
        _tcp.Dispose();
        await _running;
    }

    private async Task RespondOverUdpAsync()
    {
        var buffer = new byte[65535];
        try
        {
            while (true)
            {
                var received = await _udp.ReceiveFromAsync(buffer, new IPEndPoint(IPAddress.Any, 0));
                foreach (var message in Respond(buffer[..received.ReceivedBytes]))
                {
                    await _udp.SendToAsync(message, received.RemoteEndPoint);
                }
            }
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private async Task RespondOverTcpAsync()
    {
        try
        {
            while (true)
            {
                using var connection = await _tcp.AcceptAsync();
                await using var stream = new NetworkStream(connection);
                var prefix = new byte[2];
                await stream.ReadExactlyAsync(prefix);
                var query = new byte[BinaryPrimitives.ReadUInt16BigEndian(prefix)];
                await stream.ReadExactlyAsync(query);
                foreach (var message in Respond(query))
                {
                    BinaryPrimitives.WriteUInt16BigEndian(prefix, (ushort)message.Length);
                    await stream.WriteAsync((byte[])[.. prefix, .. message]);
                }
            }
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private List<byte[]> Respond(byte[] query)
    {
        lock (Questions)
        {
            Questions.Add(query);
        }

        return [.. _respond(query)];
    }
}
