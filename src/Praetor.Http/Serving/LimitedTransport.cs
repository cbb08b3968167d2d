using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;

namespace Praetor.Http.Serving;

/// <summary>
/// Kestrel's transport, which closes the connections that the process has no file descriptors or no memory for. It
/// decides before it accepts the next connection, because Kestrel's middleware would see a burst too late.
/// </summary>
internal sealed class LimitedTransport(IConnectionListenerFactory sockets, ApiSettings settings)
    : IConnectionListenerFactory
{
    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint,
        CancellationToken cancellationToken = default
    )
    {
        var hasTls = settings.Https?.Addresses.Contains(endpoint) == true;
        var bytes = hasTls ? MemoryCosts.HttpsConnection : MemoryCosts.HttpConnection;
        return new Listener(await sockets.BindAsync(endpoint, cancellationToken), settings, bytes);
    }

    private sealed class Listener(IConnectionListener inner, ApiSettings settings, int bytes) : IConnectionListener
    {
        public EndPoint EndPoint => inner.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (true)
            {
                var connection = await inner.AcceptAsync(cancellationToken);
                if (connection is null || TryAdmit(connection))
                {
                    return connection;
                }

                connection.Abort();
                await connection.DisposeAsync();
            }
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) =>
            inner.UnbindAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();

        private bool TryAdmit(ConnectionContext connection)
        {
            var socket = connection.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket;
            var address = (connection.RemoteEndPoint as IPEndPoint)?.Address;
            if (
                settings.Descriptors?.Allows(socket.Handle) == false
                || settings.Queue.TryLeaseConnection(address, bytes) is not { } lease
            )
            {
                return false;
            }

            connection.ConnectionClosed.Register(lease.Dispose);
            return true;
        }
    }
}
