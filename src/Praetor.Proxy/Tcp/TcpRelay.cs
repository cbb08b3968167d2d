using System.Net.Sockets;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Tcp;

/// <summary>
/// Relays one accepted connection to a host. Each direction reads again only after it has written, so a slow reader
/// stops the sender.
/// </summary>
/// <remarks>
/// A half-close is passed on as a half-close, and a failure as a reset. Before that reset, the other side receives
/// everything that the failed side has sent. For example, a server may send an error and close during an upload.
/// </remarks>
internal sealed class TcpRelay(Traffic traffic, TcpTable table, TrafficReports reports, TimeProvider time)
{
    /// <summary>
    /// Runs until both directions have ended. Returns why no host was reached or the connection has failed, or null.
    /// </summary>
    public async Task<LocalReply?> RunAsync(ProxyTables tables)
    {
        var downstream = traffic.Downstream;
        var name = table.ChooseCluster(downstream.ServerName);
        if ((traffic.Cluster = await tables.FindClusterAsync(name, downstream.Closed)) is not { } cluster)
        {
            return LocalReply.NoCluster(name);
        }

        if ((traffic.Host = cluster.Choose(hash: null, downstream.RedirectedFrom)) is not { } host)
        {
            return LocalReply.NoHost(cluster);
        }

        using var lease = host.Cluster.Breaker.AdmitConnection();
        if (!lease.IsAcquired)
        {
            return LocalReply.Overflow.Because(
                $"{cluster.Destination.Description} has reached its limit of connections"
            );
        }

        host.Enter();
        try
        {
            using var upstream = await host.Cluster.Dialer.DialAsync(host.Address, downstream.Closed);
            host.Cluster.Report(host, hasFailed: false);
            reports.CountCall(traffic);
            return await RelayAsync(downstream.Connection, upstream, host);
        }
        catch (DialException failure)
        {
            host.Cluster.Report(host, hasFailed: true);
            return LocalReply.Unreachable(host, failure);
        }
        finally
        {
            host.Leave();
        }
    }

    private async Task<LocalReply?> RelayAsync(Connection downstream, Connection upstream, Host host)
    {
        using var idle = new IdleTimeout(table.IdleTimeout, time, traffic.Downstream.Closed);
        await using var abort = idle.Token.Register(() =>
        {
            downstream.Abort();
            upstream.Abort();
        });
        var (client, server) = (new Side(downstream), new Side(upstream));
        await Task.WhenAll(RunDirectionAsync(server, client, idle), RunDirectionAsync(client, server, idle));
        (traffic.BytesReceived, traffic.BytesSent) = (client.BytesRead, server.BytesRead);

        // A reset by the client does not count as a failure.
        var description = host.Cluster.Destination.Description;
        if (server.WasReset)
        {
            return LocalReply.Terminated.Because($"{description} at {host.Name} has reset the connection");
        }

        return idle.IsOver ? LocalReply.Idle.Because($"a connection to {description} was idle for too long") : null;
    }

    private async Task RunDirectionAsync(Side from, Side to, IdleTimeout idle)
    {
        try
        {
            await CopyAsync(from, to, idle);
        }
        catch
        {
            // The other direction could wait for ever, and this exception would never be reported.
            from.Connection.Reset();
            to.Connection.Reset();
            idle.Cancel();
            throw;
        }
    }

    private async Task CopyAsync(Side from, Side to, IdleTimeout idle)
    {
        try
        {
            await StreamCopy.RunAsync(from.Connection.Stream, WriteAsync, flush: null, CancellationToken.None);
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            from.Fail(ended);
            await ResetAfterDeliveryAsync(to, idle);
            return;
        }

        // The kernel reports a reset only once. If a write has seen it, the read sees an ordinary end.
        if (!from.WasReset)
        {
            await SendAsync(static (connection, _) => new(connection.EndSendingAsync()), default);
        }

        if (from.EndOneDirection())
        {
            await ResetAfterDeliveryAsync(to, idle);
        }

        ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
        {
            idle.Restart();
            from.BytesRead += bytes.Length;
            return SendAsync(
                static (connection, it) => connection.Stream.WriteAsync(it, CancellationToken.None),
                bytes
            );
        }

        // After a failure, this function discards the bytes. Their sender may not read its response until it has sent
        // everything.
        async ValueTask SendAsync(Func<Connection, ReadOnlyMemory<byte>, ValueTask> send, ReadOnlyMemory<byte> bytes)
        {
            try
            {
                if (!to.HasFailed)
                {
                    await send(to.Connection, bytes);
                }
            }
            catch (Exception ended) when (Connection.HasEnded(ended))
            {
                to.Fail(ended);
                if (to.EndOneDirection())
                {
                    await ResetAfterDeliveryAsync(from, idle);
                }
            }
        }
    }

    /// <summary>
    /// Closes both connections, once the side that is still alive has received what was written to it.
    /// </summary>
    private async Task ResetAfterDeliveryAsync(Side alive, IdleTimeout idle)
    {
        await alive.Connection.WaitForDeliveryAsync(time, idle.Token);
        alive.Connection.Reset();
        idle.Cancel();
    }

    /// <summary>
    /// One of the two connections. One direction of the relay reads from it, and the other writes to it.
    /// </summary>
    private sealed class Side(Connection connection)
    {
        private volatile bool _hasFailed;
        private volatile bool _wasReset;
        private int _directionsEnded;

        public Connection Connection => connection;

        public long BytesRead { get; set; }

        public bool HasFailed => _hasFailed;

        public bool WasReset => _wasReset;

        public void Fail(Exception failure)
        {
            if (failure.GetBaseException() is SocketException { SocketErrorCode: SocketError.ConnectionReset })
            {
                _wasReset = true;
            }

            _hasFailed = true;
        }

        /// <summary>
        /// Records that reading has reached the end, or that writing has failed. Returns true once both have happened.
        /// </summary>
        public bool EndOneDirection() => Interlocked.Increment(ref _directionsEnded) == 2;
    }
}
