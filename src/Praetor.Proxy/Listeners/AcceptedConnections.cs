using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Streams;
using Praetor.Sockets;

namespace Praetor.Proxy.Listeners;

/// <summary>Owns accepted connections and the tasks that serve them. From any thread.</summary>
internal sealed class AcceptedConnections(DescriptorLimit descriptors, ProxyLog log)
{
    private readonly ConcurrentDictionary<Downstream, bool> _open = [];

    public IEnumerable<Downstream> All => _open.Select(static it => it.Key);

    public bool Has(Downstream connection) => _open.ContainsKey(connection);

    /// <summary>
    /// Serves a socket on the thread pool and then closes it; closes it at once if descriptors are running out.
    /// </summary>
    public void Begin(Socket socket, EndPoint listener, Func<Downstream, Task> serve)
    {
        try
        {
            if (descriptors.Allows(socket.Handle))
            {
                if (listener is IPEndPoint)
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

    /// <summary>Closes all, and waits for their tasks. No port accepts any more.</summary>
    public Task CloseAsync()
    {
        List<Downstream> open = [.. All];
        open.ForEach(static it => it.Close("the proxy is shutting down"));
        return Task.WhenAll(open.Select(static it => it.Served));
    }

    private async Task ServeAsync(Downstream downstream, Func<Downstream, Task> serve)
    {
        // A handshake computes for a millisecond, in which the port would accept nothing.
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
            // The boundary of a connection.
            log.Unexpected(unexpected);
        }
        finally
        {
            downstream.Connection.Dispose();
            _open.TryRemove(downstream, out _);
        }
    }
}
