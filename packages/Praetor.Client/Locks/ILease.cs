namespace Praetor.Client;

/// <summary>
/// A held lock or slot. Disposing releases it; if the agent is away, that does not throw, and the session expires.
/// </summary>
public interface ILease : IAsyncDisposable
{
    /// <summary>Cancelled when the lease is taken away, cannot be renewed within its TTL, or is disposed.</summary>
    /// <remarks>It is late in a process that is paused or whose thread pool is starved.</remarks>
    CancellationToken Lost { get; }

    /// <summary>
    /// Higher for each later holder. A paused process sees <see cref="Lost"/> too late, so a resource that a lock
    /// protects should reject an index below the highest that it has seen. After a snapshot is restored into new
    /// servers, the index continues from the snapshot's.
    /// </summary>
    ulong FencingIndex { get; }

    /// <summary>The holding session, for <see cref="KeyValueVerb.CheckSession"/>.</summary>
    string SessionId { get; }
}
