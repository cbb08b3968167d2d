using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.AutoConfig;
using Praetor.Agent.Diagnosis;
using Praetor.Agent.Membership;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Http.Requests;
using Praetor.Logging;
using Praetor.Overload;
using Praetor.Platform.Files;
using Praetor.Platform.Ids;
using Praetor.Platform.Loops;
using Praetor.Platform.Machine;
using Praetor.Platform.Processes;
using Praetor.Platform.Tls;
using Praetor.Probes;
using Praetor.Processes.Self;

namespace Praetor.Composition;

/// <summary>
/// A running agent. <see cref="StartAsync"/> creates its parts and adds them to <see cref="StartedParts"/>, which stops
/// them in reverse order. The <see cref="IAgentRole"/> contains the parts that differ between a server and a client
/// agent.
/// </summary>
internal sealed partial class AgentNode : IAsyncDisposable
{
    // A transfer of the leadership takes milliseconds, unless the other servers are behind or cannot be reached.
    private static readonly TimeSpan HandOverMax = TimeSpan.FromSeconds(2);

    // Consul's timeout for a graceful leave. A leave takes up to 13 s: 5 s for the broadcast in each pool, and 3 s to
    // respond to late probes.
    private static readonly TimeSpan LeaveMax = TimeSpan.FromSeconds(15);

    private readonly ConfigSource _source;
    private readonly FileChanges? _configChanges;
    private readonly AgentSignals _signals;
    private readonly AgentLog _log;
    private readonly ILogger _logger;
    private readonly LoggerFactory _loggers;
    private readonly Background _background;
    private readonly StartedParts _parts;
    private readonly CancellationTokenSource _failed = new();
    private readonly CancellationTokenSource _left = new();
    private readonly RandomIdSource _ids = new();
    private readonly NodeTelemetry _telemetry;
    private readonly SystemdService _systemd;
    private AgentConfig _config;

    // The agent needs these two parts to leave the cluster. They are null until they have started.
    private AgentPools? _pools;
    private IAgentRole? _role;

    // The agent's status report reads these two parts, and is created before them.
    private LocalAgent? _agent;
    private OverloadMonitor? _overload;

    public AgentNode(AgentConfig config, ConfigSource source, AgentSignals signals, AgentLog log)
    {
        _config = config;
        _source = source;

        // The first look at the files comes before the start, which can take long.
        _configChanges = config.Node.AutoReload
            ? new FileChanges(source.Input.Paths, hasFormat: source.Input.Format.Length > 0)
            : null;
        _signals = signals;
        _log = log;
        var filter = new LoggerFilterOptions { MinLevel = LogLevel.Trace };
        // Keep only Kestrel's warnings and errors, because it logs every connection at lower levels.
        filter.Rules.Add(new LoggerFilterRule(null, "Microsoft", LogLevel.Warning, null));
        _loggers = new LoggerFactory([log], filter);
        _logger = _loggers.CreateLogger<AgentNode>();
        _systemd = new SystemdService(_loggers.CreateLogger<SystemdService>());
        _background = new Background(_loggers.CreateLogger<Background>(), (_, _) => _failed.Cancel());
        _parts = new StartedParts(_background);
        _parts.Add(log.Subscribers, static it => it.Close());
        _telemetry = _parts.Add(new NodeTelemetry(config), static it => it.Metrics.EndWaits());
    }

    /// <summary>The agent's startup configuration, including the values from <c>auto_config</c>.</summary>
    public AgentConfig Config => _config;

    /// <summary>The agent's UUID; empty before it is started.</summary>
    public string NodeId { get; private set; } = "";

    /// <summary>
    /// Whether the LAN gossip pool has encryption keys, from the configuration or from disk. False before startup.
    /// </summary>
    public bool IsGossipEncrypted => _pools?.Lan.View.Numbers.IsEncrypted ?? false;

    /// <exception cref="OperationCanceledException">The agent was stopped while it started.</exception>
    public async ValueTask StartAsync()
    {
        LogWarnings();

        // 1. The data directory, the certificates and the node's ID.
        var data = OpenDataDirectory();

        // Load the certificates first, so that unusable files cannot leave a listener running without TLS.
        var machine = new NodeMachine(_config, data.Disk, _loggers);
        await machine.StartAsync();
        var certificates = LoadCertificates();
        NodeId = await NodeIdentity.ResolveAsync(_config.Node, data.Disk, _ids);
        var enrollment = await EnrollAsync(certificates, data, machine.Servers);
        var access = _parts.Add(new AccessLogs(_config.Audit, _ids, _loggers));
        access.Run(_background, _parts.Stopping);
        _telemetry.Observe(certificates);
        await _telemetry.StartAsync(_loggers, _background, _parts.Stopping);

        // 2. The sockets of the gossip pools, so that a port in use is reported before anything else happens.
        var pools = new NodePools(machine.Servers.AddTo(_config), _loggers, _telemetry.Metrics);
        _pools = _parts.Add(await pools.OpenAsync(NodeId, data.Disk));

        // 3. The role. The local agent comes first, so that an invalid service prevents a conversion of Consul's data.
        var report = CreateReport(_pools, certificates);
        var role = CreateRole(data.Disk, _pools, pools, certificates, access, report);
        var links = CreateLinks(role, _pools);
        var agent = await StartAgentAsync(AgentSeams(data, role, links, _pools, certificates));
        await StartRoleAsync(role, links, data.Disk, _pools);

        // 4. The loops of the pools: from now on other members see this agent.
        _pools.Run(_background, _parts.Stopping);
        machine.Run(_pools, _background, _parts.Stopping);
        machine.AnnounceTrust(certificates, _pools, _background, _parts.Stopping);

        // 5. The loops of the local agent.
        pools.RunEvents(_pools, role, agent, _background, _parts.Stopping);
        agent.Run(_background, _parts.Stopping);
        RunRenewal(enrollment, role, agent);
        await machine.FollowDnsTokenAsync(agent, _background, _parts.Stopping);
        var interfaces = new NodeInterfaces(agent, role, links.CreateDnsLink(agent), certificates, access, _loggers);
        var watches = new AgentWatches(_loggers.CreateLogger<AgentWatches>());
        watches.Use(_config);
        _overload = StartOverloadMonitor(role, interfaces);
        Action<AgentConfig>[] reloaded = [role.Apply, it => _overload.Apply(it.Limits), interfaces.Apply, watches.Use];
        var reload = StartReloads(enrollment, agent, certificates, reloaded);
        RunProcessLoops(agent, role.Queue.Memory);

        // 6. The interfaces.
        var control = new ProcessControl(reload.ReloadAsync, LeaveAndEndAsync, () => role.Stats(agent));
        _parts.Add(interfaces, drain: static it => it.StopAsync());
        await interfaces.StartAsync(control, View(agent, role, report), _background, _parts.Stopping);
        agent.RunChecks(_background, _parts.Stopping);
        RunWatchesAndReloads(watches, reload);
        _telemetry.Metrics.DeclareUnmeasured();

        // 7. Join other members, now that this agent can respond to them.
        pools.RunJoins(_pools, role, _systemd.ReportReady, OnJoinFailed, _background, _parts.Stopping);
        LogRunning(_logger);
    }

    /// <summary>Waits until a signal, a leave request or a failed loop requires the agent to stop.</summary>
    public async ValueTask EndedAsync()
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(
            _signals.Leave,
            _signals.Stop,
            _left.Token,
            _failed.Token
        );
        var end = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = ended.Token.Register(end.SetResult);
        await end.Task;
    }

    /// <summary>Stops the agent's parts in the reverse order of their start.</summary>
    /// <returns>
    /// The exit code. Outside systemd, it is 0 only if the agent has left its gossip pools, as in Consul.
    /// </returns>
    public async ValueTask<int> StopAsync()
    {
        // Leave before stopping the parts, while the agent can still respond to other members.
        await HandOverLeadershipAsync();
        var hasLeft = _left.IsCancellationRequested || (_signals.Leave.IsCancellationRequested && await LeaveAsync());
        if (!hasLeft && _signals.Stop.IsCancellationRequested)
        {
            LogNotLeaving(_logger);
        }

        LogStopping(_logger);
        await _parts.StopAsync();
        if (_failed.IsCancellationRequested)
        {
            return 1;
        }

        return hasLeft ? 0 : SystemdService.ExitCodeAfterSignal;
    }

    public async ValueTask DisposeAsync()
    {
        await _parts.DisposeAsync();
        _failed.Dispose();
        _left.Dispose();
        _loggers.Dispose();
    }

    private void LogWarnings()
    {
        foreach (var warning in _config.Warnings)
        {
            LogConfigurationWarning(_logger, warning);
        }
    }

    private DataDirectory OpenDataDirectory()
    {
        var data = _parts.Add(new DataDirectory(_config));
        // Write the PID file after locking the directory, so that a second agent cannot overwrite it.
        if (_config.Node.PidFile.Length > 0)
        {
            _parts.Add(new ProcessIdFile(_config.Node.PidFile));
        }

        return data;
    }

    private AgentCertificates LoadCertificates() =>
        new(TlsProfiles.Load(_config.Tls), TimeProvider.System, _loggers.CreateLogger<AgentCertificates>());

    /// <summary>
    /// With <c>auto_encrypt</c> or <c>auto_config</c>, waits until the agent has its certificate and the rest of its
    /// configuration. Then fetches the gossip keys if they are missing.
    /// </summary>
    private async Task<Enrollment?> EnrollAsync(
        AgentCertificates certificates,
        DataDirectory data,
        KnownServers servers
    )
    {
        var withServers = servers.AddTo(_config);
        var node = new NodeEnrollment(withServers, certificates);
        var enrollment = node.Create(data.Disk, _loggers);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_signals.Stop, _signals.Leave);
        // If enrollment is delayed, stop buffering the log for the banner, so that the operator sees the cause.
        await (enrollment?.StartAsync(() => _log.Open(banner: ""), ended.Token) ?? Task.CompletedTask);
        if (enrollment?.Values is { } values)
        {
            var outcome = _source.Load(values);
            _config =
                outcome.Config ?? throw new StartException($"with the values of auto_config: {outcome.ErrorText}");
            certificates.Use(certificates.Load(_config.Tls));
        }

        var keyring = new LostKeyring(withServers, data.Disk, _loggers.CreateLogger<LostKeyring>());
        await keyring.FetchAsync(node.ServersAsync, ended.Token);
        return enrollment;
    }

    private IAgentRole CreateRole(
        IDisk disk,
        AgentPools pools,
        NodePools nodePools,
        AgentCertificates certificates,
        AccessLogs access,
        OwnReport report
    )
    {
        var tls = new ServerPortTls(certificates, _config.Node);
        var joinTargets = nodePools.CreateJoinTargets(pools);
        _role = _config.Node.Server
            ? new ServerRole(
                _config,
                NodeId,
                disk,
                pools,
                nodePools.CreateSearch(pools),
                joinTargets,
                tls,
                _ids,
                access,
                report,
                _loggers,
                _telemetry.Metrics
            )
            : new ClientRole(_config, disk, pools, joinTargets, tls, _loggers, _telemetry.Metrics);
        return _parts.Add(_role, static it => it.EndWaits());
    }

    private ServerLinkChain CreateLinks(IAgentRole role, AgentPools pools) =>
        _parts.Add(new ServerLinkChain(_config, role, pools, _loggers, _telemetry.Metrics), static it => it.EndWaits());

    private async ValueTask StartRoleAsync(IAgentRole role, ServerLinkChain links, IDisk disk, AgentPools pools)
    {
        await using var extension = _systemd.ExtendStartTimeout();
        var converts = role is ServerRole { NeedsConversion: true };
        if (converts)
        {
            NodeInterfaces.RequireFreePorts(_config.Addresses);

            // Stop buffering the log for the banner, so that the operator sees the progress.
            _log.Open(banner: "");
        }

        // A request to leave normally waits for the start, but must not wait for a conversion, which cannot be undone.
        var leave = converts ? _signals.Leave : CancellationToken.None;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_signals.Stop, leave);
        await role.StartAsync(ended.Token);
        pools.IsInOwnCluster = role.IsInOwnCluster;
        await NodeIdentity.KeepAsync(NodeId, disk);
        role.Run(_background, _parts.Stopping);
        links.Run(_background, _parts.Stopping);
    }

    private async ValueTask<LocalAgent> StartAgentAsync(AgentSeams seams)
    {
        _agent = _parts.Add(new LocalAgent(_config, NodeId, seams), static it => it.EndWaits());
        return await _agent.StartAsync() is { } fault ? throw new StartException(fault.Text) : _agent;
    }

    private void RunRenewal(Enrollment? enrollment, IAgentRole role, LocalAgent agent)
    {
        if (enrollment is not null)
        {
            _background.Run(
                "own-certificate",
                stopping => enrollment.RunAsync(role.Link, agent.TokenStore, agent.Leaves.Failures, stopping),
                _parts.Stopping
            );
        }
    }

    private OverloadMonitor StartOverloadMonitor(IAgentRole role, NodeInterfaces interfaces)
    {
        var overload = new OverloadMonitor(
            role.Queue,
            role.MeasureState,
            () =>
            {
                interfaces.DropCaches();
                (role as ServerRole)?.DropCaches();
            },
            new OverloadMetrics(role.Queue, _telemetry.Metrics),
            PreciseClock.Instance,
            _loggers.CreateLogger<OverloadMonitor>()
        );
        overload.Apply(_config.Limits);
        _background.Run(
            "overload",
            stopping => new DedicatedThreads().RunAsync("overload", overload.RunAsync, stopping),
            _parts.Stopping
        );
        return overload;
    }

    private void RunProcessLoops(LocalAgent agent, MemoryAccount requests)
    {
        var problems = new ProblemReporter(agent, _loggers.CreateLogger<ProblemReporter>());
        _background.Run("problem-reports", problems.RunAsync, _parts.Stopping);
        if (_signals.OwnsProcess)
        {
            OutOfMemoryWatch.Start();
            _background.Run("memory-trim", new MemoryTrim(PreciseClock.Instance, requests).RunAsync, _parts.Stopping);
            var dump = new MetricDump(_telemetry.Metrics, _signals.MetricDumps, _loggers.CreateLogger<MetricDump>());
            _background.Run("metric-dump", dump.RunAsync, _parts.Stopping);
            _background.Run("systemd-watchdog", _systemd.RunWatchdogAsync, _parts.Stopping);
        }

        if (_signals.OwnsProcess && _config.Node.Server)
        {
            _background.Run("pool-watchdog", PoolWatchdog.RunAsync, _parts.Stopping);
        }
    }

    private ConfigReload StartReloads(
        Enrollment? enrollment,
        LocalAgent agent,
        AgentCertificates certificates,
        Action<AgentConfig>[] reloaded
    )
    {
        var reload = new ConfigReload(
            _source,
            enrollment,
            agent,
            certificates,
            config => Array.ForEach(reloaded, apply => apply(config)),
            _loggers.CreateLogger<ConfigReload>()
        );
        _parts.Add(reload);
        _background.Run("tls-files", certificates.RunAsync, _parts.Stopping);
        return reload;
    }

    /// <summary>
    /// Call it when all parts run. The watches read from the HTTP API, and a part that starts later would miss an early
    /// reload.
    /// </summary>
    private void RunWatchesAndReloads(AgentWatches watches, ConfigReload reload)
    {
        _background.Run("watches", watches.RunAsync, _parts.Stopping);
        _background.Run("reload", stopping => reload.RunAsync(_signals.Reloads, stopping), _parts.Stopping);
        if (_configChanges is { } changes)
        {
            _background.Run("config-files", stopping => reload.RunOnChangesAsync(changes, stopping), _parts.Stopping);
        }
    }

    private OwnReport CreateReport(AgentPools pools, AgentCertificates certificates) =>
        new(
            pools.Lan,
            () =>
                HostReport.Read(_agent?.Config ?? _config, certificates.Current, IsGossipEncrypted) with
                {
                    Overload = _overload?.Report(),
                },
            TimeProvider.System
        )
        {
            Wan = pools.Wan,
            Agent = () => _agent,
        };

    private ProcessView View(LocalAgent agent, IAgentRole role, OwnReport report) =>
        new(
            new ClusterSurvey(agent, report, role.Remote, TimeProvider.System).RunAsync,
            role.Reads,
            new ReaderSurvey(agent.Pools.Lan, report, role.Reads, role.Remote, TimeProvider.System).RunAsync,
            static json => MachineReport.Write(json, TimeProvider.System.GetUtcNow()),
            ThreadUses.Read,
            _log.Subscribers.Add
        )
        {
            ClientsAsync = new ClientSurvey(
                agent.Pools.Lan,
                report,
                role.Queue,
                role.Remote,
                TimeProvider.System
            ).RunAsync,
        };

    private async ValueTask LeaveAndEndAsync()
    {
        // Transfer the leadership first, because Consul servers do not forward requests to a leader that has left the
        // pool.
        await HandOverLeadershipAsync();
        await LeaveAsync();
        _left.Cancel();
    }

    private async ValueTask HandOverLeadershipAsync()
    {
        using var deadline = new CancellationTokenSource(HandOverMax);
        try
        {
            await (_role?.HandOverLeadershipAsync(deadline.Token) ?? ValueTask.CompletedTask);
        }
        catch (OperationCanceledException)
        {
            // The transfer timed out. The other servers will elect a leader when they notice that this server has
            // stopped.
        }
    }

    /// <summary>Leaves the gossip pools. Returns false if other members may have missed the leave message.</summary>
    private async ValueTask<bool> LeaveAsync()
    {
        LogLeaving(_logger);

        // A server keeps running anti-entropy, because the last server stays in the catalog after it leaves.
        if (!_config.Node.Server)
        {
            _agent?.StopSyncing();
        }

        using var deadline = new CancellationTokenSource(LeaveMax);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_signals.Stop, deadline.Token, _failed.Token);
        try
        {
            var drains = _config.Node.Server && _pools!.HasOtherServers; // Opened in step 2; a request to leave comes later.
            await _pools!.LeaveAsync(ended.Token);
            if (drains)
            {
                await DrainAsync(ended.Token);
            }

            return true;
        }
        catch (OperationCanceledException)
        {
            LogLeaveTimedOut(_logger, _config.Node.Name);
            return false;
        }
    }

    /// <summary>Keeps serving for a while, for clients that do not yet know that this server has left.</summary>
    private async ValueTask DrainAsync(CancellationToken ended)
    {
        try
        {
            await Task.Delay(_config.Performance.LeaveDrainTime.ToTimeSpan(), ended);
        }
        catch (OperationCanceledException)
        {
            // The leave has succeeded. Cancellation only shortens the drain time.
        }
    }

    private void OnJoinFailed(string reason)
    {
        LogJoinFailed(_logger, reason);
        _failed.Cancel();
    }

    private AgentSeams AgentSeams(
        DataDirectory data,
        IAgentRole role,
        ServerLinkChain links,
        AgentPools pools,
        AgentCertificates certificates
    ) =>
        new()
        {
            Server = links.AgentLink,
            Tokens = role.Tokens,
            Pools = pools,
            Disk = _config.DevMode ? null : data.Disk,
            BootId = MachineId.FindBoot(TimeProvider.System),
            Probes = CheckProbes.All(TimeProvider.System, () => CheckTls.Read(_config, certificates)),
            OpenFilesMax = OpenFileLimit.Current,
            Commands = new CommandRunner(),
            Certificates = new X509Issuer(),
            Time = TimeProvider.System,
            Random = new Random(),
            Ids = _ids,
            Loggers = _loggers,
            Telemetry = _telemetry.Metrics,
        };
}
