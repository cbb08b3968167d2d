using System.Net;

namespace Praetor.Foundation.Network;

/// <summary>
/// Sends and receives packets and streams at one address. Packets may be lost, duplicated or delayed. The real
/// transport uses two sockets on the same port, and the simulated one uses an in-memory network.
/// </summary>
public interface ITransport : IAsyncDisposable
{
    /// <summary>The listening address. If no port was requested, it has the port that was assigned.</summary>
    IPEndPoint LocalAddress { get; }

    /// <summary>Waits for a packet, and may block the thread meanwhile. One caller at a time.</summary>
    /// <param name="buffer">Receives the packet. A longer packet is truncated.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    ValueTask<ReceivedPacket> ReceiveAsync(Memory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>
    /// Sends a packet without waiting. False if it was certainly not sent; true does not mean that it arrived.
    /// </summary>
    bool TrySend(ReadOnlySpan<byte> packet, IPEndPoint destination);

    /// <summary>Waits for an incoming stream. Only one call may be pending at a time.</summary>
    ValueTask<ITransportConnection> AcceptAsync(CancellationToken cancellationToken);

    /// <summary>Opens a stream to another node.</summary>
    /// <exception cref="TransportException">
    /// The connection failed. The message matches Go's, which clients expect.
    /// </exception>
    ValueTask<ITransportConnection> DialAsync(IPEndPoint destination, CancellationToken cancellationToken);
}

/// <summary>A bidirectional, ordered byte stream. It allows one reader and one writer at a time.</summary>
public interface ITransportConnection : IAsyncDisposable
{
    /// <summary>The address of the other side.</summary>
    IPEndPoint RemoteAddress { get; }

    /// <summary>
    /// Reads the available bytes, or waits for some. Returns 0 when the remote side has finished sending.
    /// </summary>
    /// <exception cref="TransportException">The stream broke.</exception>
    ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>Writes all of the bytes.</summary>
    /// <exception cref="TransportException">The stream broke.</exception>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken);
}

/// <summary>A packet that arrived.</summary>
/// <param name="Length">The number of bytes in the buffer.</param>
/// <param name="From">The sender's address as the packet has it, which may be forged.</param>
public readonly record struct ReceivedPacket(int Length, IPEndPoint From);
