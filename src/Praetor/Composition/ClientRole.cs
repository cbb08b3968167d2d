using System.Diagnostics.Metrics;
using System.Globalization;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Agent.Servers;
using Praetor.Agent.Streaming;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Serf;
using Praetor.Links;
using Praetor.Links.Readers;
using Praetor.Links.Snapshots;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;

namespace Praetor.Composition;

/// <summary>The role of a client: it holds no state and sends every request to a server.</summary>
internal sealed class ClientRole : IAgentRole
{
    private readonly OutgoingCalls _outgoing;
    private readonly RemoteServerLink _link;
    private readonly ServiceViews _views;
    private readonly SharingMetrics _sharing;
    private readonly StaleReads? _stale;

    public ClientRole(
        AgentConfig config,
        AgentPools pools,
        ServerPortTls tls,
        ILoggerFactory loggers,
        IMeterFactory meters
    )
    {
        _outgoing = new OutgoingCalls(config, tls, loggers, meters);
        _link = new RemoteServerLink(
            pools.Lan,
            _outgoing.Connections,
            config.Performance.RpcHoldTimeout.ToTimeout(),
            new Random(),
            TimeProvider.System,
            meters,
            loggers.CreateLogger<RemoteServerLink>()
        );
        _link.LimitCalls(config.Limits.RpcRate, config.Limits.RpcMaxBurst);
        Tokens = new TokenResolver(
            config.Acl.Settings,
            new TokenSeams
            {
                NodeName = config.Node.Name,
                Datacenter = config.Node.Datacenter,
                Servers = _link,
                ServersDatacenter = config.Node.Datacenter,
                AgentTokens = new AgentTokens(),
                Time = TimeProvider.System,
                Loggers = loggers,
                Meters = meters,
            }
        );
        Queue = FairQueue.OfProcess(isServer: false, TimeProvider.System, Tokens.IsEnabled ? Tokens.ClientOf : null);
        _sharing = new SharingMetrics(meters);
        var calls = CallsOf(config);
        _views = new ServiceViews(
            calls,
            () => _link.ServersForSubscriptions,
            _outgoing.Grpc,
            config.Http.QueryWaits,
            new Random(),
            TimeProvider.System,
            loggers.CreateLogger<ServiceViews>()
        );
        _stale = config.Performance is { SharesReads: true, UsesStreams: true }
            ? new StaleReads(calls, _views, config.Node.Datacenter, _sharing, TimeProvider.System)
            {
                TokenCheckAgeMax = StaleReads.TokenCheckAgeMaxOf(config.Acl.Settings),
            }
            : null;
        Link = config.Performance.UsesStreams ? new StreamedHealth(_stale ?? calls, _views.WaitAsync) : calls;
        Snapshots = new RemoteSnapshots(
            new SnapshotDialer(_outgoing.Dialer),
            _outgoing.Connections,
            _ => RpcResult.Of(SnapshotServers()),
            TimeProvider.System
        );
    }

    public FairQueue Queue { get; }

    public IServerLink Link { get; }

    public IRemoteServers Remote => _outgoing.Connections;

    // For the programs of one machine.
    public RecentReads Reads { get; } = new(countMax: 2048, TimeProvider.System);

    public TokenResolver Tokens { get; }

    public ISnapshotLink Snapshots { get; }

    public ValueTask StartAsync(CancellationToken cancellationToken) => ValueTask.CompletedTask;

    public void Run(Background background, CancellationToken stopping)
    {
        background.Run("server-connections", _outgoing.Connections.RunAsync, stopping);
        background.Run("server-choice", _link.RunAsync, stopping);
        background.Run("tokens", Tokens.RunAsync, stopping);
        background.Run("service-views", _views.RunAsync, stopping);
        if (_stale is not null)
        {
            background.Run("stale-reads", _stale.RunAsync, stopping);
        }
    }

    public void Apply(AgentConfig config)
    {
        _outgoing.Connections.CallTimeout = config.Limits.RpcClientTimeout.ToTimeout();
        _link.LimitCalls(config.Limits.RpcRate, config.Limits.RpcMaxBurst);
    }

    public void MemberChanged(SerfEvent.Member change) => _link.MembersChanged();

    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Stats(LocalAgent agent) =>
        new SortedList<string, IReadOnlyDictionary<string, string>>(StringComparer.Ordinal)
        {
            ["consul"] = new SortedList<string, string>(StringComparer.Ordinal)
            {
                ["acl"] = agent.Config.Acl.Enabled ? "enabled" : "disabled",
                ["known_servers"] = _link.KnownServers.ToString(CultureInfo.InvariantCulture),
                ["server"] = "false",
            },
        };

    public ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken) => ValueTask.CompletedTask;

    public void EndWaits()
    {
        _views.EndWaits();
        _link.EndWaits();
    }

    public async ValueTask DisposeAsync()
    {
        await _outgoing.DisposeAsync();
        Tokens.Dispose();
        _views.Dispose();
        _link.Dispose();
        _sharing.Dispose();
    }

    private IServerLink CallsOf(AgentConfig config) =>
        config.Performance.SharesReads
            ? new SharedCalls(
                _link,
                _link.Current,
                config.Http.QueryWaits,
                new Jitter(new Random()),
                _sharing,
                TimeProvider.System
            )
            : _link;

    /// <summary>
    /// The servers that are alive. As for calls, a server is lost when gossip no longer reports it as alive.
    /// </summary>
    private IReadOnlyList<SnapshotServer> SnapshotServers() =>
        [.. _link.Servers.Select(server => new SnapshotServer(server, () => !_link.Servers.Contains(server)))];
}
