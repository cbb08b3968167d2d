using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Praetor.Foundation.Network;

namespace Praetor.Http.Serving;

/// <summary>
/// Kestrel's transport, which closes connections that the process has no file descriptors for. It does so where they
/// are accepted, before the next one is: in a burst, Kestrel's middleware would see them when the descriptors are gone
/// already.
/// </summary>
internal sealed class LimitedTransport(IConnectionListenerFactory sockets, DescriptorLimit? descriptors)
    : IConnectionListenerFactory
{
    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint,
        CancellationToken cancellationToken = default
    ) => new Listener(await sockets.BindAsync(endpoint, cancellationToken), descriptors);

    private sealed class Listener(IConnectionListener inner, DescriptorLimit? descriptors) : IConnectionListener
    {
        public EndPoint EndPoint => inner.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (true)
            {
                var connection = await inner.AcceptAsync(cancellationToken);
                if (
                    connection?.Features.Get<IConnectionSocketFeature>()?.Socket is not { } socket
                    || descriptors?.Allows(socket.Handle) != false
                )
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
    }
}
