using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>performance</c>.</summary>
internal static class PerformanceKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<PerformanceConfig>]
    public static readonly ConfigKey<int> RaftMultiplier = Keys.Integer(
            "performance.raft_multiplier",
            5,
            "The multiplier for Raft's timeouts, from 1 to 10. A lower value detects a failed leader sooner. A "
                + "higher value tolerates slower servers and networks."
        )
        .InDev(1)
        .Reloads()
        .ServerOnly()
        .HasEffect();

    [Setting<PerformanceConfig>]
    public static readonly ConfigKey<GoDuration> LeaveDrainTime = Keys.Duration(
            "performance.leave_drain_time",
            "5s",
            "How long a server keeps serving requests after it has left the cluster, so that client agents can "
                + "switch to other servers."
        )
        .ServerOnly()
        .SetsTimer()
        .HasEffect();

    [Setting<PerformanceConfig>]
    public static readonly ConfigKey<GoDuration> RpcHoldTimeout = Keys.Duration(
            "performance.rpc_hold_timeout",
            "7s",
            "How long a request waits for a leader to be elected before the request fails."
        )
        .SetsTimer()
        .HasEffect();

    /// <remarks>A connection gets a ping when it has been idle for this time.</remarks>
    [Setting<PerformanceConfig>]
    public static readonly ConfigKey<GoDuration> GrpcKeepaliveInterval = Keys.Duration(
            "performance.grpc_keepalive_interval",
            "30s",
            "The time between keepalive pings on gRPC connections. A client agent uses at most 4s for a Praetor server."
        )
        .StartsAt(GoDuration.FromSeconds(1))
        .CapsAt(KeyRanges.TimerMax)
        .HasEffect();

    [Setting<PerformanceConfig>]
    public static readonly ConfigKey<GoDuration> GrpcKeepaliveTimeout = Keys.Duration(
            "performance.grpc_keepalive_timeout",
            "20s",
            "How long the agent waits for the response to a keepalive ping before it closes the gRPC connection. "
                + "A client agent waits at most 7s for a Praetor server."
        )
        .StartsAt(GoDuration.FromSeconds(1))
        .CapsAt(KeyRanges.TimerMax)
        .HasEffect();

    [Setting<PerformanceConfig>("SharesReads")]
    public static readonly ConfigKey<bool> ShareReads = Keys.Bool(
            "performance.share_reads",
            true,
            "Combines identical concurrent reads into one RPC, and serves frequent stale reads of a service from "
                + "a subscription."
        )
        .ClientOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> XdsLoadBalancing = Keys.Bool(
            "enable_xds_load_balancing",
            true,
            "Makes a server close the xDS streams that exceed its share of the proxies, so that those proxies "
                + "connect to other servers. Set it to false if a load balancer distributes the streams."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> XdsLoadBalancingInPerformance = Keys.Bool(
            "performance.enable_xds_load_balancing",
            true,
            "The same setting as enable_xds_load_balancing. If either key is false, the server does not limit its streams."
        )
        .ServerOnly()
        .HasEffect();

    [Setting<PerformanceConfig>("UsesStreams")]
    public static readonly ConfigKey<bool> UseStreamingBackend = Keys.Bool(
            "use_streaming_backend",
            true,
            "Makes the agent serve blocking queries for service health from a stream of changes, instead of "
                + "polling the servers."
        )
        .HasEffect();

    [Setting<PerformanceConfig>("ServesStreams")]
    public static readonly ConfigKey<bool> RpcEnableStreaming = Keys.Bool(
            "rpc.enable_streaming",
            true,
            "Makes this server offer the streams that use_streaming_backend needs."
        )
        .ServerOnly()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
