using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Gossip.Tunnels;

/// <summary>Adapts a tunnel to the pool's connection interface, and owns the tunnel.</summary>
internal sealed class TunnelConnection(Stream tunnel, IPEndPoint remote) : ITransportConnection
{
    public IPEndPoint RemoteAddress => remote;

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        try
        {
            return await tunnel.ReadAsync(buffer, cancellationToken);
        }
        catch (IOException broken)
        {
            throw new TransportException($"read tcp {remote}: {broken.Message}", broken);
        }
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            await tunnel.WriteAsync(bytes, cancellationToken);
        }
        catch (IOException broken)
        {
            throw new TransportException($"write tcp {remote}: {broken.Message}", broken);
        }
    }

    public ValueTask DisposeAsync() => tunnel.DisposeAsync();
}
