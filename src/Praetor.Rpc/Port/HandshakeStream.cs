using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Rpc.Port;

/// <summary>
/// An accepted connection whose reads obey <see cref="HandshakeLimit"/> until its TLS handshake has ended.
/// </summary>
public sealed class HandshakeStream(Socket socket, HandshakeLimit limit) : NetworkStream(socket, ownsSocket: true)
{
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        limit.IsOver ? base.ReadAsync(buffer, cancellationToken) : ReadInSlotAsync(buffer, cancellationToken);

    private async ValueTask<int> ReadInSlotAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var read = await base.ReadAsync(buffer[..Math.Min(buffer.Length, limit.Pause())], cancellationToken);
        if (read > 0)
        {
            await limit.ResumeAsync(cancellationToken);
            limit.Count(read);
        }

        return read;
    }
}
