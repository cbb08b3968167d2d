using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Extensions.Clusters.Aggregate.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using HttpProtocolOptions = Envoy.Extensions.Upstreams.Http.V3.HttpProtocolOptions;

namespace Praetor.Xds.Resources;

/// <summary>The forms of clusters, and the settings that all kinds of proxies give them.</summary>
internal static class Clusters
{
    // Envoy's own.
    private const ulong RingSizeMinDefault = 1024;

    private static readonly GoDuration ConnectTimeoutDefault = GoDuration.FromSeconds(5);

    // As in Consul.
    private static readonly GoDuration DnsRefresh = GoDuration.FromSeconds(10);

    /// <summary>A cluster whose instances come as a load assignment of its name.</summary>
    public static Cluster Discovered(string name, GoDuration connectTimeout, GoDuration fetchTimeout) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.Eds,
            EdsClusterConfig = new() { EdsConfig = Basics.SameStream(fetchTimeout) },
            ConnectTimeout = TimeoutOf(connectTimeout),
            OutlierDetection = new OutlierDetection(),
        };

    /// <summary>
    /// A cluster of a service of the mesh. It sends nothing to unhealthy instances, however many there are.
    /// </summary>
    public static Cluster OfService(string name, GoDuration connectTimeout, GoDuration fetchTimeout)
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

    /// <summary>A cluster without endpoints, for routes that must have one.</summary>
    public static Cluster Empty(string name) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.Static,
            ConnectTimeout = TimeoutOf(default),
            LoadAssignment = new ClusterLoadAssignment { ClusterName = name },
        };

    /// <summary>A cluster that connects to the address which the application has called.</summary>
    public static Cluster OfOriginalDestination(string name, GoDuration connectTimeout) =>
        new()
        {
            Name = name,
            Type = Cluster.Types.DiscoveryType.OriginalDst,
            ConnectTimeout = TimeoutOf(connectTimeout),
            LbPolicy = Cluster.Types.LbPolicy.ClusterProvided,
        };

    /// <summary>A cluster that uses the first of others that has healthy instances.</summary>
    public static Cluster Aggregate(string name, GoDuration connectTimeout, IEnumerable<string> members) =>
        new()
        {
            Name = name,
            AltStatName = name,
            ClusterType = new()
            {
                Name = "envoy.clusters.aggregate",
                TypedConfig = Basics.Pack(new ClusterConfig { Clusters = { members } }),
            },
            ConnectTimeout = TimeoutOf(connectTimeout),
            LbPolicy = Cluster.Types.LbPolicy.ClusterProvided,
        };

    /// <summary>
    /// Has the cluster look up the host name of an endpoint, and use its first address or, if strict, all.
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

    /// <summary>Has the cluster speak HTTP/2 if the protocol needs it.</summary>
    public static Cluster Speaking(this Cluster cluster, string protocol)
    {
        if (protocol is "http2" or "grpc")
        {
            var options = new HttpProtocolOptions { ExplicitHttpConfig = new() { Http2ProtocolOptions = new() } };
            cluster.TypedExtensionProtocolOptions[HttpProtocolOptions.Descriptor.FullName] = Basics.Pack(options);
        }

        return cluster;
    }

    /// <summary>Has the cluster speak the version of HTTP in which each request has come.</summary>
    public static Cluster SpeakingAsCaller(this Cluster cluster)
    {
        var options = new HttpProtocolOptions
        {
            UseDownstreamProtocolConfig = new() { HttpProtocolOptions = new(), Http2ProtocolOptions = new() },
        };
        cluster.TypedExtensionProtocolOptions[HttpProtocolOptions.Descriptor.FullName] = Basics.Pack(options);
        return cluster;
    }

    /// <summary>Sets circuit breakers and outlier detection. What is null is Envoy's default.</summary>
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
    /// Sets the policy of a resolver. Consul also sends 0 for a count or a size that is not set, which Envoy refuses or
    /// takes for an empty ring.
    /// </summary>
    public static Cluster Balanced(this Cluster cluster, LoadBalancer? balancer)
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

    public static Duration TimeoutOf(GoDuration connectTimeout) =>
        connectTimeout.IfPositive() ?? ConnectTimeoutDefault.ToDuration();
}
