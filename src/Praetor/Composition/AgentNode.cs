using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.AutoConfig;
using Praetor.Agent.Diagnosis;
using Praetor.Agent.Membership;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Http.Requests;
using Praetor.Logging;
using Praetor.Overload;
using Praetor.Platform.Ids;
using Praetor.Platform.Loops;
using Praetor.Platform.Machine;
using Praetor.Platform.Processes;
using Praetor.Platform.Tls;
using Praetor.Probes;

namespace Praetor.Composition;

/// <summary>
/// A running agent: its parts, created by hand, started in the numbered order of <see cref="StartAsync"/> and stopped
/// in reverse. What differs between a server and a client is in its <see cref="IAgentRole"/>.
/// </summary>
internal sealed partial class AgentNode : IAsyncDisposable
{
    // A transfer of the leadership takes milliseconds, unless the other servers are behind or cannot be reached.
    private static readonly TimeSpan HandOverMax = TimeSpan.FromSeconds(2);

    // Consul's limit for a graceful leave. It takes up to 13 s: 5 s for the broadcast in each pool, 3 s to answer late
    // probes.
    private static readonly TimeSpan LeaveMax = TimeSpan.FromSeconds(15);

    private readonly ConfigSource _source;
    private readonly AgentSignals _signals;
    private readonly AgentLog _log;
    private readonly ILogger _logger;
    private readonly LoggerFactory _loggers;
    private readonly Background _background;
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenSource _failed = new();
    private readonly CancellationTokenSource _left = new();
    private readonly RandomIdSource _ids = new();
    private readonly AgentWatches _watches;
    private readonly NodeTelemetry _telemetry;
    private readonly SystemdService _systemd;
    private AgentConfig _config;
    private DataDirectory? _data;
    private Enrollment? _enrollment;
    private ProcessIdFile? _processId;
    private AccessLogs? _access;
    private AgentPools? _pools;
    private IAgentRole? _role;
    private ServerLinkChain? _links;
    private LocalAgent? _agent;
    private ConfigReload? _reload;
    private NodeInterfaces? _interfaces;
    private OverloadMonitor? _overload;

    public AgentNode(AgentConfig config, ConfigSource source, AgentSignals signals, AgentLog log)
    {
        _config = config;
        _source = source;
        _signals = signals;
        _log = log;
        var filter = new LoggerFilterOptions { MinLevel = LogLevel.Trace };
        // Below a warning Kestrel logs each connection.
        filter.Rules.Add(new LoggerFilterRule(null, "Microsoft", LogLevel.Warning, null));
        _loggers = new LoggerFactory([log], filter);
        _logger = _loggers.CreateLogger<AgentNode>();
        _telemetry = new NodeTelemetry(config);
        _watches = new AgentWatches(_loggers.CreateLogger<AgentWatches>());
        _systemd = new SystemdService(_loggers.CreateLogger<SystemdService>());
        _background = new Background(_loggers.CreateLogger<Background>(), (_, _) => _failed.Cancel());
    }

    /// <summary>The configuration with which the agent has started, including what the servers have given it.</summary>
    public AgentConfig Config => _config;

    /// <summary>The agent's UUID; empty before it is started.</summary>
    public string NodeId { get; private set; } = "";

    /// <summary>
    /// Whether the datacenter's pool has keys, from the configuration or from the disk; false before the start.
    /// </summary>
    public bool IsGossipEncrypted => _pools?.Lan.View.Numbers.IsEncrypted ?? false;

    /// <exception cref="OperationCanceledException">The agent was stopped while it started.</exception>
    public async ValueTask StartAsync()
    {
        LogWarnings();

        // 1. The data directory, and the node's ID in it.
        _data = new DataDirectory(_config);
        // Only with the lock of the directory: a second agent must not replace the file of the one that runs.
        _processId = _config.Node.PidFile.Length > 0 ? new ProcessIdFile(_config.Node.PidFile) : null;
        NodeId = await NodeIdentity.ResolveAsync(_config.Node, _data.Disk, _ids);

        // Before anything listens: certificates that cannot be used must not leave an agent without TLS.
        var machine = new NodeMachine(_config, _data.Disk, _loggers);
        await machine.StartAsync();
        var certificates = LoadCertificates();
        await EnrollAsync(certificates, _data, machine.Servers);
        _access = new AccessLogs(_config.Audit, _ids, _loggers);
        _access.Run(_background, _stopping.Token);
        _telemetry.Observe(certificates);
        await _telemetry.StartAsync(_loggers, _background, _stopping.Token);

        // 2. The sockets of the gossip pools, so that a port in use is reported before anything else happens.
        var pools = new NodePools(machine.Servers.AddTo(_config), _loggers, _telemetry.Metrics);
        _pools = await pools.OpenAsync(NodeId, _data.Disk);

        // 3. The role: a server reads its log and state, then its loops start.
        var report = ReportOf(_pools, certificates);
        var role = await StartRoleAsync(_data.Disk, _pools, certificates, _access, report);
        _links = new ServerLinkChain(_config, role, _loggers, _telemetry.Metrics);
        _links.Run(_background, _stopping.Token);

        // 4. The loops of the pools: from now on other members see this agent.
        _pools.Run(_background, _stopping.Token);
        machine.Run(_pools, _background, _stopping.Token);

        // 5. The local agent. It loads its services before it receives events, which may be addressed to one of them.
        var agent = await StartAgentAsync(AgentSeams(_data, role, _links, _pools, certificates));
        pools.RunEvents(_pools, role, agent, _background, _stopping.Token);
        agent.Run(_background, _stopping.Token);
        RunRenewal(role, agent);
        await machine.FollowDnsTokenAsync(agent, _background, _stopping.Token);
        _interfaces = new NodeInterfaces(agent, role, _links.DnsLinkOf(agent), certificates, _access, _loggers);
        _reload = StartReloads(agent, certificates);
        RunProcessLoops(role, agent, _interfaces);

        // 6. The interfaces.
        var control = new ProcessControl(_reload.ReloadAsync, LeaveAndEndAsync, () => role.Stats(agent));
        await _interfaces.StartAsync(control, View(agent, role, report), _background, _stopping.Token);
        agent.RunChecks(_background, _stopping.Token);

        // They read from the HTTP API.
        _watches.Use(_config);
        _background.Run("watches", _watches.RunAsync, _stopping.Token);

        _telemetry.Metrics.DeclareUnmeasured();

        // 7. Other members, now that this agent can answer them.
        pools.RunJoins(_pools, _systemd.ReportReady, OnJoinFailed, _background, _stopping.Token);
        LogRunning(_logger);
    }

    /// <summary>
    /// Waits until the agent must end: by a signal, by a request to leave, or because one of its loops failed.
    /// </summary>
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
    /// <returns>The exit code, as Consul's: outside systemd, 0 only after the agent has left its pools.</returns>
    public async ValueTask<int> StopAsync()
    {
        // 7. Other members, while this agent still answers them.
        await HandOverLeadershipAsync();
        var hasLeft = _left.IsCancellationRequested || (_signals.Leave.IsCancellationRequested && await LeaveAsync());
        if (!hasLeft && _signals.Stop.IsCancellationRequested)
        {
            LogNotLeaving(_logger);
        }

        // 6. The interfaces take no new requests; blocking queries are answered, and requests in progress finish.
        LogStopping(_logger);
        _links?.EndWaits();
        _role?.EndWaits();
        _agent?.EndWaits();
        _telemetry.Metrics.EndWaits();
        _log.Subscribers.Close();
        await (_interfaces?.StopAsync() ?? ValueTask.CompletedTask);

        // 5. to 2. The loops.
        _stopping.Cancel();
        await _background.StoppedAsync();
        if (_failed.IsCancellationRequested)
        {
            return 1;
        }

        return hasLeft ? 0 : SystemdService.ExitCodeAfterSignal;
    }

    public async ValueTask DisposeAsync()
    {
        await (_interfaces?.CloseDnsAsync() ?? ValueTask.CompletedTask);

        // After a start that failed half way some loops still run; nothing that they use may be closed before they end.
        _stopping.Cancel();
        await _background.StoppedAsync();
        if (_interfaces is not null)
        {
            await _interfaces.DisposeAsync();
        }

        _watches.Dispose();
        _reload?.Dispose();
        if (_role is not null)
        {
            await _role.DisposeAsync();
        }

        _links?.Dispose();
        if (_pools is not null)
        {
            await _pools.DisposeAsync();
        }

        _access?.Dispose();
        _processId?.Dispose();
        _data?.Dispose();
        _telemetry.Dispose();
        _stopping.Dispose();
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

    private AgentCertificates LoadCertificates() =>
        new(TlsProfiles.Load(_config.Tls), TimeProvider.System, _loggers.CreateLogger<AgentCertificates>());

    /// <summary>
    /// With <c>auto_encrypt</c> or <c>auto_config</c>, waits until the agent has its certificate and the rest of its
    /// configuration.
    /// </summary>
    private async Task EnrollAsync(AgentCertificates certificates, DataDirectory data, KnownServers servers)
    {
        _enrollment = new NodeEnrollment(servers.AddTo(_config), certificates).Create(data.Disk, _loggers);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_signals.Stop, _signals.Leave);
        // The log is held back for the banner, but an operator must see why the agent does not start.
        await (_enrollment?.StartAsync(() => _log.Open(banner: ""), ended.Token) ?? Task.CompletedTask);
        if (_enrollment?.Values is { } values)
        {
            var outcome = _source.Load(values);
            _config =
                outcome.Config ?? throw new StartException($"with the values of auto_config: {outcome.ErrorText}");
            certificates.Use(certificates.Load(_config.Tls));
        }
    }

    private async ValueTask<IAgentRole> StartRoleAsync(
        IDisk disk,
        AgentPools pools,
        AgentCertificates certificates,
        AccessLogs access,
        OwnReport report
    )
    {
        var tls = new ServerPortTls(certificates, _config.Node);
        _role = _config.Node.Server
            ? new ServerRole(_config, NodeId, disk, pools, tls, _ids, access, report, _loggers, _telemetry.Metrics)
            : new ClientRole(_config, pools, tls, _loggers, _telemetry.Metrics);
        await _role.StartAsync(_signals.Stop);
        await NodeIdentity.KeepAsync(NodeId, disk);
        _role.Run(_background, _stopping.Token);
        return _role;
    }

    private async ValueTask<LocalAgent> StartAgentAsync(AgentSeams seams)
    {
        _agent = new LocalAgent(_config, NodeId, seams);
        return await _agent.StartAsync() is { } fault ? throw new StartException(fault.Text) : _agent;
    }

    private void RunRenewal(IAgentRole role, LocalAgent agent)
    {
        if (_enrollment is { } enrollment)
        {
            _background.Run(
                "own-certificate",
                stopping => enrollment.RunAsync(role.Link, agent.TokenStore, stopping),
                _stopping.Token
            );
        }
    }

    private void RunProcessLoops(IAgentRole role, LocalAgent agent, NodeInterfaces interfaces)
    {
        var problems = new ProblemReporter(agent, _loggers.CreateLogger<ProblemReporter>());
        _background.Run("problem-reports", problems.RunAsync, _stopping.Token);
        _overload = new OverloadMonitor(
            role.Queue,
            interfaces.DropCaches,
            new OverloadMetrics(role.Queue, _telemetry.Metrics),
            PreciseClock.Instance,
            _loggers.CreateLogger<OverloadMonitor>()
        );
        _overload.Apply(_config.Limits);
        _background.Run(
            "overload",
            stopping => new DedicatedThreads().RunAsync("overload", _overload.RunAsync, stopping),
            _stopping.Token
        );
        if (_signals.OwnsProcess)
        {
            _background.Run("memory-trim", new MemoryTrim(PreciseClock.Instance).RunAsync, _stopping.Token);
            var dump = new MetricDump(_telemetry.Metrics, _signals.MetricDumps, _loggers.CreateLogger<MetricDump>());
            _background.Run("metric-dump", dump.RunAsync, _stopping.Token);
            _background.Run("systemd-watchdog", _systemd.RunWatchdogAsync, _stopping.Token);
        }

        if (_signals.OwnsProcess && _config.Node.Server)
        {
            _background.Run("pool-watchdog", PoolWatchdog.RunAsync, _stopping.Token);
        }
    }

    private ConfigReload StartReloads(LocalAgent agent, AgentCertificates certificates)
    {
        var reload = new ConfigReload(
            _source,
            _enrollment,
            agent,
            certificates,
            Apply,
            _loggers.CreateLogger<ConfigReload>()
        );
        _background.Run("tls-files", certificates.RunAsync, _stopping.Token);
        _background.Run("reload", stopping => reload.RunAsync(_signals.Reloads, stopping), _stopping.Token);
        if (_config.Node.AutoReload)
        {
            _background.Run("config-files", reload.RunOnChangesAsync, _stopping.Token);
        }

        return reload;
    }

    /// <summary>Gives a reloaded configuration to the parts that take it beside the local agent.</summary>
    private void Apply(AgentConfig config)
    {
        _role?.Apply(config);
        _overload?.Apply(config.Limits);
        _interfaces?.Apply(config);
        _watches.Use(config);
    }

    private OwnReport ReportOf(AgentPools pools, AgentCertificates certificates) =>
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
        };

    private ProcessView View(LocalAgent agent, IAgentRole role, OwnReport report) =>
        new(
            new ClusterSurvey(agent, report, role.Remote, TimeProvider.System).RunAsync,
            role.Reads,
            new ReaderSurvey(agent.Pools.Lan, report, role.Reads, role.Remote, TimeProvider.System).RunAsync,
            static json => MachineReport.Write(json, TimeProvider.System.GetUtcNow()),
            ThreadUses.Read,
            _log.Subscribers.Add
        );

    private async ValueTask LeaveAndEndAsync()
    {
        // First: Consul's servers forward no request to a leader that has left the pool.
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
            // No other server can lead in time: the others elect one when they notice that this one has ended.
        }
    }

    /// <summary>Leaves the pools; false if other members may not have received it.</summary>
    private async ValueTask<bool> LeaveAsync()
    {
        LogLeaving(_logger);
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

    /// <summary>
    /// Answers for a while, so that clients which have not heard of the departure find this server and not a closed
    /// port.
    /// </summary>
    private async ValueTask DrainAsync(CancellationToken ended)
    {
        try
        {
            await Task.Delay(_config.Performance.LeaveDrainTime.ToTimeSpan(), ended);
        }
        catch (OperationCanceledException)
        {
            // The agent has left; only the time for late requests is shorter.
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
            Probes = CheckProbes.All(TimeProvider.System, () => CheckTls.Of(_config, certificates)),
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
