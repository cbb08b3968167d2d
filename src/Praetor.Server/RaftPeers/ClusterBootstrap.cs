using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Bootstraps the Raft cluster of a new datacenter once <see cref="ServerSettings.BootstrapExpect"/> servers have found
/// each other through gossip. Runs until this server has a Raft log, or finds an existing cluster.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>
/// Wait until the agent has searched for an existing cluster, enough servers are alive, their settings do not conflict
/// (<see cref="BootstrapStep"/>), and the list of servers has settled.
/// </item>
/// <item>
/// Ask each server for its Raft peers. If any server has peers, wait until the leader of that cluster adds this server.
/// A second cluster would accept conflicting writes. Only the replacement of an only server keeps asking, and goes on
/// when that server has been gone for 15 seconds.
/// </item>
/// <item>Otherwise write the initial configuration. Each server writes the same one independently.</item>
/// </list>
/// </remarks>
internal sealed partial class ClusterBootstrap(
    RaftNode raft,
    RaftServer local,
    ServerSeams seams,
    ServerSettings settings,
    ILogger<ClusterBootstrap> logger
)
{
    // Polling cannot miss an event, and it runs only until the cluster exists.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // A single server waits for its rejoin, which takes a few milliseconds.
    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(20);

    // As in Consul, the retries follow after 1, 2, 4, 8 and 16 s.
    private const int AttemptsMax = 6;
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(16));

    // Longer than a usual restart of the old server.
    private static readonly TimeSpan ReplacementDelay = TimeSpan.FromSeconds(15);

    // When a server with a log last responded, or null if none has.
    private long? _clusterSeenAt;
    private BootstrapStep _last = new BootstrapStep.Wait();
    private int _unchangedRounds;

    public async Task RunAsync(CancellationToken stopping)
    {
        if (HasLog)
        {
            await ResumeAsync(stopping);
            return;
        }

        if (settings.BootstrapExpect == 0)
        {
            return;
        }

        while (!HasLog)
        {
            var step = Next();
            if (step is BootstrapStep.QueryServers send && IsSettled(send) && await TryBootstrapAsync(send, stopping))
            {
                return;
            }

            if (step is BootstrapStep.Reject rejection && step != _last)
            {
                LogRejected(logger, rejection.Reason, rejection.Member);
            }

            _last = step;
            await Task.Delay(Interval, seams.Time, stopping);
        }

        // The leader usually adds a server before that server has queried the Raft peers.
        var leader = raft.View.Leader?.Id;
        LogAddedToCluster(logger, ListServers().FirstOrDefault(it => it.Id == leader)?.Name ?? "a leader");
    }

    /// <summary>Lets a server that is the only voter in its log elect itself when the search is over.</summary>
    private async Task ResumeAsync(CancellationToken stopping)
    {
        if (settings.BootstrapExpect > 0)
        {
            LogHasLog(logger);
        }

        while (!seams.HasSearched())
        {
            await Task.Delay(SearchInterval, seams.Time, stopping);
        }

        raft.StopWaitingForLeader();
    }

    /// <summary>
    /// Whether the search is over, and the servers have been the same for long enough. For a server that bootstraps
    /// alone, the delay begins after the search, which would otherwise hide it.
    /// </summary>
    private bool IsSettled(BootstrapStep.QueryServers send)
    {
        var hasSearched = seams.HasSearched();
        _unchangedRounds =
            IsSame(send, _last) && (hasSearched || settings.BootstrapExpect > 1) ? _unchangedRounds + 1 : 0;
        return hasSearched && Interval * _unchangedRounds >= send.Delay;
    }

    private bool HasLog => raft.View.LastLog > default(LogIndex);

    private IReadOnlyList<GossipServer> ListServers() => GossipServer.From(seams.Lan.View.Members, settings.Datacenter);

    private BootstrapStep Next() => BootstrapStep.Next(ListServers(), local, settings.BootstrapExpect);

    /// <summary>Bootstraps the cluster unless it exists. Returns true if this server has nothing more to do.</summary>
    private async ValueTask<bool> TryBootstrapAsync(BootstrapStep.QueryServers send, CancellationToken stopping)
    {
        var responses = await Task.WhenAll(send.Servers.Select(it => RequestAsync(it, stopping).AsTask()));
        if (
            Array.Find(responses, it => it.Peers > 1 || (it.Peers == 1 && settings.BootstrapExpect > 1)) is
            { Member: { } member }
        )
        {
            LogClusterExists(logger, member.Name);
            return true;
        }

        if (WaitsForOnlyServer(responses))
        {
            return false;
        }

        // A server that did not respond may belong to a cluster. If a server joined or left meanwhile, the servers
        // would write different configurations.
        if (!responses.All(static it => it.IsKnown) || !IsSame(send, Next()))
        {
            return false;
        }

        LogBootstraps(logger, string.Join(',', send.Configuration.Servers.Select(static it => it.Address)));
        var status = await raft.BootstrapAsync(send.Configuration, stopping);
        if (status != ClusterChangeStatus.Done)
        {
            LogNotBootstrapped(logger, status);
        }

        return status == ClusterChangeStatus.Done;
    }

    /// <summary>
    /// A leader adds no second server in bootstrap mode. A deployment that starts the replacement of an only server
    /// first would therefore leave the datacenter without a leader.
    /// </summary>
    private bool WaitsForOnlyServer(PeersResponse[] responses)
    {
        if (Array.Find(responses, static it => it.Peers == 1) is { Member: { } member })
        {
            if (_clusterSeenAt is null)
            {
                LogOnlyServerExists(logger, member.Name);
            }

            _clusterSeenAt = seams.Time.GetTimestamp();
        }

        return _clusterSeenAt is { } seenAt && seams.Time.GetElapsedTime(seenAt) < ReplacementDelay;
    }

    /// <summary>Asks a server for its Raft peers, and retries after errors.</summary>
    private async ValueTask<PeersResponse> RequestAsync(GossipServer member, CancellationToken stopping)
    {
        var request = new DCSpecificRequest { Datacenter = settings.Datacenter, AllowStale = true };
        for (var attempt = 1; ; attempt++)
        {
            var result = await seams.Remote.CallAsync(member.Server.Address, StatusMethods.Peers, request, stopping);
            if (result.TryGet(out var peers, out var error))
            {
                return new PeersResponse(member, IsKnown: true, peers?.Count ?? 0);
            }

            if (attempt == AttemptsMax || HasLog || !ListServers().Any(it => it.IsAlive && it.Id == member.Id))
            {
                LogGaveUp(logger, member.Name, error.Text);
                return new PeersResponse(member, IsKnown: false, Peers: 0);
            }

            var pause = Retries.After(attempt);
            LogNoResponse(logger, member.Name, pause, error.Text);
            await Task.Delay(pause, seams.Time, stopping);
        }
    }

    private static bool IsSame(BootstrapStep.QueryServers before, BootstrapStep now) =>
        now is BootstrapStep.QueryServers query
        && query.Configuration.Equals(before.Configuration)
        && query.Servers.Select(static it => it.Id).SequenceEqual(before.Servers.Select(static it => it.Id));

    private sealed record PeersResponse(GossipServer Member, bool IsKnown, int Peers);

    [LoggerMessage(LogLevel.Information, "Raft data found, disabling bootstrap mode")]
    private static partial void LogHasLog(ILogger logger);

    [LoggerMessage(LogLevel.Error, "{Reason}: member={Member}")]
    private static partial void LogRejected(ILogger logger, string reason, string member);

    [LoggerMessage(
        LogLevel.Information,
        "Existing Raft peers reported by {Server}, disabling bootstrap mode. Its leader will add this server. "
            + "To start a new cluster instead, stop that cluster's servers, and restart this server"
    )]
    private static partial void LogClusterExists(ILogger logger, string server);

    [LoggerMessage(
        LogLevel.Information,
        "Existing Raft peers reported by {Server}, which is the only server of its cluster. Unless that server "
            + "adds this server, this server starts an empty cluster 15 seconds after that server has stopped"
    )]
    private static partial void LogOnlyServerExists(ILogger logger, string server);

    [LoggerMessage(
        LogLevel.Information,
        "Existing Raft peers reported by {Server}, disabling bootstrap mode. This server is already one of those peers"
    )]
    private static partial void LogAddedToCluster(ILogger logger, string server);

    [LoggerMessage(LogLevel.Information, "Found expected number of peers, attempting bootstrap: addresses={Addresses}")]
    private static partial void LogBootstraps(ILogger logger, string addresses);

    [LoggerMessage(LogLevel.Warning, "Failed to bootstrap cluster: status={Status}")]
    private static partial void LogNotBootstrapped(ILogger logger, ClusterChangeStatus status);

    [LoggerMessage(
        LogLevel.Error,
        "Failed to confirm peer status for server, will retry once the other servers have responded: "
            + "server={Server} error={Error}. Its server port must be reachable from this server"
    )]
    private static partial void LogGaveUp(ILogger logger, string server, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to confirm peer status for server, will retry: server={Server} retry_after={Pause} error={Error}"
    )]
    private static partial void LogNoResponse(ILogger logger, string server, TimeSpan pause, string error);
}
