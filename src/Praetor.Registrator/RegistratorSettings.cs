using Praetor.Registrator.Services;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;

namespace Praetor.Registrator;

/// <summary>What the command line and the environment ask for, validated.</summary>
internal sealed record RegistratorSettings
{
    public required ClientSettings Agent { get; init; }

    public required DockerHost Engine { get; init; }

    /// <summary>Null if the engine is asked without TLS.</summary>
    public required ClientTlsSettings? EngineTls { get; init; }

    public required ServiceOptions Services { get; init; }

    public required TagTemplate Tags { get; init; }

    /// <summary><c>-owner</c>; empty for the one that follows from the engine.</summary>
    public required string Owner { get; init; }

    /// <summary>The time between two lists of all containers; null for the default.</summary>
    public required TimeSpan? Resync { get; init; }

    /// <summary>
    /// <c>-cleanup</c>: whether services that were kept are removed at the start and with each <see cref="Resync"/>.
    /// </summary>
    public required bool CleansUp { get; init; }

    /// <summary>
    /// How often the first request to the agent is repeated before the process ends; negative for no end.
    /// </summary>
    public required long RetryAttempts { get; init; }

    public required TimeSpan RetryInterval { get; init; }
}
