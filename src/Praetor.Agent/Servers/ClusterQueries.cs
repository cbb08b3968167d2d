using Praetor.Foundation.Ids;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Asks servers about their clusters for the <see cref="ClusterChoice"/>. The requests need no token. A server that does
/// not respond counts as one without a leader, and other requests report its failure.
/// </summary>
internal sealed class ClusterQueries(IRemoteServers remote, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Returns the first of the servers that knows a leader, or null.</summary>
    public async ValueTask<ServerMember?> FindServerWithLeaderAsync(
        IEnumerable<ServerMember> servers,
        CancellationToken stopping
    )
    {
        foreach (var server in servers)
        {
            if (await CallAsync(server, StatusMethods.Leader, CreateRequest(server), stopping) is { Length: > 0 })
            {
                return server;
            }
        }

        return null;
    }

    /// <summary>Returns the node IDs of a server's Raft peers, including its own ID, or null after an error.</summary>
    /// <param name="known">The servers in the gossip pool. Without a token, Consul reveals only the peers' addresses.</param>
    public async ValueTask<IReadOnlyList<string>?> ReadPeersAsync(
        ServerMember server,
        IEnumerable<ServerMember> known,
        CancellationToken stopping
    )
    {
        var method = server.IsPraetor ? StatusMethods.RaftServerIds : StatusMethods.Peers;
        if (await CallAsync(server, method, CreateRequest(server), stopping) is not { } peers)
        {
            return null;
        }

        var ids = server.IsPraetor ? peers : from it in known where peers.Contains(it.Address.Address) select it.Id;
        return [.. ids.Union([server.Id])];
    }

    /// <summary>
    /// Returns the cluster with a leader that has the most voters, and then the highest Raft index. Returns null if none
    /// of the servers has a leader.
    /// </summary>
    /// <param name="known">As for <see cref="ReadPeersAsync"/>.</param>
    public async ValueTask<UsedCluster?> FindLargestAsync(
        IEnumerable<ServerMember> servers,
        IReadOnlyList<ServerMember> known,
        CancellationToken stopping
    )
    {
        (UsedCluster? Cluster, (int Voters, ulong Index) Size) largest = default;
        foreach (var cluster in servers.GroupBy(static it => it.RaftClusterId))
        {
            if (
                await FindServerWithLeaderAsync(cluster, stopping) is { } server
                && await ReadPeersAsync(server, known, stopping) is { } peers
                && await CallAsync(server, StatusMethods.RaftStats, EmptyRequest.Empty, stopping) is { } stats
            )
            {
                // Consul does not say which peers vote.
                var size = (server.IsPraetor ? stats.Voters : peers.Count, stats.LastIndex);
                if (largest.Cluster is null || size.CompareTo(largest.Size) > 0)
                {
                    largest = (new(cluster.Key, peers), size);
                }
            }
        }

        return largest.Cluster;
    }

    /// <summary>Calls servers that gossip reports as failed, and returns the best state among them.</summary>
    public async ValueTask<Liveness> CheckLivenessAsync(
        IEnumerable<ServerMember> servers,
        CancellationToken stopping
    ) =>
        (await Task.WhenAll(servers.Select(it => CheckLivenessAsync(it, stopping))))
            .DefaultIfEmpty(Liveness.Gone)
            .Max();

    private async Task<Liveness> CheckLivenessAsync(ServerMember server, CancellationToken stopping)
    {
        var result = await SendAsync(server, StatusMethods.RaftStats, EmptyRequest.Empty, stopping);
        if (!result.TryGet(out var stats, out var error))
        {
            return error.Code == RpcErrorCode.NoResponse ? Liveness.Silent : Liveness.Gone;
        }

        var isSame =
            stats.ID == server.Id
            && !RaftClusterId.AreDifferent(RaftClusterId.Parse(stats.RaftClusterID), server.RaftClusterId);
        return isSame ? Liveness.Running : Liveness.Gone;
    }

    private static DCSpecificRequest CreateRequest(ServerMember server) =>
        new() { Datacenter = server.Address.Datacenter, AllowStale = true };

    private async ValueTask<TReply?> CallAsync<TRequest, TReply>(
        ServerMember server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken stopping
    ) => (await SendAsync(server, method, request, stopping)).TryGet(out var reply, out _) ? reply : default;

    private ValueTask<RpcResult<TReply>> SendAsync<TRequest, TReply>(
        ServerMember server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken stopping
    ) =>
        CallDeadline.RunAsync(
            ended => remote.CallAsync(server.Address, method, request, ended),
            CallTimeout,
            time,
            stopping
        );
}

/// <summary>What a call shows about a server that gossip reports as failed, from the worst state to the best.</summary>
internal enum Liveness
{
    /// <summary>The connection is refused, or another server has the address. Consul does not identify itself.</summary>
    Gone,

    /// <summary>The host may be off, or the connection may still be stuck after a network outage of this agent.</summary>
    Silent,
    Running,
}
