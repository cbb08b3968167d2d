using Praetor.Foundation.Ids;
using Praetor.Foundation.Network;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Asks the servers in the gossip pool about their clusters, and decides nothing. The requests need no token. A server
/// that does not respond counts as one without a leader, and other requests report its failure.
/// </summary>
internal sealed class ClusterQueries(IRemoteServers remote, ChoiceSettings settings, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    /// <param name="own">The agent's own cluster, or null for a new agent.</param>
    public async ValueTask<PoolSurvey> SurveyAsync(UsedCluster? own, PoolServers servers, CancellationToken stopping)
    {
        var seen = own is null ? null : await SurveyOwnAsync(own, servers, stopping);
        var others = new List<SeenCluster>();
        var strangers = servers.Alive.Where(it => seen?.Cluster.MayContain(it) != true);
        foreach (var group in strangers.GroupBy(static it => it.RaftClusterId))
        {
            others.Add(await SurveyOtherAsync(new(group.Key, []), [.. group], servers, stopping));
        }

        // A server that has not announced its cluster ID yet reports on a cluster that is already listed.
        others =
        [
            .. others
                .Where(it => seen is null || !IsSame(it.Cluster, seen.Cluster))
                .OrderByDescending(static it => it.HasLeader)
                .DistinctBy(static it => it.Cluster.Id),
        ];
        if (own is null && others.Count(static it => it.HasLeader) > 1)
        {
            var joined = await settings.ResolveJoinAddresses(stopping);
            var told = servers.Alive.FindAll(it =>
                IPText.TryParseEndPoint(it.Address.Address, out var endpoint) && joined.Contains(endpoint.Address)
            );
            others = others.ConvertAll(it => it with { IsJoined = told.Exists(it.Cluster.MayContain) });
        }

        return new(seen, others);
    }

    private static bool IsSame(UsedCluster one, UsedCluster other) =>
        one.Id is not null && other.Id is not null ? one.Id == other.Id : one.Peers.Intersect(other.Peers).Any();

    private async ValueTask<SeenCluster> SurveyOwnAsync(
        UsedCluster own,
        PoolServers servers,
        CancellationToken stopping
    )
    {
        // A former peer may have bootstrapped a cluster of its own, so the servers with the expected ID come first.
        var asked = servers.Alive.Union(servers.All).Where(own.MayContain).OrderBy(it => it.RaftClusterId != own.Id);
        var reports = await AskAsync([.. asked], own, stopping);
        if (reports.Find(static it => it.HasLeader) is not { } report)
        {
            var isAlive = reports.Count > 0 || servers.Alive.Exists(own.MayContain);
            return new(own, isAlive ? ClusterCondition.Alive : ClusterCondition.Gone);
        }

        var seen = await DescribeAsync(own, report, servers, stopping);

        // A peer that has only just lost its log still has its node ID, but it knows nothing about the cluster.
        var isConfirmed = !report.Server.IsPraetor || own.Id is null || report.Id == own.Id;
        return isConfirmed ? seen : seen with { Cluster = own with { Peers = seen.Cluster.Peers } };
    }

    private async ValueTask<SeenCluster> SurveyOtherAsync(
        UsedCluster cluster,
        List<ServerMember> members,
        PoolServers servers,
        CancellationToken stopping
    ) =>
        (await AskAsync(members, cluster, stopping)).Find(static it => it.HasLeader) is { } report
            ? await DescribeAsync(cluster, report, servers, stopping)
            : new(cluster, ClusterCondition.Alive);

    /// <summary>Asks one server, and all others at once if that server knows no leader.</summary>
    private async ValueTask<List<Report>> AskAsync(
        List<ServerMember> members,
        UsedCluster cluster,
        CancellationToken stopping
    )
    {
        var first = members.Count > 0 ? await AskAsync(members[0], cluster, stopping) : null;
        var rest = first is { HasLeader: true }
            ? []
            : await Task.WhenAll(members.Skip(1).Select(it => AskAsync(it, cluster, stopping)));
        return [.. rest.Prepend(first).OfType<Report>()];
    }

    /// <summary>Returns null if the server does not respond, or if another server has taken its address.</summary>
    private async Task<Report?> AskAsync(ServerMember server, UsedCluster cluster, CancellationToken stopping)
    {
        if (
            !(await CallAsync(server, StatusMethods.RaftStats, EmptyRequest.Empty, stopping)).TryGet(
                out var stats,
                out _
            )
        )
        {
            return null;
        }

        // Consul does not identify itself.
        var id = RaftClusterId.Parse(stats.RaftClusterID);
        if (RaftClusterId.AreDifferent(id, cluster.Id) || (stats.ID.Length > 0 && stats.ID != server.Id))
        {
            return null;
        }

        var leader = await CallAsync(server, StatusMethods.Leader, CreateRequest(server), stopping);
        return new(server, id, stats, HasLeader: leader.TryGet(out var address, out _) && address.Length > 0);
    }

    /// <summary>Completes the report of a server that knows a leader. After an error, the known values stay.</summary>
    private async ValueTask<SeenCluster> DescribeAsync(
        UsedCluster known,
        Report report,
        PoolServers servers,
        CancellationToken stopping
    )
    {
        var server = report.Server;
        var peers = await ReadPeersAsync(server, servers.All, stopping) ?? known.Peers;
        var roots = await CallAsync(server, CAMethods.Roots, CreateRequest(server), stopping);
        var cluster = new UsedCluster(known.Id ?? report.Id, [.. peers.Union([server.Id])])
        {
            Origin = ClusterOrigin.Read(roots) ?? known.Origin,
        };
        cluster = cluster with
        {
            HasAcls = server.HasAcls || servers.Alive.Exists(it => it.HasAcls && cluster.Contains(it)),
        };
        return new(cluster, ClusterCondition.HasLeader)
        {
            // Consul does not say which peers vote.
            Voters = server.IsPraetor ? report.Stats.Voters : cluster.Peers.Count,
            Index = report.Stats.LastIndex,
        };
    }

    /// <summary>Returns the node IDs of a server's Raft peers, or null after an error.</summary>
    /// <param name="known">The servers in the gossip pool. Without a token, Consul reveals only the peers' addresses.</param>
    private async ValueTask<IEnumerable<string>?> ReadPeersAsync(
        ServerMember server,
        IEnumerable<ServerMember> known,
        CancellationToken stopping
    )
    {
        var method = server.IsPraetor ? StatusMethods.RaftServerIds : StatusMethods.Peers;
        var result = await CallAsync(server, method, CreateRequest(server), stopping);
        if (!result.TryGet(out var peers, out _) || peers is null)
        {
            return null;
        }

        return server.IsPraetor
            ? peers
            : known.Where(it => peers.Contains(it.Address.Address)).Select(static it => it.Id);
    }

    private static DCSpecificRequest CreateRequest(ServerMember server) =>
        new() { Datacenter = server.Address.Datacenter, AllowStale = true };

    private ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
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

    /// <param name="Id">The Raft cluster ID in the server's response, which is newer than its gossip tags.</param>
    private sealed record Report(ServerMember Server, RaftClusterId? Id, RaftStatsReply Stats, bool HasLeader);
}

/// <summary>The servers in a client agent's gossip pool.</summary>
/// <param name="All">The servers that are alive or have failed.</param>
internal sealed record PoolServers(List<ServerMember> Alive, List<ServerMember> All);
