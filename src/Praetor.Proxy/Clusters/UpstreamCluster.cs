using System.Net;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Extensions.Clusters.Aggregate.V3;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Tls;
using DiscoveryType = Envoy.Config.Cluster.V3.Cluster.Types.DiscoveryType;
using HttpProtocolOptions = Envoy.Extensions.Upstreams.Http.V3.HttpProtocolOptions;

namespace Praetor.Proxy.Clusters;

/// <summary>A set of upstream hosts, with load balancing and outlier detection. Thread-safe.</summary>
internal sealed class UpstreamCluster
{
    private const int FactorPercentDefault = 140;

    private readonly Cluster _settings;
    private readonly TableContext _context;
    private readonly Outliers? _outliers;
    private readonly HttpProtocolOptions? _http;
    private readonly long _began;

    // The targets of an aggregate cluster, in failover order. Null for other clusters.
    private readonly string[]? _targets;
    private uint _turns;

    // Guards the fields below, and the records of the hosts. _levels is read without it.
    private readonly Lock _gate = new();
    private List<Member> _members = [];
    private int _factorPercent = FactorPercentDefault;
    private volatile HostLevels? _levels;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public UpstreamCluster(Cluster settings, TableContext context)
    {
        (_settings, _context, _began) = (settings, context, context.Services.Time.GetTimestamp());
        Destination = new ClusterName(settings.Name);
        var previous = context.FindCluster(settings.Name)?.Dialer.Tls?.Identity;
        Dialer = new HostDialer(
            settings,
            settings.TransportSocket is { } tls ? new UpstreamTls(tls, context.Tls, previous) : null,
            context.Services.Time
        );
        Breaker = new CircuitBreaker(settings.CircuitBreakers);
        _outliers = settings.OutlierDetection is { } detection ? new Outliers(detection) : null;
        _http = settings
            .TypedExtensionProtocolOptions.Values.Select(ResourceReader.Unpack)
            .OfType<HttpProtocolOptions>()
            .FirstOrDefault();
        if (settings.ClusterType is { } custom)
        {
            _targets = ResourceReader.Unpack(custom.TypedConfig) is ClusterConfig aggregate
                ? [.. aggregate.Clusters]
                : throw RejectedResourceException.Unsupported(custom.Name);
        }
        else if (settings.Type == DiscoveryType.Eds)
        {
            EndpointsName = settings.EdsClusterConfig is { ServiceName: { Length: > 0 } name } ? name : settings.Name;
        }
        else
        {
            Assign(settings.LoadAssignment);
        }
    }

    public ClusterName Destination { get; }

    /// <summary>The name of the cluster's EDS load assignment; null if it does not use EDS.</summary>
    public string? EndpointsName { get; }

    public HostDialer Dialer { get; }

    public CircuitBreaker Breaker { get; }

    /// <summary>Whether the hosts are known. An aggregate cluster needs the hosts of its first target.</summary>
    public bool IsWarm =>
        _targets is [var first, ..]
            ? _context.FindCluster(first) is not { _targets: null, _levels: null }
            : _targets is not null || _levels is not null;

    private TimeSpan Now => _context.Services.Time.GetElapsedTime(_began);

    public bool SpeaksHttp2(bool clientDoes) =>
        _http is { UseDownstreamProtocolConfig: not null }
            ? clientDoes
            : (_http?.ExplicitHttpConfig?.Http2ProtocolOptions ?? _settings.Http2ProtocolOptions) is not null;

    /// <summary>Replaces the hosts; null leaves none.</summary>
    /// <exception cref="RejectedResourceException">An address is invalid.</exception>
    public void Assign(ClusterLoadAssignment? assignment)
    {
        // A stale instance can have the address of a healthy instance, so the healthy instances come first.
        var listed = (
            from locality in assignment?.Endpoints ?? []
            from endpoint in locality.LbEndpoints
            orderby IsHealthy(endpoint) descending
            select (Address: EnvoyValues.ToEndPoint(endpoint.Endpoint?.Address), Endpoint: endpoint, locality.Priority)
        )
            .DistinctBy(static it => it.Address)
            .ToList();
        lock (_gate)
        {
            var known = _members.ToDictionary(static it => it.Host.Address, static it => it.Host);
            _members = listed.ConvertAll(it => new Member(
                known.GetValueOrDefault(it.Address) ?? new Host(this, it.Address),
                Math.Max(it.Endpoint.LoadBalancingWeight.Or(1), 1),
                IsHealthy(it.Endpoint),
                it.Priority
            ));
            _factorPercent = (assignment?.Policy?.OverprovisioningFactor).Or(FactorPercentDefault);
            RankLocked();
        }

        static bool IsHealthy(LbEndpoint endpoint) =>
            endpoint.HealthStatus is HealthStatus.Unknown or HealthStatus.Healthy or HealthStatus.Degraded;
    }

    /// <summary>
    /// Chooses the host for a connection or an attempt; null if there is none. An aggregate cluster returns a host of
    /// one of its targets.
    /// </summary>
    /// <param name="hash">The request's hash; null if it has none.</param>
    /// <param name="redirectedFrom">The address that the client has dialled, if its connection was redirected.</param>
    public Host? Choose(ulong? hash, IPEndPoint? redirectedFrom)
    {
        if (_targets is not null)
        {
            UpstreamCluster[] targets =
            [
                .. _targets
                    .Select(_context.FindCluster)
                    .OfType<UpstreamCluster>()
                    .Where(static it => it._targets is null),
            ];
            return HostLevels
                .Spill(targets, static it => it.Levels()?.Health ?? 0, hash, Random.Shared)
                ?.Choose(hash, redirectedFrom);
        }

        if (_settings.Type == DiscoveryType.OriginalDst)
        {
            // Without a redirect, the original destination is the proxy, which would connect to itself in a loop.
            return redirectedFrom is null ? null : new Host(this, redirectedFrom);
        }

        return Levels()?.Choose(Interlocked.Increment(ref _turns), hash, Random.Shared);
    }

    /// <summary>Records the outcome of a connection or a request for the passive health checks.</summary>
    public void Report(Host host, bool hasFailed)
    {
        if (!hasFailed || _outliers is null)
        {
            host.Record.Failures = 0;
            return;
        }

        var now = Now;
        lock (_gate)
        {
            if (!_outliers.CountFailure(host.Record, _members, now, Random.Shared))
            {
                return;
            }

            RankLocked();
        }

        _context.Log.Ejected(host.Name, Destination.Description, host.Record.ReturnsAt - now);
    }

    private HostLevels? Levels()
    {
        if (_levels is { ValidUntil: var until } && until != TimeSpan.MaxValue && until <= Now)
        {
            lock (_gate)
            {
                RankLocked();
            }
        }

        return _levels;
    }

    private void RankLocked() => _levels = new HostLevels(_settings, _members, _factorPercent, Now);
}
