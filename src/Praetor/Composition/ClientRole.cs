using System.Diagnostics.Metrics;
using System.Globalization;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Agent.Servers;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Composition;

/// <summary>The role of a client: it holds no state and sends every request to a server.</summary>
internal sealed class ClientRole : IAgentRole
{
    private readonly OutgoingCalls _outgoing;
    private readonly ClusterChoice _cluster;

    public ClientRole(
        AgentConfig config,
        IDisk disk,
        AgentPools pools,
        JoinTargets joinTargets,
        ServerPortTls tls,
        ILoggerFactory loggers,
        IMeterFactory meters
    )
    {
        _outgoing = new OutgoingCalls(config, tls, GetLockedKeys, loggers, meters);
        _cluster = new(
            pools.Lan,
            _outgoing.Connections,
            BuildChoiceSettings(config, joinTargets),
            disk,
            TimeProvider.System,
            loggers.CreateLogger<ClusterChoice>()
        );
        RemoteLink = new RemoteServerLink(
            pools.Lan,
            _outgoing.Connections,
            config.Performance.RpcHoldTimeout.ToTimeout(),
            new Random(),
            TimeProvider.System,
            meters,
            loggers.CreateLogger<RemoteServerLink>()
        )
        {
            Uses = _cluster.Uses,
        };
        RemoteLink.LimitCalls(config.Limits.RpcRate, config.Limits.RpcMaxBurst);
        _outgoing.Grpc.AllowsFrequentPings = RemoteLink.IsPraetor;
        Tokens = new TokenResolver(
            config.Acl.Settings,
            new TokenSeams
            {
                NodeName = config.Node.Name,
                Datacenter = config.Node.Datacenter,
                Servers = Link,
                ServersDatacenter = config.Node.Datacenter,
                AgentTokens = new AgentTokens(),
                Time = TimeProvider.System,
                Loggers = loggers,
                Meters = meters,
            }
        );
        Queue = FairQueue.CreateForProcess(
            TimeProvider.System,
            Tokens.IsEnabled ? Tokens.GetClient : null,
            Tokens.Recognize
        );
        Snapshots = CreateSnapshots();
    }

    public FairQueue Queue { get; }

    public IServerLink Link => RemoteLink;

    /// <summary>
    /// Chooses a server and sends calls to it. It is the last link of the <see cref="ServerLinkChain"/>.
    /// </summary>
    public RemoteServerLink RemoteLink { get; }

    /// <summary>Called when the agent has moved to another Raft cluster. It must not block.</summary>
    public Action? ClusterChanged { get; set; }

    public (long State, long Restoring) MeasureState() => default;

    public IRemoteSubscriptions Subscriptions => _outgoing.Grpc;

    public IRemoteServers Remote => _outgoing.Connections;

    // Enough for the programs on one host.
    public RecentReads Reads { get; } = new(countMax: 2048, TimeProvider.System);

    public TokenResolver Tokens { get; }

    public ISnapshotLink Snapshots { get; }

    public ValueTask StartAsync(CancellationToken cancellationToken)
    {
        _cluster.Load();
        return ValueTask.CompletedTask;
    }

    public void Run(Background background, CancellationToken stopping)
    {
        background.Run("server-connections", _outgoing.Connections.RunAsync, stopping);
        background.Run(
            "cluster-choice",
            ending => _cluster.RunAsync(RemoteLink.MembersChanged, Moved, ending),
            stopping
        );
        background.Run("server-choice", RemoteLink.RunAsync, stopping);
        background.Run("server-probes", RemoteLink.RunProbesAsync, stopping);
        background.Run("tokens", Tokens.RunAsync, stopping);
    }

    public void Apply(AgentConfig config)
    {
        _outgoing.Connections.CallTimeout = config.Limits.RpcClientTimeout.ToTimeout();
        RemoteLink.LimitCalls(config.Limits.RpcRate, config.Limits.RpcMaxBurst);
    }

    public void MemberChanged(SerfEvent.Member change)
    {
        RemoteLink.MembersChanged();
        _cluster.MemberChanged(change.Who);
    }

    public bool IsInOwnCluster(ServerMember server) => _cluster.Uses(server);

    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Stats(LocalAgent agent) =>
        new SortedList<string, IReadOnlyDictionary<string, string>>(StringComparer.Ordinal)
        {
            ["consul"] = new SortedList<string, string>(StringComparer.Ordinal)
            {
                ["acl"] = agent.Config.Acl.Enabled ? "enabled" : "disabled",
                ["known_servers"] = RemoteLink.KnownServers.ToString(CultureInfo.InvariantCulture),
                ["server"] = "false",
            },
        };

    public ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken) => ValueTask.CompletedTask;

    public void EndWaits() => RemoteLink.EndWaits();

    public async ValueTask DisposeAsync()
    {
        await _outgoing.DisposeAsync();
        Tokens.Dispose();
        RemoteLink.Dispose();
    }

    private static ChoiceSettings BuildChoiceSettings(AgentConfig config, JoinTargets joinTargets) =>
        new() { EnforcesAcls = config.Acl.Enabled, ResolveJoinAddresses = joinTargets.ResolveAsync };

    private RemoteSnapshots CreateSnapshots() =>
        new(
            new SnapshotDialer(_outgoing.Dialer),
            _outgoing.Connections,
            _ => RpcResult.Success(SnapshotServers()),
            TimeProvider.System
        );

    private void Moved()
    {
        Tokens.ForgetAll();
        ClusterChanged?.Invoke();
    }

    /// <summary>
    /// Lists the live servers for snapshot requests. As with RPCs, a server counts as lost once gossip no longer
    /// reports it as alive.
    /// </summary>
    private IReadOnlyList<SnapshotServer> SnapshotServers() =>
        [
            .. RemoteLink.Servers.Select(server => new SnapshotServer(
                server,
                () => !RemoteLink.Servers.Contains(server)
            )),
        ];

    private LockedKeys GetLockedKeys() => Queue.LockedKeys;
}
