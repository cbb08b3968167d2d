namespace Praetor.Client;

/// <summary>A check of an instance or a node: a TTL, an alias, or one target with an interval.</summary>
public sealed partial class CheckDefinition
{
    /// <summary>Unique on the agent; null lets the agent choose.</summary>
    public string? CheckId { get; init; }

    /// <summary>Shown in the web UI.</summary>
    public string? Name { get; init; }

    /// <summary>The status until the first result; critical by default.</summary>
    public CheckStatus Status { get; init; }

    /// <summary>
    /// The check becomes critical after this time without <see cref="IAgentClient.UpdateCheckAsync"/>.
    /// </summary>
    public TimeSpan? Ttl { get; init; }

    /// <summary>The agent gets this address: 2xx passes, and 429 is a warning.</summary>
    public Uri? Http { get; init; }

    /// <summary>The agent connects to this <c>host:port</c>.</summary>
    public string? Tcp { get; init; }

    /// <summary>The agent asks gRPC's health service at this <c>host:port[/service]</c>.</summary>
    public string? Grpc { get; init; }

    /// <summary>The time between two probes of the target.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>How long a probe may take; null means 10 seconds.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>
    /// The agent removes the instance when the check was critical for this time, at least a minute; null means never.
    /// </summary>
    public TimeSpan? DeregisterCriticalServiceAfter { get; init; }
}

internal sealed record CheckUpdate(CheckStatus Status, string? Output);
