using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>performance</c>.</summary>
internal static class PerformanceKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<int> RaftMultiplier = Keys.Integer(
            "performance.raft_multiplier",
            5,
            "Factor on the times of Raft, 1 to 10."
        )
        .InDev(1)
        .Reloads(ReloadPart.Raft)
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> LeaveDrainTime = Keys.Duration(
            "performance.leave_drain_time",
            "5s",
            "How long a server that has left still answers, while clients find the others."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> RpcHoldTimeout = Keys.Duration(
            "performance.rpc_hold_timeout",
            "7s",
            "How long a request waits for a leader."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> GrpcKeepaliveInterval = Keys.Duration(
            "performance.grpc_keepalive_interval",
            "30s",
            "Pause between gRPC keepalives."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> GrpcKeepaliveTimeout = Keys.Duration(
            "performance.grpc_keepalive_timeout",
            "20s",
            "How long a gRPC keepalive may take."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> ShareReads = Keys.Bool(
            "performance.share_reads",
            true,
            "Let equal reads share a call to the servers, and answer frequent stale reads of a service from a subscription."
        )
        .ClientOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> UseStreamingBackend = Keys.Bool(
            "use_streaming_backend",
            true,
            "Let clients follow health by streams."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> RpcEnableStreaming = Keys.Bool(
            "rpc.enable_streaming",
            true,
            "Let servers serve streams."
        )
        .ServerOnly()
        .HasEffect();

    /// <summary>All keys declared here.</summary>
    public static KeyGroup Group => Keys;
}
