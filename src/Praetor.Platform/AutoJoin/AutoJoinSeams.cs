using Praetor.Certificates.Connections;

namespace Praetor.Platform.AutoJoin;

/// <summary>What the providers need of the world; tests replace it.</summary>
/// <param name="Network">Sends requests to public APIs.</param>
/// <param name="Connect">Makes a client for an API server with an authority of its own. The caller disposes it.</param>
/// <param name="Environment">Gives an environment variable, or null: credentials may stand there.</param>
/// <param name="Time">For signatures.</param>
public sealed record AutoJoinSeams(
    HttpMessageInvoker Network,
    Func<TlsClient, HttpMessageInvoker> Connect,
    Func<string, string?> Environment,
    TimeProvider Time
);
