using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Streams;
using Praetor.Sockets;

namespace Praetor.Proxy.Listeners;

/// <summary>Owns accepted connections and the tasks that serve them. Thread-safe.</summary>
internal sealed class AcceptedConnections(DescriptorLimit descriptors, ProxyLog log)
{
    private readonly ConcurrentDictionary<Downstream, bool> _open = [];

    public IEnumerable<Downstream> All => _open.Select(static it => it.Key);

    public bool Has(Downstream connection) => _open.ContainsKey(connection);

    /// <summary>
    /// Serves a socket on the thread pool, and then closes it. If file descriptors are running out, the socket is
    /// closed immediately.
    /// </summary>
    public void Begin(Socket socket, EndPoint listener, Func<Downstream, Task> serve)
    {
        try
        {
            if (descriptors.Allows(socket.Handle))
            {
                if (listener is not UnixDomainSocketEndPoint)
                {
                    socket.NoDelay = true;
                    KeepAlive.Default.Enable(socket);
                }

                var downstream = new Downstream(new Connection(socket), listener);
                _open[downstream] = true;
                downstream.Served = ServeAsync(downstream, serve);
                return;
            }
        }
        catch (Exception gone) when (Connection.HasEnded(gone))
        {
            // The client has reset it already.
        }

        socket.Dispose();
    }

    /// <summary>Closes all connections, and waits for their tasks. The ports must have stopped accepting.</summary>
    public Task CloseAsync()
    {
        List<Downstream> open = [.. All];
        open.ForEach(static it => it.Close("the proxy is shutting down"));
        return Task.WhenAll(open.Select(static it => it.Served));
    }

    private async Task ServeAsync(Downstream downstream, Func<Downstream, Task> serve)
    {
        // A handshake takes a millisecond of CPU time, which must not block the accept loop.
        await Task.Yield();
        try
        {
            await serve(downstream);
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // The client has left, as each TCP check of the port does, or the proxy has closed the connection.
        }
        catch (Exception unexpected)
        {
            // This is the boundary of a connection. One failure must not terminate the proxy.
            log.Unexpected(unexpected);
        }
        finally
        {
            downstream.Connection.Dispose();
            _open.TryRemove(downstream, out _);
        }
    }
}
