using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Platform.Ids;
using Praetor.Platform.Loops;
using Praetor.Platform.Network;

namespace Praetor.Composition;

/// <summary>Opens the agent's gossip pools, and runs their event loops and join loops.</summary>
internal sealed class NodePools(AgentConfig config, ILoggerFactory loggers, IMeterFactory meters)
{
    // With -dev, the election timeout is one second, and the first join can take longer on a busy host.
    private static readonly TimeSpan LoneSearchMin = TimeSpan.FromSeconds(3);

    /// <summary>Opens the pools' sockets.</summary>
    /// <exception cref="StartException">An address is in use, or does not belong to this host.</exception>
    /// <exception cref="StorageException">The disk fails, or holds invalid data.</exception>
    public async ValueTask<AgentPools> OpenAsync(string nodeId, IDisk disk)
    {
        var descriptors = ConnectionDescriptors.CreateLimit(loggers);
        try
        {
            return await AgentPools.OpenAsync(
                config,
                nodeId,
                new PoolWorld
                {
                    Bind = address => SocketTransport.Bind(address, TimeProvider.System, descriptors),
                    Names = new SystemResolver(),
                    Disk = disk,
                    Time = TimeProvider.System,
                    Threads = new DedicatedThreads(),
                    Random = new Random(),
                    Entropy = new SystemEntropy(),
                    Loggers = loggers,
                    Meters = meters,
                }
            );
        }
        catch (TransportException taken)
        {
            throw new StartException($"Failed to create memberlist: {taken.Message}");
        }
    }

    /// <summary>Creates a server's search for an existing cluster, which <see cref="RunJoins"/> runs.</summary>
    public ClusterSearch CreateSearch(AgentPools pools)
    {
        // A server with bootstrap_expect above 1 cannot bootstrap before its joins have succeeded.
        var timeout = ServerRole.ComputeElectionTimeout(config);
        var duration = config.Node.BootstrapExpect == 0 && timeout < LoneSearchMin ? LoneSearchMin : timeout;
        return new(
            pools.Lan,
            config.Join.RetryJoin,
            duration,
            TimeProvider.System,
            loggers.CreateLogger<ClusterSearch>()
        );
    }

    public JoinTargets CreateJoinTargets(AgentPools pools) =>
        new(pools, config.Join.RetryJoin, JoinDiscovery.FindAsync, loggers.CreateLogger<JoinTargets>());

    /// <summary>Forwards the events of the pools to the role and to the local agent.</summary>
    public void RunEvents(
        AgentPools pools,
        IAgentRole role,
        LocalAgent agent,
        Background background,
        CancellationToken stopping
    )
    {
        Action<SerfEvent.Member> memberChanged = role.MemberChanged;
        if (role is ClientRole client)
        {
            client.ClusterChanged = agent.ServerJoined;
        }

        if (pools.Wan is { } wan)
        {
            var flood = new WanFlood(
                pools.Lan,
                wan,
                config.Node.Datacenter,
                TimeProvider.System,
                loggers.CreateLogger<WanFlood>()
            );
            memberChanged += _ => flood.MembersChanged();
            background.Run("wan flood", flood.RunAsync, stopping);
            var wanEvents = new PoolEventLoop(wan, static _ => { }, static () => { }, static _ => { });
            background.Run("wan events", wanEvents.RunAsync, stopping);
        }

        var lanEvents = new PoolEventLoop(pools.Lan, memberChanged, agent.ServerJoined, agent.Events.Receive);
        background.Run("lan events", lanEvents.RunAsync, stopping);
    }

    /// <summary>Joins the members that the configuration names.</summary>
    /// <param name="pools">The pools.</param>
    /// <param name="role">Tells whether this agent is a server that has a leader.</param>
    /// <param name="onJoined">
    /// Called after the agent has joined the LAN pool, or if no join addresses are configured.
    /// </param>
    /// <param name="onFailed">Called when the last permitted attempt failed.</param>
    /// <param name="background">Owns the loops.</param>
    /// <param name="stopping">Stops the loops.</param>
    public void RunJoins(
        AgentPools pools,
        IAgentRole role,
        Action onJoined,
        Action<string> onFailed,
        Background background,
        CancellationToken stopping
    )
    {
        var join = config.Join;
        var lan = Loop(pools.Lan, "LAN", new JoinSettings(join.RetryJoin, join.RetryInterval, join.RetryMax));
        background.Run("join LAN", JoinLanAsync, stopping);
        if (role is ServerRole { Search: var search })
        {
            background.Run(
                "cluster search",
                ending => search.RunAsync(HasLostServers, JoinDiscovery.FindAsync, ending),
                stopping
            );
        }

        if (pools.Wan is { } wan)
        {
            var loop = Loop(wan, "WAN", new JoinSettings(join.RetryJoinWan, join.RetryIntervalWan, join.RetryMaxWan));
            background.Run("join WAN", loop.RunAsync, stopping);
        }

        JoinLoop Loop(GossipPool pool, string label, JoinSettings settings) =>
            new(
                pool,
                label,
                settings,
                JoinDiscovery.FindAsync,
                TimeProvider.System,
                onFailed,
                loggers.CreateLogger<JoinLoop>()
            );

        async Task JoinLanAsync(CancellationToken ending)
        {
            if (await lan.RunAsync(ending))
            {
                onJoined();
                await lan.RejoinAsync(HasLostServers, ending);
            }
        }

        // The only server of a cluster is its own leader, and needs no other server.
        bool HasLostServers() => !pools.HasOtherServers && role is not ServerRole { KnowsLeader: true };
    }
}
