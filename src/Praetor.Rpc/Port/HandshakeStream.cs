using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Rpc.Port;

/// <summary>An accepted connection whose reads obey <see cref="HandshakeTurns"/> until its TLS handshake has ended.</summary>
public sealed class HandshakeStream(Socket socket, HandshakeTurns turns) : NetworkStream(socket, ownsSocket: true)
{
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        turns.IsOver ? base.ReadAsync(buffer, cancellationToken) : ReadInTurnAsync(buffer, cancellationToken);

    private async ValueTask<int> ReadInTurnAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var read = await base.ReadAsync(buffer[..Math.Min(buffer.Length, turns.Pause())], cancellationToken);
        if (read > 0)
        {
            await turns.ResumeAsync(read, cancellationToken);
            turns.Count(read);
        }

        return read;
    }
}
