using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Platform.Network;

/// <summary>Packets over UDP and streams over TCP, on the same address and port.</summary>
public sealed class SocketTransport : ITransport
{
    // As in memberlist. The socket must buffer the bursts of a large pool while the loop is busy.
    private const int ReceiveBufferBytes = 2 * 1024 * 1024;
    private const int Backlog = 512;

    // After a failure to accept or receive, which is mostly a lack of descriptors or memory.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(50);

    // The longest delay of a cancellation if a firewall drops the wake-up packet that the socket sends to itself.
    private static readonly TimeSpan PollMax = TimeSpan.FromSeconds(5);
    private static readonly IPEndPoint AnyV4 = new(IPAddress.Any, 0);
    private static readonly IPEndPoint AnyV6 = new(IPAddress.IPv6Any, 0);

    private readonly Socket _packets;
    private readonly Socket _streams;
    private readonly TimeProvider _time;
    private readonly DescriptorLimit? _descriptors;
    private readonly IPEndPoint _any;
    private readonly IPEndPoint _self;

    private SocketTransport(Socket packets, Socket streams, TimeProvider time, DescriptorLimit? descriptors)
    {
        (_packets, _streams, _time, _descriptors) = (packets, streams, time, descriptors);
        LocalAddress = (IPEndPoint)streams.LocalEndPoint!; // Bound.
        _any = packets.AddressFamily == AddressFamily.InterNetwork ? AnyV4 : AnyV6;
        _self = LocalAddress.Address.Equals(_any.Address)
            ? new IPEndPoint(IPAddress.Loopback, LocalAddress.Port)
            : LocalAddress.Unmap();
    }

    /// <inheritdoc/>
    public IPEndPoint LocalAddress { get; }

    /// <summary>Binds the UDP and the TCP socket of a pool to the same address.</summary>
    /// <param name="address">The address to bind. Port 0 selects a free port.</param>
    /// <param name="time">For the pause after a failure.</param>
    /// <param name="descriptors">Closes new connections when file descriptors run low. Null for no limit.</param>
    /// <exception cref="TransportException">The address does not belong to this host, or is in use.</exception>
    public static SocketTransport Bind(IPEndPoint address, TimeProvider time, DescriptorLimit? descriptors = null)
    {
        // A port that is free for TCP may be in use for UDP.
        const int Tries = 10;
        for (var left = Tries; ; left--)
        {
            Socket? streams = null;
            Socket? packets = null;
            var doing = "start TCP listener";
            try
            {
                streams = ListenSockets.Bind(address, SocketType.Stream, KeepAlive.Default.Enable);
                streams.Listen(Backlog);
                doing = "start UDP listener";
                packets = ListenSockets.Bind(streams.LocalEndPoint!, SocketType.Dgram); // Bound.
                packets.ReceiveBufferSize = ReceiveBufferBytes;

                // A send that finds the socket full fails at once: the loop that sends must not wait.
                packets.Blocking = false;
                return new SocketTransport(packets, streams, time, descriptors);
            }
            catch (SocketException failure)
            {
                streams?.Dispose();
                packets?.Dispose();
                if (address.Port == 0 && left > 1 && failure.SocketErrorCode == SocketError.AddressAlreadyInUse)
                {
                    continue;
                }

                throw new TransportException(
                    $"Could not set up network transport: failed to {doing} on \"{address.Address}\" port {address.Port}: "
                        + $"bind: {SocketErrors.Describe(failure)}",
                    failure
                );
            }
        }
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Blocks the thread. An asynchronous receive would register the socket with the runtime, which then wakes three
    /// threads for each packet that arrives and for each that is sent.
    /// </remarks>
    public async ValueTask<ReceivedPacket> ReceiveAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        // An empty packet to ourselves ends the wait. Closing the socket would not do so on every system.
        using var registered = cancellationToken.Register(() => TrySend([], _self));
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                if (Receive(buffer.Span) is { } packet && !(packet.Length == 0 && packet.From.Equals(_self)))
                {
                    return packet;
                }
            }
            catch (SocketException failure)
                when (failure.SocketErrorCode
                        is SocketError.ConnectionReset
                            or SocketError.MessageSize
                            or SocketError.WouldBlock
                )
            {
                // An ICMP error for a packet that we sent, or a packet that is larger than the buffer or has a wrong
                // checksum.
            }
            catch (SocketException)
            {
                await Task.Delay(PauseAfterFailure, _time, cancellationToken);
            }
        }
    }

    /// <inheritdoc/>
    public bool TrySend(ReadOnlySpan<byte> packet, IPEndPoint destination)
    {
        try
        {
            return _packets.SendTo(packet, SocketFlags.None, Fit(destination)) == packet.Length;
        }
        catch (SocketException)
        {
            // Packets may be lost, for example without a route, with a full buffer or at a closed local port.
            return false;
        }
    }

    /// <inheritdoc/>
    public async ValueTask<ITransportConnection> AcceptAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var socket = await _streams.AcceptAsync(cancellationToken);
                if (_descriptors?.Allows(socket.Handle) == false)
                {
                    socket.Dispose();
                }
                else if (SocketConnection.TryTake(socket) is { } stream)
                {
                    return stream;
                }
            }
            catch (SocketException)
            {
                await Task.Delay(PauseAfterFailure, _time, cancellationToken);
            }
        }
    }

    /// <inheritdoc/>
    public async ValueTask<ITransportConnection> DialAsync(IPEndPoint destination, CancellationToken cancellationToken)
    {
        // Streams come from the same address as packets, because other members may allow only that network.
        var dialer = Dialer.Streams with
        {
            Source = LocalAddress.Address,
        };
        try
        {
            return SocketConnection.TryTake(await dialer.ConnectAsync(destination, cancellationToken))
                ?? throw new TransportException($"dial tcp {destination}: connect: connection reset by peer");
        }
        catch (SocketException failure)
        {
            throw new TransportException($"dial tcp {destination}: connect: {SocketErrors.Describe(failure)}", failure)
            {
                IsAddressVacant =
                    failure.SocketErrorCode is SocketError.ConnectionRefused or SocketError.HostUnreachable,
            };
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _packets.Dispose();
        _streams.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Null if no packet arrives within <see cref="PollMax"/>.</summary>
    private ReceivedPacket? Receive(Span<byte> buffer)
    {
        EndPoint from = _any;
        return _packets.Poll(PollMax, SelectMode.SelectRead)
            ? new ReceivedPacket(_packets.ReceiveFrom(buffer, ref from), ((IPEndPoint)from).Unmap())
            : null;
    }

    private IPEndPoint Fit(IPEndPoint to) =>
        _packets.AddressFamily == AddressFamily.InterNetworkV6 && to.AddressFamily == AddressFamily.InterNetwork
            ? new IPEndPoint(to.Address.MapToIPv6(), to.Port)
            : to;
}
