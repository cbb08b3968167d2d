using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Simulation.Servers;

/// <summary>A connection of the simulated network, for code that reads and writes a <see cref="Stream"/>.</summary>
internal sealed class ConnectionStream(ITransportConnection connection, ServerWorld world) : Stream
{
    /// <summary>Both ends of a connection that this side has opened; null for an accepted connection.</summary>
    public (IPEndPoint From, IPEndPoint To)? Dialed { get; init; }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    ) => await connection.ReadAsync(buffer, cancellationToken);

    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        await world.TransmitAsync(buffer.Length, cancellationToken);
        if (Dialed is var (from, to))
        {
            await world.RetransmitAsync(from, to, buffer.Length, cancellationToken);
        }

        try
        {
            await connection.WriteAsync(buffer, cancellationToken);
        }
        catch (TransportException broken)
        {
            throw new IOException(broken.Message, broken);
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await connection.DisposeAsync();
        await base.DisposeAsync();
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
