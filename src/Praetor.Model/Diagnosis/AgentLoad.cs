using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>The last hour of one agent: the answer of <c>/v1/praetor/load</c>.</summary>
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

/// <summary>One interval of telemetry. Requests are per second, and levels are those at its end.</summary>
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
