using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Decides which servers of the gossip pool a client agent uses: those of one Raft cluster, if its leader admits them.
/// The agent moves only to a newer cluster that has a leader, and only while no server of its own cluster is alive.
/// See docs/decisions/0022-a-raft-cluster-id.md.
/// </summary>
/// <remarks>The agent sends no request for this while all servers announce its cluster's ID, or none announces an ID.</remarks>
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

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    // Gossip does not announce an election or a new Raft peer. Both usually follow soon after a change of the members.
    private static readonly Backoff Rounds = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(20));

    private readonly WakeSignal _wake = new(time);
    private readonly RateLimitedLog _warnings = new(time, TimeSpan.FromMinutes(1));
    private volatile UsedCluster _used = new(Id: null, []);
    private string? _saved;
    private int _rounds;

    /// <summary>Reads the cluster that the agent used before its restart.</summary>
    /// <exception cref="StorageException">The disk fails, or the file is damaged.</exception>
    public void Load()
    {
        _saved = ReplacedFile.ReadText(disk, FileName, FileBytesMax);
        if (_saved is not null)
        {
            _used =
                UsedCluster.Parse(_saved)
                ?? throw new StorageException(
                    $"{disk.Description}/{FileName} does not begin with a Raft cluster ID. Delete the file"
                );
        }
    }

    /// <summary>Reads the ID that a client agent has saved; null if there is none.</summary>
    internal static RaftClusterId? ReadSavedId(IDisk disk) =>
        UsedCluster.Parse(ReplacedFile.ReadText(disk, FileName, FileBytesMax) ?? "")?.Id;

    /// <summary>Whether the agent may send requests to a server. Thread-safe.</summary>
    public bool Uses(ServerMember server) => _used.Contains(server);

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
    public async Task RunAsync(Action changed, CancellationToken stopping)
    {
        while (true)
        {
            var before = _used.Id;
            _used = await ChooseAsync(stopping);
            changed();
            if (before is not null && _used.Id is { } id && id != before)
            {
                LogMoved(logger, before.Text, id.Text);
            }

            await SaveAsync();

            await _wake.WaitAsync(Rounds.After(Interlocked.Increment(ref _rounds)), stopping);
        }
    }

    private async ValueTask<UsedCluster> ChooseAsync(CancellationToken stopping)
    {
        var alive = ListServers(MemberStatus.Alive, MemberStatus.Leaving);
        if (alive.Count == 0)
        {
            return _used;
        }

        if (_used.Id is not { } id)
        {
            return await ChooseFirstAsync(alive, stopping);
        }

        if (alive.Exists(Uses))
        {
            return await UpdatePeersAsync(id, alive, stopping);
        }

        var newer = await FindNewestAsync(alive.Where(_used.MayMoveTo), stopping);
        // A rebuilt cluster needs a moment for its first election.
        if (newer is null && Rounds.After(Volatile.Read(ref _rounds)) > CallTimeout && _warnings.IsDue(out _))
        {
            LogOnlyOtherServers(logger, id.Text, string.Join(", ", alive.Select(static it => it.Name)));
        }

        return newer ?? _used;
    }

    /// <summary>Chooses a cluster for a new agent, or for an agent whose servers have had no cluster ID so far.</summary>
    private async ValueTask<UsedCluster> ChooseFirstAsync(List<ServerMember> alive, CancellationToken stopping)
    {
        var familiar = alive.FindAll(it => _used.Peers.Contains(it.Id));
        if (
            alive.DistinctBy(static it => it.RaftClusterId).ToList() is [{ RaftClusterId: var only }]
            && alive.Exists(Uses)
        )
        {
            // A later server does not become familiar, because a starting server of any cluster announces no ID.
            var isChosen = only is null ? familiar.Count == 0 : await ConfirmsIdAsync(alive, stopping);
            return isChosen ? new(only, [.. alive.Select(static it => it.Id)]) : _used;
        }

        if (await FindNewestAsync(familiar, stopping) is { } upgraded)
        {
            return upgraded;
        }

        if (await FindNewestAsync(alive, stopping) is not { } newest)
        {
            return _used;
        }

        // The familiar servers may be a working cluster of Consul or 1.0.0-rc.2, which a rehearsal must not replace.
        // Without a leader, they may be in an election. But one of several is more likely a forgotten server.
        var isOwnWorking =
            !familiar.Exists(newest.Contains)
            && (2 * familiar.Count > _used.Peers.Count || await ReadPeersAsync(familiar, stopping) is not null);
        return isOwnWorking ? _used : newest;
    }

    private async ValueTask<UsedCluster> UpdatePeersAsync(
        RaftClusterId id,
        List<ServerMember> alive,
        CancellationToken stopping
    )
    {
        var isAdmitted = ListServers(MemberStatus.Alive, MemberStatus.Leaving, MemberStatus.Failed)
            .Where(it => !RaftClusterId.AreDifferent(it.RaftClusterId, id))
            .ToLookup(it => it.IsAdmittedByTags(id), static it => it.Id);
        var peers = isAdmitted[false].Any() ? await ReadPeersAsync(alive.Where(Uses), stopping) ?? _used.Peers : [];
        return new(id, [.. peers.Union(isAdmitted[true])]);
    }

    /// <summary>Returns the newest cluster of these servers that has an ID and a leader, or null.</summary>
    private async ValueTask<UsedCluster?> FindNewestAsync(IEnumerable<ServerMember> servers, CancellationToken stopping)
    {
        foreach (
            var cluster in servers
                .GroupBy(static it => it.RaftClusterId)
                .OrderByDescending(static it => it.Key?.Text, StringComparer.Ordinal)
        )
        {
            if (
                cluster.Key is not null
                && await ConfirmsIdAsync(cluster, stopping)
                && await ReadPeersAsync(cluster, stopping) is { } peers
            )
            {
                return new(cluster.Key, peers);
            }
        }

        return null;
    }

    /// <summary>
    /// Whether one of the servers confirms the cluster ID in its tags. Any holder of the gossip key can forge a tag, and
    /// an agent that saved a forged newer ID would reject its real cluster for good.
    /// </summary>
    private async ValueTask<bool> ConfirmsIdAsync(IEnumerable<ServerMember> servers, CancellationToken stopping)
    {
        foreach (var server in servers)
        {
            var result = await CallDeadline.RunAsync(
                ended => remote.CallAsync(server.Address, StatusMethods.RaftStats, EmptyRequest.Empty, ended),
                CallTimeout,
                time,
                stopping
            );
            if (result.TryGet(out var reply, out _) && reply.RaftClusterID == server.RaftClusterId?.Text)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Reads the node IDs of the Raft peers from a server that has a leader. Returns null if none has one.</summary>
    private async ValueTask<IReadOnlyList<string>?> ReadPeersAsync(
        IEnumerable<ServerMember> servers,
        CancellationToken stopping
    )
    {
        foreach (var server in servers.OrderByDescending(static it => it.IsPraetor))
        {
            // Without a token, Consul reveals only the addresses of its peers.
            var method = server.IsPraetor ? StatusMethods.RaftServerIds : StatusMethods.Peers;
            if (
                await QueryAsync(server, StatusMethods.Leader, stopping) is { Length: > 0 }
                && await QueryAsync(server, method, stopping) is { Count: > 0 } peers
            )
            {
                return server.IsPraetor
                    ? peers
                    :
                    [
                        .. ListServers(MemberStatus.Alive, MemberStatus.Failed)
                            .Where(it => peers.Contains(it.Address.Address))
                            .Select(static it => it.Id),
                    ];
            }
        }

        return null;
    }

    /// <summary>Returns null after an error. The next round tries again, and other requests report a failing server.</summary>
    private async ValueTask<TReply?> QueryAsync<TReply>(
        ServerMember server,
        RpcMethod<DCSpecificRequest, TReply> method,
        CancellationToken stopping
    )
    {
        var request = new DCSpecificRequest { Datacenter = server.Address.Datacenter, AllowStale = true };
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server.Address, method, request, ended),
            CallTimeout,
            time,
            stopping
        );
        return result.TryGet(out var reply, out _) ? reply : default;
    }

    private List<ServerMember> ListServers(params MemberStatus[] statuses) =>
        [
            .. lan
                .View.Members.Where(it => statuses.Contains(it.Status))
                .Select(static it => ServerMember.From(it.Name, it.Address, it.Tags))
                .OfType<ServerMember>(),
        ];

    private async ValueTask SaveAsync()
    {
        var text = _used.Format();
        if (text == _saved || _used.Peers.Count == 0)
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
        Level = LogLevel.Information,
        Message = "No server of the Raft cluster {Old} is alive. This agent now uses the newer cluster {Newer}"
    )]
    private static partial void LogMoved(ILogger logger, string old, string newer);

    [LoggerMessage(
        EventId = 11803,
        Level = LogLevel.Warning,
        Message = "No server of this agent's Raft cluster {Id} is alive. The agent does not use the servers {Servers}, "
            + "because they do not belong to a newer cluster with a leader. "
            + "See \"Move a client agent to an older cluster\" in docs/howto/recover-a-cluster.md"
    )]
    private static partial void LogOnlyOtherServers(ILogger logger, string id, string servers);

    [LoggerMessage(
        EventId = 11804,
        Level = LogLevel.Warning,
        Message = "The agent could not save which Raft cluster it uses, will retry: {Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);
}
