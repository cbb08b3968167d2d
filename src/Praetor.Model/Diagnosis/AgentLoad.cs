using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>The response of <c>/v1/praetor/load</c>: one agent's load samples for the last hour.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record AgentLoad
{
    /// <summary>The node name of the agent.</summary>
    public string Node { get; init; } = "";

    /// <summary>Whether the agent is a server. Client agents report no commits and no watchers.</summary>
    public bool Server { get; init; }

    /// <summary>Up to 360 samples of 10 seconds each, starting with the oldest.</summary>
    public IReadOnlyList<LoadSample>? Samples { get; init; }
}

/// <summary>
/// One telemetry interval. Request rates are per second, and gauges have their value at the end of the interval.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record LoadSample
{
    /// <summary>The end of the interval, as a Unix time in seconds.</summary>
    public long Time { get; init; }

    /// <summary>The number of HTTP requests per second.</summary>
    public double HttpRequests { get; init; }

    /// <summary>The number of RPC requests per second.</summary>
    public double RpcRequests { get; init; }

    /// <summary>The number of DNS queries per second.</summary>
    public double DnsRequests { get; init; }

    /// <summary>
    /// The mean duration of a Raft commit. The value is 0 without commits, for example on a follower.
    /// </summary>
    public double CommitMilliseconds { get; init; }

    /// <summary>The duration of the slowest Raft commit in the interval.</summary>
    public double CommitMillisecondsMax { get; init; }

    /// <summary>The number of blocking queries and gRPC streams that are open on this server.</summary>
    public long Watchers { get; init; }

    /// <summary>The resident memory of the process.</summary>
    public long MemoryBytes { get; init; }

    /// <inheritdoc cref="AgentReport.DiskBytesFree"/>
    public long DiskBytesFree { get; init; }
}
