namespace Praetor.RestClient.Locks;

/// <summary>The options with which a process takes and holds a lock.</summary>
public sealed record LockSettings
{
    /// <summary>The name of its session, for people who look for the holder.</summary>
    public string SessionName { get; init; } = "Consul API Lock";

    /// <summary>How long its session lives without being renewed; the servers accept 10 s to 24 h.</summary>
    public TimeSpan SessionTtl { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long the lock stays unavailable after its holder's session is invalidated. Null selects the default of 15 s.
    /// </summary>
    public TimeSpan? LockDelay { get; init; }

    /// <summary>
    /// How often the holder retries, at one-second intervals, when it cannot check that it still holds the lock. More
    /// retries tolerate longer outages, but delay the detection of a lost lock.
    /// </summary>
    public int MonitorRetries { get; init; }
}
