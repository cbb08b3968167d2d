using System.Buffers;
using System.Net.Sockets;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Tcp;

/// <summary>
/// Joins one accepted connection to a host. A direction reads again only when it has written, so a slow reader stops
/// the sender.
/// </summary>
internal sealed class TcpRelay(Traffic traffic, TcpTable table, TrafficReports reports, TimeProvider time)
{
    // A direction has the large buffer while its reads would fill the small one, and never waits for bytes with it.
    private const int SmallLength = 2 * 1024;
    private const int LargeLength = 64 * 1024;

    private volatile bool _wasReset;

    /// <summary>
    /// Runs until both directions have ended. Returns why no host was reached or the connection has failed, or null.
    /// </summary>
    public async Task<LocalReply?> RunAsync(ProxyTables tables)
    {
        var downstream = traffic.Downstream;
        var name = table.ClusterOf(downstream.ServerName);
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
        using var idle = new ResettableTimeout(table.IdleTimeout, time, traffic.Downstream.Closed);
        await using var abort = idle.Token.Register(Abort);
        var sending = CopyAsync((upstream, downstream), idle, Abort);
        (traffic.BytesReceived, traffic.BytesSent) = (
            await CopyAsync((downstream, upstream), idle, Abort),
            await sending
        );
        var description = host.Cluster.Destination.Description;
        return _wasReset ? LocalReply.Terminated.Because($"{description} at {host.Name} has reset the connection")
            : idle.IsOver ? LocalReply.Idle.Because($"a connection to {description} was idle for too long")
            : null;

        void Abort()
        {
            downstream.Abort();
            upstream.Abort();
        }
    }

    /// <summary>
    /// Passes the end of the source on as a half-close, and a failure of either side as the end of both. Returns the
    /// count of bytes.
    /// </summary>
    private async Task<long> CopyAsync((Connection From, Connection To) way, ResettableTimeout idle, Action abort)
    {
        var (buffer, total, inUse) = (ArrayPool<byte>.Shared.Rent(SmallLength), 0L, way.From);
        try
        {
            while (await way.From.Stream.ReadAsync(buffer, CancellationToken.None) is > 0 and var count)
            {
                inUse = way.To;
                await way.To.Stream.WriteAsync(buffer.AsMemory(0, count), CancellationToken.None);
                inUse = way.From;
                idle.Restart(table.IdleTimeout);
                total += count;
                var isLarge = count >= SmallLength;
                if (isLarge || buffer.Length > SmallLength)
                {
                    ArrayPool<byte>.Shared.Return(buffer);
                    buffer = [];
                    if (isLarge)
                    {
                        // An empty read completes when there are bytes, or the end.
                        _ = await way.From.Stream.ReadAsync(Memory<byte>.Empty, CancellationToken.None);
                    }

                    buffer = ArrayPool<byte>.Shared.Rent(isLarge ? LargeLength : SmallLength);
                }
            }

            inUse = way.To;
            await way.To.EndSendingAsync();
        }
        catch (Exception ended)
            when (Connection.HasEnded(ended) || ended is System.Security.Authentication.AuthenticationException)
        {
            // A client may leave as it likes.
            if (
                inUse != traffic.Downstream.Connection
                && ended.GetBaseException() is SocketException { SocketErrorCode: SocketError.ConnectionReset }
            )
            {
                _wasReset = true;
            }

            abort();
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        return total;
    }
}
