using Praetor.Certificates.Connections;

namespace Praetor.Platform.AutoJoin;

/// <summary>The external dependencies of the providers. Tests replace them.</summary>
/// <param name="Network">Sends requests to public APIs.</param>
/// <param name="Connect">Creates a client for an API server that has its own CA. The caller disposes it.</param>
/// <param name="Environment">
/// Returns an environment variable, or null. Credentials may come from the environment.
/// </param>
/// <param name="Time">The clock for signatures.</param>
public sealed record AutoJoinSeams(
    HttpMessageInvoker Network,
    Func<TlsClient, HttpMessageInvoker> Connect,
    Func<string, string?> Environment,
    TimeProvider Time
);
