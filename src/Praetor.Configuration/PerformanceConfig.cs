using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Times and modes of the internal protocols.</summary>
public sealed record PerformanceConfig
{
    /// <summary>What applies when nothing is configured.</summary>
    public static PerformanceConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Factor on the times of Raft, 1 to 10.</summary>
    public required int RaftMultiplier { get; init; }

    /// <summary>How long a request waits for a leader.</summary>
    public required GoDuration RpcHoldTimeout { get; init; }

    /// <summary>How long a server that has left its pools still answers, while clients find the others.</summary>
    public required GoDuration LeaveDrainTime { get; init; }

    /// <summary>After how much silence a gRPC connection is checked.</summary>
    public required GoDuration GrpcKeepaliveInterval { get; init; }

    /// <summary>How long the answer to that check may take.</summary>
    public required GoDuration GrpcKeepaliveTimeout { get; init; }

    /// <summary>Whether a server serves subscriptions.</summary>
    public required bool ServesStreams { get; init; }

    /// <summary>Whether queries that wait for the health of a service are answered from a subscription.</summary>
    public required bool UsesStreams { get; init; }

    /// <summary>Whether a client agent may answer a read without a call of its own.</summary>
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
