namespace Praetor.Proxy.Http;

/// <summary>The result of one <see cref="Attempt"/>.</summary>
/// <param name="Status">What happens to the request next.</param>
/// <param name="Reply">The proxy's own reply. It is set only for <see cref="AttemptStatus.Failed"/>.</param>
internal readonly record struct AttemptOutcome(AttemptStatus Status, LocalReply? Reply = null)
{
    public static AttemptOutcome Failed(LocalReply reply) => new(AttemptStatus.Failed, reply);
}

internal enum AttemptStatus
{
    /// <summary>The client has received the upstream's response.</summary>
    Responded,

    /// <summary>The client has disconnected, and needs no response.</summary>
    ClientLeft,

    /// <summary>No further attempt follows, and the client gets the proxy's own reply.</summary>
    Failed,

    /// <summary>The route retries the request after a pause.</summary>
    Retry,

    /// <summary>The upstream has not processed the request, so the proxy sends it again immediately.</summary>
    Resend,
}
