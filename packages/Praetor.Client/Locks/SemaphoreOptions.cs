namespace Praetor.Client;

/// <summary>How a slot of a semaphore is held. A semaphore has no lock delay, so a lost slot is free at once.</summary>
public sealed class SemaphoreOptions
{
    /// <summary>Stored in the holder's key for others to read, such as the holder's address.</summary>
    public ReadOnlyMemory<byte> Value { get; set; }

    /// <inheritdoc cref="LockOptions.SessionTtl"/>
    public TimeSpan SessionTtl { get; set; } = TimeSpan.FromSeconds(15);
}
