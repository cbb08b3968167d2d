using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Timeouts and modes of the internal protocols.</summary>
public sealed record PerformanceConfig
{
    public static PerformanceConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The multiplier for Raft's timeouts, from 1 to 10.</summary>
    public required int RaftMultiplier { get; init; }

    /// <summary>How long a request waits for a leader.</summary>
    public required GoDuration RpcHoldTimeout { get; init; }

    /// <summary>
    /// How long a server keeps serving requests after it has left, so that client agents can switch servers.
    /// </summary>
    public required GoDuration LeaveDrainTime { get; init; }

    /// <summary>The idle time after which a gRPC connection gets a keepalive ping.</summary>
    public required GoDuration GrpcKeepaliveInterval { get; init; }

    /// <summary>How long to wait for the response to a keepalive ping.</summary>
    public required GoDuration GrpcKeepaliveTimeout { get; init; }

    /// <summary>Whether a server serves subscriptions.</summary>
    public required bool ServesStreams { get; init; }

    /// <summary>Whether blocking queries for service health are served from a subscription.</summary>
    public required bool UsesStreams { get; init; }

    /// <summary>Whether a client agent may serve a read from a shared RPC or a subscription.</summary>
    public required bool SharesReads { get; init; }

    /// <summary>Whether a server limits its xDS streams to its share of the proxies.</summary>
    public required bool BalancesXdsStreams { get; init; }

    internal static PerformanceConfig Read(ConfigReader read) =>
        new()
        {
            RaftMultiplier = read.Get(PerformanceKeys.RaftMultiplier),
            RpcHoldTimeout = read.Get(PerformanceKeys.RpcHoldTimeout),
            LeaveDrainTime = read.Get(PerformanceKeys.LeaveDrainTime),
            GrpcKeepaliveInterval = read.Get(PerformanceKeys.GrpcKeepaliveInterval),
            GrpcKeepaliveTimeout = read.Get(PerformanceKeys.GrpcKeepaliveTimeout),
            ServesStreams = read.Get(PerformanceKeys.RpcEnableStreaming),
            UsesStreams = read.Get(PerformanceKeys.UseStreamingBackend),
            SharesReads = read.Get(PerformanceKeys.ShareReads),
            BalancesXdsStreams =
                read.Get(PerformanceKeys.XdsLoadBalancing) && read.Get(PerformanceKeys.XdsLoadBalancingInPerformance),
        };
}
