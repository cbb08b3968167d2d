namespace Praetor.Client;

/// <summary>How a lock is held.</summary>
public sealed class LockOptions
{
    /// <summary>Stored in the holder's key for others to read, such as the address of a leader.</summary>
    public ReadOnlyMemory<byte> Value { get; set; }

    /// <summary>
    /// The lease is lost after this time without a renewal; 15 seconds by default, and at least the servers'
    /// <c>session_ttl_min</c> of 10.
    /// </summary>
    public TimeSpan SessionTtl { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long a lock that was lost, not released, stays free so that its holder can stop; 15 seconds by default.
    /// </summary>
    public TimeSpan LockDelay { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// A lease uses a copy, because its safety depends on the TTL with which its session was created.
    /// </summary>
    internal LockOptions Copy() => (LockOptions)MemberwiseClone();
}
