using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Extensions.Clusters.Aggregate.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using HttpProtocolOptions = Envoy.Extensions.Upstreams.Http.V3.HttpProtocolOptions;

namespace Praetor.Xds.Resources;

/// <summary>Creates Envoy clusters, and applies the settings that all kinds of proxies share.</summary>
internal static class Clusters
{
    public const string AggregateType = "envoy.clusters.aggregate";

    // Envoy's default.
    private const ulong RingSizeMinDefault = 1024;

    private static readonly GoDuration ConnectTimeoutDefault = GoDuration.FromSeconds(5);

    // As in Consul.
    private static readonly GoDuration DnsRefresh = GoDuration.FromSeconds(10);

    /// <summary>Creates an EDS cluster, whose endpoints come from the load assignment with the same name.</summary>
    public static Cluster Discovered(string name, GoDuration connectTimeout, GoDuration fetchTimeout) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.Eds,
            EdsClusterConfig = new() { EdsConfig = Basics.SameStream(fetchTimeout) },
            ConnectTimeout = ToTimeout(connectTimeout),
            OutlierDetection = new OutlierDetection(),
        };

    /// <summary>
    /// Creates the cluster for a mesh service. Panic mode is disabled, so unhealthy instances never get traffic.
    /// </summary>
    public static Cluster ForService(string name, GoDuration connectTimeout, GoDuration fetchTimeout)
    {
        var cluster = Discovered(name, connectTimeout, fetchTimeout);
        cluster.AltStatName = name;
        cluster.CommonLbConfig = new() { HealthyPanicThreshold = new() };
        return cluster;
    }

    /// <summary>A cluster of one address.</summary>
    public static Cluster Static(string name, Address address) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.Static,
            LoadAssignment = new ClusterLoadAssignment
            {
                ClusterName = name,
                Endpoints =
                {
                    new LocalityLbEndpoints
                    {
                        LbEndpoints = { new LbEndpoint { Endpoint = new() { Address = address } } },
                    },
                },
            },
        };

    /// <summary>Creates a cluster without endpoints, for routes that must refer to an existing cluster.</summary>
    public static Cluster Empty(string name) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.Static,
            ConnectTimeout = ToTimeout(default),
            LoadAssignment = new ClusterLoadAssignment { ClusterName = name },
        };

    /// <summary>A cluster that connects to the address which the application has called.</summary>
    public static Cluster ForOriginalDestination(string name, GoDuration connectTimeout) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.OriginalDst,
            ConnectTimeout = ToTimeout(connectTimeout),
            LbPolicy = Cluster.Types.LbPolicy.ClusterProvided,
        };

    /// <summary>Creates an aggregate cluster, which uses the first member that has healthy instances.</summary>
    public static Cluster Aggregate(string name, GoDuration connectTimeout, IEnumerable<string> members) =>
        new()
        {
            Name = name,
            AltStatName = name,
            ClusterType = new()
            {
                Name = AggregateType,
                TypedConfig = Basics.Pack(new ClusterConfig { Clusters = { members } }),
            },
            ConnectTimeout = ToTimeout(connectTimeout),
            LbPolicy = Cluster.Types.LbPolicy.ClusterProvided,
        };

    /// <summary>
    /// Makes the cluster resolve the endpoint's host name. Strict DNS uses all addresses, and logical DNS only the
    /// first.
    /// </summary>
    public static Cluster Resolving(this Cluster cluster, LbEndpoint endpoint, bool isStrict)
    {
        cluster.Type = isStrict ? Cluster.Types.DiscoveryType.StrictDns : Cluster.Types.DiscoveryType.LogicalDns;
        cluster.EdsClusterConfig = null;
        cluster.DnsRefreshRate = DnsRefresh.ToDuration();
        cluster.DnsLookupFamily = Cluster.Types.DnsLookupFamily.V4Only;
        cluster.LoadAssignment = new ClusterLoadAssignment
        {
            ClusterName = cluster.Name,
            Endpoints = { new LocalityLbEndpoints { LbEndpoints = { endpoint } } },
        };
        return cluster;
    }

    /// <summary>By default, a DNS cluster uses only the IPv6 addresses of a host name that has both kinds.</summary>
    public static Cluster PreferringIPv4(this Cluster cluster)
    {
        if (cluster.Type is Cluster.Types.DiscoveryType.StrictDns or Cluster.Types.DiscoveryType.LogicalDns)
        {
            cluster.DnsLookupFamily = Cluster.Types.DnsLookupFamily.V4Preferred;
        }

        return cluster;
    }

    /// <summary>Enables HTTP/2 if the protocol requires it.</summary>
    public static Cluster Speaking(this Cluster cluster, string protocol)
    {
        if (protocol is "http2" or "grpc")
        {
            var options = new HttpProtocolOptions { ExplicitHttpConfig = new() { Http2ProtocolOptions = new() } };
            cluster.TypedExtensionProtocolOptions[HttpProtocolOptions.Descriptor.FullName] = Basics.Pack(options);
        }

        return cluster;
    }

    /// <summary>Makes the cluster use the HTTP version of each downstream request.</summary>
    public static Cluster SpeakingAsCaller(this Cluster cluster)
    {
        var options = new HttpProtocolOptions
        {
            UseDownstreamProtocolConfig = new() { HttpProtocolOptions = new(), Http2ProtocolOptions = new() },
        };
        cluster.TypedExtensionProtocolOptions[HttpProtocolOptions.Descriptor.FullName] = Basics.Pack(options);
        return cluster;
    }

    /// <summary>Sets circuit breakers and outlier detection. An invalid health check counts as unset.</summary>
    public static Cluster Limited(
        this Cluster cluster,
        RenderContext context,
        UpstreamLimits? limits,
        PassiveHealthCheck? check
    ) =>
        cluster.Limited(
            limits,
            check is null
                ? null
                : context.Attempt(
                    $"the passive health check of {GoQuote.Quote(cluster.Name)} is ignored",
                    () => Checked(check)
                )
        );

    /// <summary>Sets the load balancing policy. An invalid policy counts as unset.</summary>
    public static Cluster Balanced(this Cluster cluster, RenderContext context, LoadBalancer? balancer) =>
        cluster.Balanced(
            balancer is null
                ? null
                : context.Attempt(
                    $"the load balancer of {GoQuote.Quote(cluster.Name)} is ignored",
                    () => Checked(balancer)
                )
        );

    /// <exception cref="RenderException">Envoy would reject a cluster with this health check.</exception>
    public static PassiveHealthCheck Checked(PassiveHealthCheck check)
    {
        EnvoyRules.Checked(Empty("sample").Limited(limits: null, check));
        return check;
    }

    /// <exception cref="RenderException">Envoy would reject a cluster with this load balancer.</exception>
    public static LoadBalancer Checked(LoadBalancer balancer)
    {
        EnvoyRules.Checked(Empty("sample").Balanced(balancer));
        return balancer;
    }

    /// <summary>A null value selects Envoy's default.</summary>
    public static Cluster Limited(this Cluster cluster, UpstreamLimits? limits, PassiveHealthCheck? check)
    {
        cluster.CircuitBreakers = new CircuitBreakers();
        if (limits is not null)
        {
            cluster.CircuitBreakers.Thresholds.Add(
                new CircuitBreakers.Types.Thresholds
                {
                    MaxConnections = (uint?)limits.MaxConnections,
                    MaxPendingRequests = (uint?)limits.MaxPendingRequests,
                    MaxRequests = (uint?)limits.MaxConcurrentRequests,
                }
            );
        }

        cluster.OutlierDetection = new OutlierDetection
        {
            Interval = check?.Interval.IfPositive(),
            Consecutive5Xx = check is { MaxFailures: > 0 } ? check.MaxFailures : null,
            EnforcingConsecutive5Xx = check?.EnforcingConsecutive5xx,
            MaxEjectionPercent = check?.MaxEjectionPercent,
            BaseEjectionTime = check?.BaseEjectionTime?.IfPositive(),
        };
        return cluster;
    }

    /// <summary>
    /// Unset counts and sizes are omitted. Consul sends them as 0, which Envoy rejects or treats as an empty ring.
    /// </summary>
    private static Cluster Balanced(this Cluster cluster, LoadBalancer? balancer)
    {
        cluster.LbPolicy = balancer?.Policy switch
        {
            "least_request" => Cluster.Types.LbPolicy.LeastRequest,
            "random" => Cluster.Types.LbPolicy.Random,
            "ring_hash" => Cluster.Types.LbPolicy.RingHash,
            "maglev" => Cluster.Types.LbPolicy.Maglev,
            _ => Cluster.Types.LbPolicy.RoundRobin,
        };
        if (balancer is { Policy: "least_request", LeastRequestConfig.ChoiceCount: var count })
        {
            cluster.LeastRequestLbConfig = new() { ChoiceCount = count > 0 ? count : null };
        }
        else if (balancer is { Policy: "ring_hash", RingHashConfig: { } ring })
        {
            cluster.RingHashLbConfig = new()
            {
                MinimumRingSize = ring switch
                {
                    { MinimumRingSize: > 0 } => ring.MinimumRingSize,
                    { MaximumRingSize: > 0 and < RingSizeMinDefault } => ring.MaximumRingSize,
                    _ => null,
                },
                MaximumRingSize = ring.MaximumRingSize > 0 ? ring.MaximumRingSize : null,
            };
        }

        return cluster;
    }

    public static Cluster Secured(this Cluster cluster, TransportSocket tls)
    {
        cluster.TransportSocket = tls;
        return cluster;
    }

    public static Duration ToTimeout(GoDuration connectTimeout) =>
        connectTimeout.IfPositive() ?? ConnectTimeoutDefault.ToDuration();
}
