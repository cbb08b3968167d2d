using System.Net.Security;
using System.Net.Sockets;
using Praetor.Model.Membership;
using Praetor.Rpc.Port;
using Praetor.ServerCalls.Snapshots;
using Praetor.Sockets;

namespace Praetor.Rpc.Pool;

/// <summary>Opens a connection for each snapshot: archives are large, and must not hold up calls.</summary>
public sealed class SnapshotDialer(ServerDialer dialer) : ISnapshotDialer
{
    public async ValueTask<SnapshotChannel> DialAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var stream = await dialer.DialAsync(server, ConnectionKind.Snapshot, cancellationToken);
        return new SnapshotChannel(stream, () => EndSendingAsync(stream));
    }

    private static async ValueTask EndSendingAsync(Stream stream)
    {
        switch (stream)
        {
            case SslStream tls:
                await TlsStream.EndSendingUnsharedAsync(tls);
                break;
            case NetworkStream plain:
                EndSending(plain.Socket);
                break;
        }
    }

    private static void EndSending(Socket socket)
    {
        try
        {
            socket.Shutdown(SocketShutdown.Send);
        }
        catch (SocketException closed)
        {
            // Report the failure in the same way as the stream's own methods.
            throw new IOException(closed.Message, closed);
        }
    }
}
