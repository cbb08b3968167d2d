using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Server.Leadership;
using Praetor.Server.RaftPeers;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Autopilot;

/// <summary>
/// Runs on the leader to monitor the Raft peers, promote new servers to voters and remove dead servers, following
/// <see cref="AutopilotRules"/>. Only <see cref="RaftPeersLoop"/> calls it, but any thread may read <see cref="Health"/>.
/// </summary>
internal sealed partial class AutopilotDuty(
    RaftNode raft,
    ServerId local,
    GossipPool lan,
    GossipPool? wan,
    StateStore store,
    ProgressReader progress,
    LeaderMetrics metrics,
    TimeProvider time,
    ILogger<AutopilotDuty> logger
)
{
    // Consul's intervals.
    private static readonly TimeSpan HealthInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CleanupInterval = TimeSpan.FromSeconds(10);

    private volatile ClusterHealth? _health;
    private TimeSpan? _began;
    private TimeSpan _nextHealth;
    private TimeSpan _nextCleanup;

    /// <summary>The health of the Raft peers, or null if this server is not the leader.</summary>
    public ClusterHealth? Health => _health;

    /// <summary>The time of the next health check.</summary>
    public TimeSpan NextDue => _nextHealth;

    /// <summary>Forgets the health of the servers; called when the leadership ends.</summary>
    public void Reset() => (_health, _began, _nextHealth) = (null, null, TimeSpan.Zero);

    /// <summary>Runs the health check and the cleanup if they are due.</summary>
    public async ValueTask RoundAsync(
        IReadOnlyList<GossipServer> members,
        TimeSpan now,
        CancellationToken cancellationToken
    )
    {
        // The configuration can be missing until the leader's first round has written it.
        if (now < _nextHealth || store.View().AutopilotConfig(null).Value is not { } config)
        {
            return;
        }

        if (_began is not { } began)
        {
            _began = began = now;
            _nextCleanup = now + CleanupInterval;
        }

        _nextHealth = now + HealthInterval;

        // Send a heartbeat to every follower, so that the reported last contact usually shows the connection's latency.
        // It would otherwise include the heartbeat interval, and trigger the alerts of Consul's users.
        if (raft.View.Configuration.Servers is not [_])
        {
            await raft.ReadIndexAsync(cancellationToken);
        }

        var raftPeers = raft.View.Configuration;
        var input = new AutopilotInput
        {
            Config = config,
            RaftPeers = raftPeers,
            Leader = local,
            Members = members,
            Progress = await progress.ReadAsync(raftPeers, cancellationToken),
            ReplayFloor = store.View().ClusterVersion.LoweredAt,
            Led = now - began,
            Now = now,
            Date = GoTime.From(time.GetUtcNow()),
        };
        var health = AutopilotRules.Health(input, _health);
        _health = health;
        foreach (var follower in health.Servers.Where(it => it.Server.Id != local))
        {
            metrics.FollowerResponded(follower.Progress.LastContact?.ToTimeSpan());
        }

        foreach (var server in AutopilotRules.Suffrages(input, health))
        {
            await ChangeSuffrageAsync(server, cancellationToken);
        }

        if (now >= _nextCleanup)
        {
            _nextCleanup = now + CleanupInterval;
            foreach (var dead in AutopilotRules.Dead(input, health))
            {
                await RemoveAsync(dead, cancellationToken);
            }

            foreach (var former in members.Where(it => config.CleanupDeadServers && IsFailedFormerPeer(it)))
            {
                await TryForceLeaveAsync(former, cancellationToken);
            }
        }
    }

    private async ValueTask ChangeSuffrageAsync(RaftServer server, CancellationToken cancellationToken)
    {
        LogChangesSuffrage(logger, server.Id, server.Address, server.Suffrage);
        var status = await raft.PutServerAsync(server, cancellationToken);
        if (status != ClusterChangeStatus.Done)
        {
            LogNotChanged(logger, server.Id, server.Address, status);
        }
    }

    private async ValueTask RemoveAsync(ServerHealth dead, CancellationToken cancellationToken)
    {
        var (id, address, _) = dead.Server;
        if (dead.Member is not { } member)
        {
            LogRemovesStale(logger, id, address);
        }
        else if (await TryForceLeaveAsync(member, cancellationToken))
        {
            return;
        }
        else
        {
            LogKeepsNode(logger, member.Name, id, address);
        }

        var status = await raft.RemoveServerAsync(id, cancellationToken);
        if (status != ClusterChangeStatus.Done)
        {
            LogNotChanged(logger, id, address, status);
        }
    }

    /// <summary>Whether the member may have been kept for its sessions, by this leader or by an earlier one.</summary>
    private bool IsFailedFormerPeer(GossipServer member) =>
        member.Status == MemberStatus.Failed
        && raft.View.Configuration.Find(member.Id) is null
        && raft.Identity.HasBeenPeer(member.Id);

    /// <summary>
    /// Once the member has left, the reconcilers remove it from the Raft peers and from the catalog. That ends its
    /// sessions, so nothing is done while a lock holder may rely on the TTL of one.
    /// </summary>
    private async ValueTask<bool> TryForceLeaveAsync(GossipServer member, CancellationToken cancellationToken)
    {
        if (store.View().HasTtlOnlySession(member.Name))
        {
            return false;
        }

        LogRemovesFailed(logger, member.Name, member.Id, member.Address);
        await lan.ForceLeaveAsync(member.Name, prune: false, cancellationToken);
        if (wan?.View.Find($"{member.Name}.{member.Server.Address.Datacenter}") is { } inWan)
        {
            await wan.ForceLeaveAsync(inWan.Name, prune: false, cancellationToken);
        }

        return true;
    }

    [LoggerMessage(
        LogLevel.Information,
        "removing failed server from the Raft configuration. Its node stays in the catalog until its sessions with a TTL have expired: name={Name} id={Id} address={Address}"
    )]
    private static partial void LogKeepsNode(ILogger logger, string name, ServerId id, string address);

    [LoggerMessage(
        LogLevel.Information,
        "autopilot is changing the voting status of a server: id={Id} address={Address} suffrage={Suffrage}"
    )]
    private static partial void LogChangesSuffrage(ILogger logger, ServerId id, string address, Suffrage suffrage);

    [LoggerMessage(
        LogLevel.Information,
        "Attempting removal of failed server node: name={Name} id={Id} address={Address}"
    )]
    private static partial void LogRemovesFailed(ILogger logger, string name, ServerId id, string address);

    [LoggerMessage(
        LogLevel.Information,
        "removing stale server, which is not a member of the cluster and does not respond: id={Id} address={Address}"
    )]
    private static partial void LogRemovesStale(ILogger logger, ServerId id, string address);

    [LoggerMessage(
        LogLevel.Warning,
        "autopilot failed to change the Raft configuration, will retry: id={Id} address={Address} status={Status}"
    )]
    private static partial void LogNotChanged(ILogger logger, ServerId id, string address, ClusterChangeStatus status);
}
