using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent.AgentCommands;
using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Caching;
using Praetor.Agent.Checks;
using Praetor.Agent.Coordinates;
using Praetor.Agent.Drains;
using Praetor.Agent.Events;
using Praetor.Agent.Leaves;
using Praetor.Agent.Local;
using Praetor.Agent.Membership;
using Praetor.Agent.Persistence;
using Praetor.Agent.Proxies;
using Praetor.Agent.Registration;
using Praetor.Agent.RemoteExecution;
using Praetor.Agent.Telemetry;
using Praetor.Agent.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.Coordinates;
using Praetor.ServerCalls;

namespace Praetor.Agent;

/// <summary>
/// The part of an agent that servers and client agents have in common: its services and checks, the loops that run the
/// checks and write both to the catalog, and the gossip pools. HTTP, DNS and the executable call it, and reach a server
/// through it.
/// </summary>
public sealed class LocalAgent
{
    private readonly AgentSeams _seams;
    private readonly CheckRunner _runner;
    private readonly AliasChecks _aliases;
    private readonly AntiEntropyLoop _antiEntropy;
    private readonly ProxyConfigLoop _proxies;
    private readonly SidecarLeaves _sidecarLeaves;
    private readonly ExposedCheckLoop _exposed;
    private readonly ServiceReaper _reaper;
    private readonly CoordinateSync _coordinates;
    private readonly RemoteExecutor _remoteExecutor;
    private readonly AgentCommandLoop _agentCommands;
    private volatile AgentConfig _config;

    /// <summary>Creates the agent without starting its loops.</summary>
    /// <param name="config">Its configuration.</param>
    /// <param name="nodeId">Its node's UUID.</param>
    /// <param name="seams">The clock, the disk, the link to a server and so on.</param>
    public LocalAgent(AgentConfig config, string nodeId, AgentSeams seams)
    {
        _config = config;
        _seams = seams;
        NodeId = nodeId;
        TokenStore = new AgentTokenStore(seams.Tokens.AgentTokens, seams.Disk, Logger<AgentTokenStore>());
        TokenStore.Load(config.Acl);
        TokenStore.Changed += OnTokensChanged;
        _runner = new CheckRunner(
            Local,
            seams.Probes,
            BuildCheckSettings(config),
            seams.Time,
            new Random(seams.Random.Next()),
            Logger<CheckRunner>()
        );
        FreshChecks = new FreshChecks(Local, _runner, seams.Time);
        var jitter = new Jitter(new Random(seams.Random.Next()));
        Cache = CreateCache(seams, jitter);
        Leaves = CreateLeafCache(config, seams, jitter);
        _sidecarLeaves = CreateSidecarLeaves(config, seams, jitter);
        _aliases = CreateAliasChecks(config, seams, jitter);
        _antiEntropy = CreateAntiEntropyLoop(config, seams);
        _proxies = CreateProxyConfigLoop(config, seams, jitter);
        _exposed = new ExposedCheckLoop(Local, (config.Ports.ExposeMin, config.Ports.ExposeMax), seams.Time);
        Registrar = CreateRegistrar(config, seams);
        _remoteExecutor = CreateRemoteExecutor(config, seams);
        _agentCommands = new AgentCommandLoop(this, () => Tokens, seams.Time, Logger<AgentCommandLoop>());
        Events = new AgentEvents(
            config.Node.Name,
            Local,
            seams.Server,
            _antiEntropy.CompareSoon,
            _remoteExecutor.Requested,
            _agentCommands.Wake,
            new EventSeams(seams.Time, seams.Ids),
            Logger<AgentEvents>()
        );
        _reaper = new ServiceReaper(
            Local,
            Registrar,
            _runner,
            BuildCheckSettings(config),
            seams.Time,
            Logger<ServiceReaper>()
        );
        _coordinates = CreateCoordinateSync(config, seams);
    }

    /// <summary>The current configuration, which a reload replaces.</summary>
    public AgentConfig Config => _config;

    /// <summary>The node's ID in the catalog, a UUID.</summary>
    public string NodeId { get; }

    /// <summary>Sends reads and writes to a server, through the executable's <c>ServerLinkChain</c>.</summary>
    public IServerLink Server => _seams.Server;

    /// <summary>Resolves an ACL token to its permissions.</summary>
    public TokenResolver TokenResolver => _seams.Tokens;

    /// <summary>The tokens that the agent itself presents.</summary>
    public AgentTokenStore TokenStore { get; }

    /// <summary>Cached server replies, for clients that accept slightly stale data.</summary>
    public AgentCache Cache { get; }

    /// <summary>The certificates of services in the mesh, with their keys.</summary>
    public LeafCache Leaves { get; }

    /// <summary>Parses certificates, for projects that may not use cryptography themselves.</summary>
    public ICertificateIssuer Certificates => _seams.Certificates;

    /// <summary>The secret for the agent's own requests.</summary>
    public string OwnToken => Tokens.OwnToken;

    public TimeProvider Time => _seams.Time;

    /// <summary>The services and checks that are registered with this agent.</summary>
    public LocalState Local { get; } = new();

    /// <summary>Registers and deregisters services and checks.</summary>
    public Registrar Registrar { get; }

    /// <summary>Runs checks ahead of their schedule, for the end of a drain.</summary>
    public FreshChecks FreshChecks { get; }

    /// <summary>The events that the datacenter's gossip pool broadcasts.</summary>
    public AgentEvents Events { get; }

    public AgentPools Pools => _seams.Pools;

    /// <summary>The metrics of the agent and its interfaces.</summary>
    public AgentTelemetry Telemetry => _seams.Telemetry;

    /// <summary>The members of the LAN pool, including left and failed members that are not reaped yet.</summary>
    public IReadOnlyList<Member> Members => [.. Pools.Lan.View.Members.Select(Member.From)];

    /// <summary>The members of the WAN pool; empty if this agent is not in that pool.</summary>
    public IReadOnlyList<Member> WanMembers => Pools.Wan is { } wan ? [.. wan.View.Members.Select(Member.From)] : [];

    /// <summary>This agent as a member of the LAN pool.</summary>
    public Member OwnMember => Member.From(Pools.Lan.View.Find(Pools.Lan.Name)!); // A member never forgets itself.

    /// <summary>The agent's network coordinate; the origin before the first round trip.</summary>
    public NetworkCoordinate Coordinate =>
        (_config.Node.DisableCoordinates ? null : Pools.Coordinate) ?? NetworkCoordinate.Origin;

    /// <summary>The numbers of TTL checks and of checks that use a probe.</summary>
    public (int Ttls, int Probes) CheckCounts => _runner.Counts;

    /// <summary>The node's own entry as the agent registers it in the catalog.</summary>
    public LocalNode LocalNode =>
        new()
        {
            Id = NodeId,
            Name = _config.Node.Name,
            Datacenter = _config.Node.Datacenter,
            Address = _config.Addresses.Advertise.ToString(),
            TaggedAddresses = _config.Addresses.Tagged,
            Meta = BuildMeta(_config),
            Locality =
                _config.Node.Region.Length > 0
                    ? new Locality { Region = _config.Node.Region, Zone = _config.Node.Zone }
                    : null,
            IsServer = _config.Node.Server,
        };

    /// <inheritdoc cref="AntiEntropyLoop.Rejection"/>
    internal string? SyncRejection => _antiEntropy.Rejection;

    /// <inheritdoc cref="AntiEntropyLoop.IsCutOff"/>
    internal bool IsCutOff => _antiEntropy.IsCutOff;

    /// <summary>Registers the services and checks of configuration files, then those persisted on disk.</summary>
    /// <returns>Why a definition was rejected; null if all are registered.</returns>
    /// <exception cref="Foundation.Storage.StorageException">The disk fails.</exception>
    public async ValueTask<RegistrationFault?> StartAsync()
    {
        var fault = await Registrar.LoadAsync(new FileDefinitions(_config.Services, _config.CheckDefinitions));
        _proxies.Saved?.Restore(Local);
        return fault;
    }

    /// <summary>Starts the agent's loops, which run until the agent stops.</summary>
    public void Run(Background background, CancellationToken stopping)
    {
        background.Run("registrar", Registrar.RunAsync, stopping);
        background.Run("agent-tokens", TokenStore.RunAsync, stopping);
        background.Run("agent-cache", Cache.RunAsync, stopping);
        background.Run("leaves", Leaves.RunAsync, stopping);
        background.Run("sidecar-leaves", _sidecarLeaves.RunAsync, stopping);
        background.Run("proxy-config", _proxies.RunAsync, stopping);
        background.Run("exposed-checks", _exposed.RunAsync, stopping);
        background.Run("alias-checks", _aliases.RunAsync, stopping);
        background.Run("anti-entropy", token => _antiEntropy.RunAsync(() => _runner.Now, token), stopping);
        background.Run("reaper", _reaper.RunAsync, stopping);
        background.Run("remote-exec", _remoteExecutor.RunAsync, stopping);
        background.Run("agent-commands", _agentCommands.RunAsync, stopping);
        background.Run("telemetry", Telemetry.RunAsync, stopping);
        if (!_config.Node.DisableCoordinates)
        {
            background.Run("coordinate-sync", _coordinates.RunAsync, stopping);
        }
    }

    /// <summary>
    /// Starts the probes and the TTL timers. Call it after the agent's listeners are open, because a check may probe
    /// one of them.
    /// </summary>
    public void RunChecks(Background background, CancellationToken stopping) =>
        background.Run("checks", RunChecksAsync, stopping);

    /// <summary>
    /// Applies the reloadable settings of a new configuration. A rejected configuration changes nothing.
    /// </summary>
    /// <returns>Why the configuration was rejected; null if it is in effect.</returns>
    public async ValueTask<RegistrationFault?> ReloadAsync(AgentConfig config, CancellationToken cancellationToken)
    {
        // Only services and checks can be rejected here, so they come first. The other settings are applied with them.
        var fault = await Registrar.ReloadAsync(
            new FileDefinitions(config.Services, config.CheckDefinitions),
            () => Apply(config),
            cancellationToken
        );
        if (fault is not null)
        {
            return fault with { Text = $"Failed reloading services: {fault.Text}" };
        }

        await TokenStore.ReloadAsync(config.Acl);
        return null;
    }

    /// <summary>
    /// Schedules a full sync after a server has joined the LAN pool, or after the agent has moved to another cluster. The
    /// servers may have lost their data, and may have broadcast their leader's election before they joined. Proxies that
    /// wait for their central configuration ask again. Does not block.
    /// </summary>
    public void ServerJoined()
    {
        _antiEntropy.CompareSoon();
        _proxies.ServerJoined();
    }

    /// <summary>The ACL token for the requests that the agent sends on behalf of a service.</summary>
    public string GetToken(ServiceEntry entry) => Tokens.Get(entry);

    /// <summary>
    /// Call this before the agent leaves. The leader then removes the node from the catalog. A later update of a check
    /// would register the node again, or be denied because the service's token lacks <c>node:write</c>.
    /// </summary>
    public void StopSyncing() => _antiEntropy.StopWriting();

    /// <summary>Completes all blocking queries for events and leaf certificates before the agent stops.</summary>
    public void EndWaits()
    {
        Events.EndWaits();
        Leaves.EndWaits();
    }

    private async Task RunChecksAsync(CancellationToken stopping)
    {
        Registrar.DeleteSavedResults();
        try
        {
            await _runner.RunAsync(stopping);
        }
        finally
        {
            Registrar.SaveResults();
        }
    }

    private LeafCache CreateLeafCache(AgentConfig config, AgentSeams seams, Jitter jitter) =>
        new(
            new LeafSource(seams.Server, seams.Certificates, config.Node.Datacenter, seams.Time, jitter),
            seams.Tokens,
            seams.Time,
            jitter,
            Logger<LeafCache>()
        );

    private AgentCache CreateCache(AgentSeams seams, Jitter jitter) =>
        new(
            seams.Server,
            seams.Tokens,
            () => _config.Limits.Cache,
            seams.Telemetry,
            seams.Time,
            jitter,
            Logger<AgentCache>()
        );

    private AliasChecks CreateAliasChecks(AgentConfig config, AgentSeams seams, Jitter jitter)
    {
        var wake = new WakeSignal(seams.Time);
        return new AliasChecks(
            Local,
            _runner,
            config.Node.Name,
            entry => Tokens.Get(entry),
            seams.Tokens,
            seams.Time,
            new RemoteNodes(seams.Server, config.Node.Datacenter, Logger<RemoteNodes>()).Watch(
                wake.Raise,
                seams.Time,
                jitter
            ),
            wake
        );
    }

    private AntiEntropyLoop CreateAntiEntropyLoop(AgentConfig config, AgentSeams seams) =>
        new(
            Local,
            seams.Server,
            () =>
                LocalNode with
                {
                    IsNameTaken = Pools.Lan.View.IsNameTaken,
                    HasConsulServer = () => Pools.HasConsulServer,
                },
            () => Tokens,
            () => Pools.Lan.View.Members.Length,
            new SyncSettings(
                config.Checks.AntiEntropyInterval.ToTimeSpan(),
                config.Performance.RpcHoldTimeout.ToTimeSpan()
            ),
            new SyncMetrics(seams.Telemetry.Create("praetor.agent.sync")),
            seams.Time,
            new Random(seams.Random.Next()),
            Logger<AntiEntropyLoop>()
        );

    private SidecarLeaves CreateSidecarLeaves(AgentConfig config, AgentSeams seams, Jitter jitter) =>
        new(
            Local,
            Leaves,
            Cache,
            config.Node.Datacenter,
            entry => Tokens.Get(entry),
            seams.Time,
            jitter,
            Logger<SidecarLeaves>()
        );

    private ProxyConfigLoop CreateProxyConfigLoop(AgentConfig config, AgentSeams seams, Jitter jitter) =>
        new(
            Local,
            seams.Server,
            config.Node.Datacenter,
            entry => Tokens.Get(entry),
            seams.Time,
            jitter,
            Logger<ProxyConfigLoop>()
        )
        {
            Saved = CreateFiles() is { } files ? new(files, Logger<ProxyConfigLoop>()) : null,
        };

    private DefinitionFiles? CreateFiles() => _seams.Disk is { } disk ? new(disk, Logger<DefinitionFiles>()) : null;

    private Registrar CreateRegistrar(AgentConfig config, AgentSeams seams) =>
        new(
            Local,
            _runner,
            CreateFiles(),
            new RegistrationSettings
            {
                NodeName = config.Node.Name,
                BootId = seams.BootId,
                AllowRemoteScripts = config.Checks.EnableScripts,
                AllowLocalScripts = config.Checks.EnableLocalScripts,
                MergesCentralConfig = config.Connect.MergesServiceConfig,
                IsIPv6Node = config.Addresses.IsIPv6Node,
                SidecarPortMin = config.Ports.SidecarMin,
                SidecarPortMax = config.Ports.SidecarMax,
            },
            FlushAsync,
            seams.Time,
            Logger<Registrar>()
        );

    private RemoteExecutor CreateRemoteExecutor(AgentConfig config, AgentSeams seams) =>
        new(
            !config.Node.DisableRemoteExec,
            new RemoteReports(config.Node.Name, config.Node.Datacenter, () => Tokens.OwnToken, seams.Server),
            seams.Commands,
            seams.Time,
            Logger<RemoteExecutor>()
        );

    private CoordinateSync CreateCoordinateSync(AgentConfig config, AgentSeams seams) =>
        new(
            new CoordinateSyncSettings
            {
                Node = config.Node.Name,
                Datacenter = config.Node.Datacenter,
                PerSecond = config.Internal.CoordinateRateTarget,
                IntervalMin = config.Internal.CoordinateIntervalMin.ToTimeSpan(),
            },
            new CoordinateSource(
                () => seams.Pools.Coordinate,
                () => seams.Pools.Lan.View.Members.Length,
                () => Tokens.OwnToken
            ),
            seams.Server,
            seams.Time,
            new Random(seams.Random.Next()),
            Logger<CoordinateSync>()
        );

    private ILogger<T> Logger<T>() => _seams.Loggers.CreateLogger<T>();

    private async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        await _proxies.SettleAsync(_config.Performance.RpcHoldTimeout.ToTimeSpan(), cancellationToken);
        _exposed.Update();
        await _antiEntropy.FlushAsync(cancellationToken);
    }

    private SyncTokens Tokens =>
        new(
            TokenResolver.AgentTokens[AgentTokenKind.Default],
            TokenResolver.AgentTokens[AgentTokenKind.Agent],
            TokenResolver.AgentTokens[AgentTokenKind.ConfigFileRegistration]
        )
        {
            AreEnforced = TokenResolver.IsEnabled,
        };

    /// <summary>Retries the requests that were denied, because the new token may allow them.</summary>
    private void OnTokensChanged()
    {
        Local.Change(static view => view.WithOtherTokens());
        _antiEntropy.CompareSoon();
    }

    private void Apply(AgentConfig config)
    {
        _config = config;
        _runner.Configure(BuildCheckSettings(config));
        Telemetry.Apply(config.Telemetry);
        Local.Change(static view => view with { IsNodeInSync = false });
    }

    private static SortedList<string, string> BuildMeta(AgentConfig config)
    {
        var meta = new SortedList<string, string>(config.Node.Meta.ToDictionary(), StringComparer.Ordinal)
        {
            ["consul-network-segment"] = "",
            ["consul-version"] = Release.ConsulVersion,
        };
        return meta;
    }

    private CheckSettings BuildCheckSettings(AgentConfig config) =>
        new()
        {
            UpdateInterval = config.Checks.UpdateInterval.ToTimeSpan(),
            OutputMax = config.Checks.OutputMaxSize,
            DiscardOutput = config.Checks.DiscardOutput,
            RemovalMin = config.Checks.DeregisterIntervalMin.ToTimeSpan(),
            ReapInterval = config.Checks.ReapInterval.ToTimeSpan(),
            OpenFilesMax = _seams.OpenFilesMax,
        };
}
