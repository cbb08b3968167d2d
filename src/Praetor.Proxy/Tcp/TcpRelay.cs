using System.Buffers;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Tcp;

/// <summary>Joins one accepted connection to a host. A direction reads again only when it has written, so a slow reader stops the sender.</summary>
internal sealed class TcpRelay(Traffic traffic, TcpTable table, TimeProvider time)
{
    // A direction waits with the small buffer, and has the large one while reads fill the small.
    private const int SmallLength = 2 * 1024;
    private const int LargeLength = 64 * 1024;

    /// <summary>Runs until both directions have ended. Returns why no host was reached, or null.</summary>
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
            return LocalReply.Overflow.Because($"{cluster.Destination.Description} has its limit of connections");
        }

        host.Enter();
        try
        {
            using var upstream = await host.Cluster.Dialer.DialAsync(host.Address, downstream.Closed);
            host.Cluster.Report(host, hasFailed: false);
            await RelayAsync(downstream.Connection, upstream);
            return null;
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

    private async Task RelayAsync(Connection downstream, Connection upstream)
    {
        using var idle = new ResettableTimeout(table.IdleTimeout, time, traffic.Downstream.Closed);
        await using var abort = idle.Token.Register(Abort);
        var sending = CopyAsync((upstream, downstream), idle, Abort);
        (traffic.BytesReceived, traffic.BytesSent) = (
            await CopyAsync((downstream, upstream), idle, Abort),
            await sending
        );

        void Abort()
        {
            downstream.Abort();
            upstream.Abort();
        }
    }

    /// <summary>Passes the end of the source on as a half-close, and a failure of either side as the end of both. Returns the count of bytes.</summary>
    private async Task<long> CopyAsync((Connection From, Connection To) way, ResettableTimeout idle, Action abort)
    {
        var (buffer, total) = (ArrayPool<byte>.Shared.Rent(SmallLength), 0L);
        try
        {
            while (await way.From.Stream.ReadAsync(buffer, CancellationToken.None) is > 0 and var count)
            {
                await way.To.Stream.WriteAsync(buffer.AsMemory(0, count), CancellationToken.None);
                idle.Restart(table.IdleTimeout);
                total += count;
                if ((count >= SmallLength ? LargeLength : SmallLength) is var length && length != buffer.Length)
                {
                    ArrayPool<byte>.Shared.Return(buffer);
                    buffer = ArrayPool<byte>.Shared.Rent(length);
                }
            }

            await way.To.EndSendingAsync();
        }
        catch (Exception ended)
            when (Connection.HasEnded(ended) || ended is System.Security.Authentication.AuthenticationException)
        {
            abort();
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        return total;
    }
}
