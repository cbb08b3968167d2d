using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds;

/// <summary>The external dependencies of an <see cref="XdsServer"/>.</summary>
public sealed record XdsSeams
{
    /// <summary>
    /// Counts the catalog's proxies and gateways. Null in a client agent, which serves only local proxies.
    /// </summary>
    public required Func<int>? CountProxies { get; init; }

    /// <summary>Counts the other live servers that fail their probes. This server takes a share of their proxies.</summary>
    public Func<int> CountAvoidedServers { get; init; } = static () => 0;

    /// <summary>Returns a token that is cancelled when this server next finds that it is useless while others work.</summary>
    public Func<CancellationToken> ReadNextFault { get; init; } = static () => default;

    /// <summary>Whether the kernel supports IPv6. Otherwise Envoy rejects IPv6 addresses.</summary>
    public required bool HasIPv6 { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>For the jitter of retries.</summary>
    public required Random Random { get; init; }

    public required ILoggerFactory Loggers { get; init; }
}

/// <summary>
/// Configures this agent's proxies over xDS. A server also configures the proxies in the catalog. No query runs and no
/// Envoy message type is loaded before the first stream opens. Thread-safe.
/// </summary>
public sealed class XdsServer
{
    private readonly LocalAgent _agent;
    private readonly ProxyReporter _reporter;

    // Guards the two fields below. The times are for proxies that are registered with this agent.
    private readonly Lock _gate = new();
    private readonly HashSet<ProxyStream> _streams = [];
    private readonly Dictionary<string, GoTime> _disconnectedAt = new(StringComparer.Ordinal);

    private volatile TokenBucket? _updates;
    private long _statusChanges;

    public XdsServer(LocalAgent agent, XdsSeams seams)
    {
        (_agent, Time) = (agent, seams.Time);
        ReadNextFault = seams.ReadNextFault;
        var logger = seams.Loggers.CreateLogger<XdsServer>();
        var queries = new QueryRunner(new AgentQueries(agent, Time).FetchAsync, Time, new Jitter(seams.Random), logger);
        Graph = new RenderGraph(BuildAgentSettings(agent, seams), queries.FollowAsync, logger);
        Log = new RenderLog(Time, logger);
        _reporter = new ProxyReporter(agent, this, Time, logger);
        Kept = new KeptProxies(Time);
        Metrics = new XdsMetrics(
            agent.Telemetry.Create(new MeterOptions("praetor.xds")),
            onlyAnonymous => Streams().Count(stream => !onlyAnonymous || stream.IsAnonymous),
            () => Sessions?.Limit ?? 0
        );
        Sessions = seams.CountProxies is { } proxies
            ? new SessionLimit(() => (proxies(), agent.Pools.AliveServers - seams.CountAvoidedServers()), Metrics, Time)
            : null;
    }

    /// <summary>The service to register on the gRPC ports.</summary>
    public IGrpcService Service => new DiscoveryService(this);

    internal TimeProvider Time { get; }

    /// <inheritdoc cref="XdsSeams.ReadNextFault"/>
    internal Func<CancellationToken> ReadNextFault { get; }

    internal RenderGraph Graph { get; }

    internal RenderLog Log { get; }

    internal KeptProxies Kept { get; }

    /// <summary>The number of upstreams in the configuration that was admitted last, for any proxy.</summary>
    internal int LatestUpstreamCount { get; set; }

    internal XdsMetrics Metrics { get; }

    /// <summary>Null in a client agent.</summary>
    internal SessionLimit? Sessions { get; }

    /// <summary>Whether a server limits its streams to its share of the catalog's proxies.</summary>
    internal bool BalancesStreams => _agent.Config.Performance.BalancesXdsStreams;

    internal TokenResolver Tokens => _agent.TokenResolver;

    internal string NodeName => _agent.Config.Node.Name;

    /// <summary>Grows after each event that may change <see cref="Proxies"/>.</summary>
    internal long ProxiesVersion => Interlocked.Read(ref _statusChanges) + _agent.Local.View.Version;

    /// <summary>Starts the background loops, which run until the token is cancelled.</summary>
    public void Run(FairQueue queue, Background background, CancellationToken stopping)
    {
        // One write can wake thousands of these queries, so together they are one client of the fair queue.
        background.Run("xds-queries", token => queue.RunLoopAsync(Graph.RunAsync, token), stopping);
        background.Run("proxy-reports", _reporter.RunAsync, stopping);
        if (Sessions is { } sessions)
        {
            background.Run("xds-sessions", sessions.RunAsync, stopping);
        }
    }

    /// <summary>
    /// Limits the updates per second for all proxies together. A value of 0 or less disables the limit.
    /// </summary>
    public void LimitUpdates(double perSecond) =>
        _updates = perSecond > 0 ? new TokenBucket(perSecond, burst: 1, Time) : null;

    /// <summary>
    /// Releases the configuration that is kept for disconnected proxies. Connected proxies are not affected.
    /// </summary>
    public void DropCaches() => Kept.Clear();

    /// <summary>
    /// Returns a row for each stream and for each local proxy without a stream, sorted by node and ID. The caller must
    /// filter the rows by ACL permissions.
    /// </summary>
    public IReadOnlyList<ProxyStatus> Proxies()
    {
        var served = Streams().Select(static stream => stream.Status).OfType<ProxyStatus>().ToList();
        var connected = served
            .Where(it => it.Node == NodeName)
            .Select(static it => it.ID)
            .ToHashSet(StringComparer.Ordinal);
        var disconnectedAt = DisconnectionTimes();
        var absent =
            from entry in _agent.Local.View.LiveServices
            where entry.Service.Kind != ServiceKinds.Typical && !connected.Contains(entry.Service.ID)
            select new ProxyStatus
            {
                ID = entry.Service.ID,
                Node = NodeName,
                Service = new ProxyRegistration(entry.Service).Identity,
                Kind = entry.Service.Kind,
                State = ProxyStatus.Disconnected,
                DisconnectedAt = disconnectedAt.GetValueOrDefault(entry.Service.ID, GoTime.Zero),
                Notes = [],
            };
        return
        [
            .. served
                .Concat(absent)
                .OrderBy(static it => it.Node, StringComparer.Ordinal)
                .ThenBy(static it => it.ID, StringComparer.Ordinal),
        ];
    }

    internal string ReadSigningKey(IssuedCert leaf) => _agent.Certificates.ReadAuthorityKeyId(leaf.CertPEM);

    internal void Add(ProxyStream stream)
    {
        lock (_gate)
        {
            _streams.Add(stream);
        }
    }

    internal void Remove(ProxyStream stream)
    {
        lock (_gate)
        {
            _streams.Remove(stream);

            // A stream names its service only after its token has been accepted.
            if (stream.Status is { Service.Length: > 0 } status && status.Node == NodeName)
            {
                _disconnectedAt[status.ID] = GoTime.From(Time.GetUtcNow());
            }
        }

        ForgetDeregistered();
        StatusChanged();
    }

    /// <summary>
    /// The proxy of a short job disconnects before it is deregistered, and never returns. Each later disconnection
    /// cleans up, so that the memory for such proxies does not grow with the number of jobs.
    /// </summary>
    private void ForgetDeregistered()
    {
        var view = _agent.Local.View;
        Kept.Release(id => view.Service(id) is null);
        lock (_gate)
        {
            foreach (var id in _disconnectedAt.Keys.Where(id => view.Service(id) is null).ToList())
            {
                _disconnectedAt.Remove(id);
            }
        }
    }

    internal void StatusChanged() => Interlocked.Increment(ref _statusChanges);

    /// <summary>Waits until the rate limit allows an update.</summary>
    internal Task PaceAsync(CancellationToken cancellationToken) =>
        _updates?.TryReserve(TimeSpan.FromDays(1)) is { Ticks: > 0 } wait
            ? Task.Delay(wait, Time, cancellationToken)
            : Task.CompletedTask;

    private ProxyStream[] Streams()
    {
        lock (_gate)
        {
            return [.. _streams];
        }
    }

    internal static AgentSettings BuildAgentSettings(LocalAgent agent, XdsSeams seams)
    {
        var own = agent.Config.Addresses.Advertise;
        List<(IPAddress, int)> sources =
        [
            (IPAddress.Loopback, 8),
            (own, own.AddressFamily == AddressFamily.InterNetwork ? 32 : 128),
        ];
        if (seams.HasIPv6)
        {
            sources.Add((IPAddress.IPv6Loopback, 128));
        }

        string[] domains = [agent.Config.Node.Domain.Trim('.'), agent.Config.Node.AltDomain.Trim('.')];
        return new AgentSettings(
            agent.Config.Node.Datacenter,
            agent.Config.Acl.Settings.ProxiesAllowWithoutIntention,
            [.. sources.Distinct()]
        )
        {
            Domains = Array.FindAll(domains, static it => it.Length > 0),
            IsIPv6Node = agent.Config.Addresses.IsIPv6Node,
        };
    }

    /// <summary>
    /// Returns when each local proxy was disconnected, and forgets deregistered proxies. A gateway cannot work without
    /// a stream, so a gateway that has never connected counts as disconnected since it was first seen. For example, the
    /// gateway may not have started after a reboot.
    /// </summary>
    private Dictionary<string, GoTime> DisconnectionTimes()
    {
        ForgetDeregistered();
        var view = _agent.Local.View;
        var now = GoTime.From(Time.GetUtcNow());
        var gateways = view.LiveServices.Where(static it =>
            it.Service.Kind is not (ServiceKinds.Typical or ServiceKinds.ConnectProxy)
        );
        lock (_gate)
        {
            foreach (var gateway in gateways)
            {
                _disconnectedAt.TryAdd(gateway.Service.ID, now);
            }

            return new(_disconnectedAt, StringComparer.Ordinal);
        }
    }
}
