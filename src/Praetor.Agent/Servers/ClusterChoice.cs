using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Decides which servers of the gossip pool a client agent uses: those of one Raft cluster, if its leader admits them.
/// If exactly one cluster has a leader, the agent uses it within a minute. See docs/decisions/0022-a-raft-cluster-id.md.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The agent stays with its cluster while that cluster has a leader.</item>
/// <item>It follows another cluster with a leader if none of its own servers is alive, or after 30 s without a leader.</item>
/// <item>If one of its own servers was still alive then, it returns as soon as its own cluster has a leader again.</item>
/// </list>
/// The agent sends no request for this while all servers in the pool are known to belong to its cluster.
/// </remarks>
public sealed partial class ClusterChoice(
    GossipPool lan,
    IRemoteServers remote,
    IDisk disk,
    TimeProvider time,
    ILogger<ClusterChoice> logger
)
{
    private const string FileName = "raft-cluster";

    // Room for more than a thousand node IDs.
    private const int FileBytesMax = 64 << 10;

    // Longer than an election with the highest raft_multiplier, and short enough for a move within a minute.
    private static readonly TimeSpan LeaderlessMax = TimeSpan.FromSeconds(30);

    // Gossip does not announce an election or a new Raft peer. Both usually follow soon after a change of the members.
    private static readonly Backoff Rounds = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(20));
    private static readonly Backoff RoundsBesideOtherServers = Rounds with { Max = TimeSpan.FromSeconds(5) };

    private readonly ClusterQueries _queries = new(remote, time);
    private readonly WakeSignal _wake = new(time);
    private readonly RateLimitedLog _warnings = new(time, TimeSpan.FromMinutes(1));
    private int _rounds;

    // Only the loop writes the fields below. _used is null until a new agent has found a leader.
    private volatile UsedCluster? _used;

    // The agent's own cluster, while the agent uses another one because its own has no leader.
    private UsedCluster? _home;
    private long? _leaderlessSince;
    private string? _saved;

    /// <summary>Reads the cluster that the agent used before its restart. With a damaged file, it chooses as a new agent.</summary>
    public void Load()
    {
        try
        {
            _saved = ReplacedFile.ReadText(disk, FileName, FileBytesMax);
            _used = _saved is null
                ? null
                : UsedCluster.Parse(_saved) ?? throw new StorageException("the file is damaged");
        }
        catch (StorageException failure)
        {
            LogNotLoaded(logger, $"{disk.Description}/{FileName}", failure.Message);
        }
    }

    /// <summary>
    /// Whether the agent may send requests to a server. A new agent does not wait for its first choice, unless it sees
    /// several clusters. Thread-safe.
    /// </summary>
    public bool Uses(ServerMember server) =>
        _used?.MayCall(server)
        ?? ListServers(MemberStatus.Alive)
            .Select(static it => it.RaftClusterId)
            .OfType<RaftClusterId>()
            .Distinct()
            .Count() < 2;

    /// <summary>Starts a new round if the member is a server. Thread-safe and non-blocking.</summary>
    public void MemberChanged(SerfMember member)
    {
        if (member.Tags.GetValueOrDefault("role") == MemberRoles.Server)
        {
            Volatile.Write(ref _rounds, 0);
            _wake.Raise();
        }
    }

    /// <param name="changed">Called when the results of <see cref="Uses"/> may have changed.</param>
    /// <param name="moved">Called afterwards if the agent has chosen among clusters, whose catalog may lack its services.</param>
    public async Task RunAsync(Action changed, Action moved, CancellationToken stopping)
    {
        while (true)
        {
            var servers = new PoolServers(
                ListServers(MemberStatus.Alive, MemberStatus.Leaving),
                ListServers(MemberStatus.Alive, MemberStatus.Leaving, MemberStatus.Failed)
            );

            // An agent that sees no server may itself be cut off, so that time says nothing about its cluster's leader.
            _leaderlessSince = servers.Alive.Count > 0 ? _leaderlessSince : null;
            var hasMoved =
                servers.Alive.Count > 0
                && (await TryReturnAsync(servers, stopping) || await TryMoveAsync(servers, stopping));
            changed();
            if (hasMoved)
            {
                moved();
            }

            await SaveAsync();
            var rounds =
                _used is { } used && servers.Alive.TrueForAll(used.Contains) ? Rounds : RoundsBesideOtherServers;
            await _wake.WaitAsync(rounds.After(Interlocked.Increment(ref _rounds)), stopping);
        }
    }

    private async ValueTask<bool> TryReturnAsync(PoolServers servers, CancellationToken stopping)
    {
        // The cluster is gone for good once gossip has reaped its servers, or an operator has forced them to leave.
        if (_home is null || !servers.All.Exists(_home.Contains))
        {
            _home = null;
            return false;
        }

        if (await RefreshAsync(_home, servers, stopping) is not { } home)
        {
            return false;
        }

        (_used, _home, _leaderlessSince) = (home, null, null);
        LogReturned(logger, Describe(home, servers));
        return true;
    }

    private async ValueTask<bool> TryMoveAsync(PoolServers servers, CancellationToken stopping)
    {
        if (_used is not { } used)
        {
            _used = await _queries.FindLargestAsync(servers.Alive, servers.All, stopping);
            return _used is { } first && !servers.Alive.TrueForAll(first.MayCall);
        }

        var began = time.GetTimestamp();
        if ((ReadFromTags(used, servers) ?? await RefreshAsync(used, servers, stopping)) is { } current)
        {
            (_used, _leaderlessSince) = (current, null);
            return false;
        }

        _leaderlessSince ??= began;
        var hasWaited = time.GetElapsedTime(_leaderlessSince.Value) >= LeaderlessMax;
        var isAlive = servers.Alive.Exists(used.Contains);
        if ((isAlive && !hasWaited) || await FindOtherAsync(used, servers, stopping) is not { } other)
        {
            return false;
        }

        // After a network outage of this agent, gossip can find another cluster's server before it finds the own ones.
        var own = isAlive
            ? Liveness.Running
            : await _queries.CheckLivenessAsync(servers.All.Where(used.Contains), stopping);
        if (own != Liveness.Gone && !hasWaited)
        {
            return false;
        }

        isAlive = own == Liveness.Running;
        (_used, _leaderlessSince) = (other, null);
        _home ??= isAlive ? used : null;
        LogMoved(logger, isAlive ? "has had no leader for 30 seconds" : "has no live server", Describe(other, servers));
        return true;
    }

    /// <summary>Returns the cluster with its current peers if it is the only one, and the tags show that. Otherwise null.</summary>
    private static UsedCluster? ReadFromTags(UsedCluster cluster, PoolServers servers)
    {
        // A failed server counts if it may be a peer, because it then limits the features that the agent accepts.
        var relevant = servers
            .All.Where(it => cluster.Id is not null && !RaftClusterId.AreDifferent(it.RaftClusterId, cluster.Id))
            .Union(servers.Alive)
            .ToList();
        if (!relevant.TrueForAll(cluster.Describes))
        {
            return null;
        }

        return cluster.Id is null
            ? cluster
            : cluster with
            {
                Peers = [.. relevant.Select(static it => it.Id).Distinct()],
            };
    }

    /// <summary>Returns the cluster with its current peers, and with the ID that it may have got. Null if it has no leader.</summary>
    private async ValueTask<UsedCluster?> RefreshAsync(
        UsedCluster cluster,
        PoolServers servers,
        CancellationToken stopping
    )
    {
        // A former peer may have bootstrapped a cluster of its own, so the servers with the expected ID come first.
        var own = servers.Alive.Where(cluster.Contains).OrderBy(it => it.RaftClusterId != cluster.Id);
        if (await _queries.FindServerWithLeaderAsync(own, stopping) is not { } server)
        {
            return null;
        }

        var peers = await _queries.ReadPeersAsync(server, servers.All, stopping) ?? cluster.Peers;
        return new(cluster.Id ?? server.RaftClusterId, peers);
    }

    private async ValueTask<UsedCluster?> FindOtherAsync(
        UsedCluster used,
        PoolServers servers,
        CancellationToken stopping
    )
    {
        var other = await _queries.FindLargestAsync(
            servers.Alive.Where(it => !used.Contains(it)),
            servers.All,
            stopping
        );

        // A rebuilt cluster needs a moment for its first election.
        var isLasting = time.GetElapsedTime(_leaderlessSince ?? 0) >= LeaderlessMax;
        if (other is null && isLasting && !servers.Alive.Exists(used.MayCall) && _warnings.IsDue(out _))
        {
            LogOnlyOtherServers(logger, string.Join(", ", servers.Alive.Select(static it => it.Name)));
        }

        return other;
    }

    private static string Describe(UsedCluster cluster, PoolServers servers) =>
        string.Join(
            ", ",
            from it in servers.Alive
            where cluster.Contains(it)
            select $"{it.Name} at {it.Address.Address}"
        );

    private List<ServerMember> ListServers(params MemberStatus[] statuses) =>
        [
            .. lan
                .View.Members.Where(it => statuses.Contains(it.Status))
                .Select(static it => ServerMember.From(it.Name, it.Address, it.Tags))
                .OfType<ServerMember>(),
        ];

    /// <summary>Saves the agent's own cluster, so that a restart does not make a temporary move permanent.</summary>
    private async ValueTask SaveAsync()
    {
        if ((_home ?? _used)?.Format() is not { } text || text == _saved)
        {
            return;
        }

        try
        {
            await ReplacedFile.WriteAsync(disk, FileName, Encoding.UTF8.GetBytes(text));
            _saved = text;
        }
        catch (StorageException failure)
        {
            if (_warnings.IsDue(out _))
            {
                LogNotSaved(logger, failure.Message);
            }
        }
    }

    [LoggerMessage(
        EventId = 11802,
        Level = LogLevel.Warning,
        Message = "This agent's Raft cluster {Reason}, so the agent now uses the cluster of the servers {Servers}. "
            + "If you did not expect that, see \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md"
    )]
    private static partial void LogMoved(ILogger logger, string reason, string servers);

    [LoggerMessage(
        EventId = 11803,
        Level = LogLevel.Warning,
        Message = "No server of this agent's Raft cluster is alive. The servers {Servers} belong to another cluster, "
            + "which the agent will use as soon as that cluster has a leader"
    )]
    private static partial void LogOnlyOtherServers(ILogger logger, string servers);

    [LoggerMessage(
        EventId = 11804,
        Level = LogLevel.Warning,
        Message = "The agent could not save which Raft cluster it uses, will retry: {Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);

    [LoggerMessage(
        EventId = 11805,
        Level = LogLevel.Information,
        Message = "This agent's own Raft cluster has a leader again, so the agent returns to the servers {Servers}"
    )]
    private static partial void LogReturned(ILogger logger, string servers);

    [LoggerMessage(
        EventId = 11806,
        Level = LogLevel.Warning,
        Message = "The agent could not read which Raft cluster it used, so it chooses one again: file={File} error={Error}"
    )]
    private static partial void LogNotLoaded(ILogger logger, string file, string error);

    /// <param name="All">The servers that are alive or have failed.</param>
    private sealed record PoolServers(List<ServerMember> Alive, List<ServerMember> All);
}
