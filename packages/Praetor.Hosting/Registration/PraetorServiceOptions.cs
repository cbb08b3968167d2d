namespace Praetor.Hosting;

/// <summary>How the application is registered. Read once, at the start.</summary>
public sealed class PraetorServiceOptions
{
    /// <summary>
    /// Whether the service is registered. The default is the setting <c>Praetor:Enabled</c>, which is true by default.
    /// An application under <c>WebApplicationFactory</c> is not registered, unless the factory uses Kestrel.
    /// </summary>
    public bool Enabled { get; set; } = true;

    /// <summary>The name that all instances share: letters, digits, <c>-</c> and <c>_</c>.</summary>
    public string Name { get; set; } = "";

    /// <summary>
    /// Unique on the agent; null means <c>NAME-HOST-PORT</c>, with a random word if there is no port. Processes with
    /// one ID share one check.
    /// </summary>
    public string? Id { get; set; }

    /// <summary>
    /// Null means the first address that the server has bound. If the server listens on all interfaces, null means the
    /// address of the agent's node if the agent is on this host, and otherwise this host's address on the route to the
    /// agent. An empty string always means the address of the agent's node.
    /// </summary>
    public string? Address { get; set; }

    /// <summary>Null means the first port that the server has bound.</summary>
    public int? Port { get; set; }

    /// <summary>Labels; callers select by one with <c>http://_TAG.SERVICE</c>.</summary>
    public IList<string> Tags { get; } = [];

    /// <summary>
    /// Metadata of the instance. <c>scheme</c> is added, as <c>http</c> or <c>https</c>, unless it is set here; so are
    /// <c>secure</c>, the port of a second scheme (<c>http-port</c>) and keys that begin with <c>praetor-</c>.
    /// </summary>
    public IDictionary<string, string> Meta { get; } = new Dictionary<string, string>();

    /// <summary>
    /// How often the health checks run, and how long they may take; 5 seconds by default. Without a report for three
    /// intervals the instance is critical.
    /// </summary>
    public TimeSpan HeartbeatInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Only health checks with this tag are published; null means all.</summary>
    public string? HealthCheckTag { get; set; }

    /// <summary>
    /// The agent removes an instance that was critical for this time, as after a crash; 10 minutes by default.
    /// </summary>
    public TimeSpan DeregisterCriticalAfter { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// How long the application serves after its deregistration, so that callers learn of it; 2 seconds by default.
    /// </summary>
    public TimeSpan DrainTime { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Whether a sidecar is registered even without <see cref="Upstreams"/>. Run it with
    /// <c>praetor connect proxy -sidecar-for ID</c>.
    /// </summary>
    public bool Sidecar { get; set; }

    /// <summary>
    /// Services that are called through the sidecar, each with its port on 127.0.0.1. Their names never resolve to
    /// anything else.
    /// </summary>
    public IDictionary<string, int> Upstreams { get; } = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
}
