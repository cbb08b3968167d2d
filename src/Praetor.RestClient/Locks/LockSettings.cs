namespace Praetor.RestClient.Locks;

/// <summary>The options with which a process takes and holds a lock.</summary>
public sealed record LockSettings
{
    /// <summary>The name of its session, for people who look for the holder.</summary>
    public string SessionName { get; init; } = "Consul API Lock";

    /// <summary>How long its session lives without being renewed; the servers accept 10 s to 24 h.</summary>
    public TimeSpan SessionTtl { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How long it cannot be taken after its holder's session has ended; null for the servers' 15 s.</summary>
    public TimeSpan? LockDelay { get; init; }

    /// <summary>
    /// How often the holder asks again, a second later, when it cannot learn whether it still holds the lock. More
    /// retries survive longer outages, and find later that the lock is lost.
    /// </summary>
    public int MonitorRetries { get; init; }
}
