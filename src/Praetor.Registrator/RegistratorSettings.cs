using Praetor.Registrator.Services;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;

namespace Praetor.Registrator;

/// <summary>The validated settings from the command line and the environment.</summary>
internal sealed record RegistratorSettings
{
    public required ClientSettings Agent { get; init; }

    public required DockerHost Engine { get; init; }

    /// <summary>Null if the connection to the engine does not use TLS.</summary>
    public required ClientTlsSettings? EngineTls { get; init; }

    public required ServiceOptions Services { get; init; }

    public required TagTemplate Tags { get; init; }

    /// <summary>
    /// <c>-owner</c>. If it is empty, the owner is derived from the engine's name and data directory.
    /// </summary>
    public required string Owner { get; init; }

    /// <summary>The interval at which all containers are listed. Null selects the default of one minute.</summary>
    public required TimeSpan? Resync { get; init; }

    /// <summary>
    /// <c>-cleanup</c>: whether services that were kept are removed at the start and with each <see cref="Resync"/>.
    /// </summary>
    public required bool CleansUp { get; init; }

    /// <summary>
    /// How many times the first request to the agent is retried before the process exits. A negative value retries
    /// forever.
    /// </summary>
    public required long RetryAttempts { get; init; }

    public required TimeSpan RetryInterval { get; init; }
}
