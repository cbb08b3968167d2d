namespace Praetor.Client;

/// <summary>A held lock, or a held slot of a semaphore.</summary>
public abstract class Lease : IAsyncDisposable
{
    /// <summary>Creates a lease for mocking.</summary>
    protected Lease() { }

    /// <summary>
    /// Whether the lease is still held. This property reads the clock, so it is also right in a process that was
    /// paused. Check it immediately before each action.
    /// </summary>
    public abstract bool IsHeld { get; }

    /// <summary>Cancelled when the lease is taken away, cannot be renewed within its TTL, or is disposed.</summary>
    /// <remarks>
    /// It is late in a process that is paused or whose thread pool is starved. See <see cref="IsHeld"/>.
    /// </remarks>
    public abstract CancellationToken Lost { get; }

    /// <summary>
    /// Higher for each later holder. A process can be paused after it has checked <see cref="IsHeld"/>, so a protected
    /// resource should reject an index below the highest that it has seen. After a snapshot is restored into new
    /// servers, the index continues from the snapshot's. Do not compare the indexes of a semaphore's slots, because
    /// several holders are valid at once.
    /// </summary>
    public abstract ulong FencingIndex { get; }

    /// <summary>The holding session, for <see cref="KeyValueVerb.CheckSession"/>.</summary>
    public abstract string SessionId { get; }

    /// <summary>
    /// Releases the lease. If the agent is unreachable, this does not throw, and the client keeps trying in the
    /// background. If the process exits before that succeeds, the session expires.
    /// </summary>
    public abstract ValueTask DisposeAsync();
}
