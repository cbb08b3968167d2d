namespace Praetor.RestClient;

/// <summary>The address of the agent, and the credentials for it.</summary>
public sealed record ClientSettings
{
    /// <summary>
    /// <c>host:port</c>, <c>http://…</c>, <c>https://…</c> (both with an optional path), or <c>unix://path</c>.
    /// </summary>
    public string Address { get; init; } = "127.0.0.1:8500";

    /// <summary>Whether an address without scheme is asked by TLS.</summary>
    public bool UseTls { get; init; }

    /// <summary>The ACL token; empty for none.</summary>
    public string Token { get; init; } = "";

    /// <summary>A file whose content, if any, is the token instead; empty for none.</summary>
    public string TokenFile { get; init; } = "";

    /// <summary>User and password for basic authentication, of a proxy before the agent; null for none.</summary>
    public BasicCredentials? Credentials { get; init; }

    /// <summary>The datacenter that requests are about; empty for the agent's own.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The namespace that requests are about; only Consul Enterprise has any.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>The partition that requests are about; only Consul Enterprise has any.</summary>
    public string Partition { get; init; } = "";

    /// <summary>How the agent's certificate is checked and which one it is shown.</summary>
    public ClientTlsSettings Tls { get; init; } = new();

    /// <summary>
    /// How the headers of token and index begin. Vault and Nomad have the same kind of API, with their own names here.
    /// </summary>
    public string HeaderPrefix { get; init; } = "X-Consul-";

    /// <summary>
    /// Whether any request follows one redirect to any host, as Vault's client does: a standby names the active node.
    /// Otherwise only reads follow redirects, and only at the same server. None leads from https to http.
    /// </summary>
    public bool FollowsStandby { get; init; }

    /// <summary>Further headers of every request.</summary>
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    /// <summary>How connections are opened and kept.</summary>
    public ConnectionSettings Connections { get; init; } = new();
}

/// <summary>Controls how connections to the agent are opened and kept. The defaults are those of .NET.</summary>
public sealed record ConnectionSettings
{
    /// <summary>For connecting and the handshake of TLS together. A request that exceeds it is cancelled.</summary>
    public TimeSpan OpenTimeout { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>
    /// The time between TCP keep-alive probes. As in Go, zero means 15 seconds, and a negative time disables the probes.
    /// </summary>
    public TimeSpan KeepAlive { get; init; }

    /// <summary>How long an unused connection stays open; with zero each request has its own.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>With so many connections in use, further requests wait.</summary>
    public int CountMax { get; init; } = int.MaxValue;
}

/// <summary>The user name and password for HTTP basic authentication.</summary>
public sealed record BasicCredentials(string User, string Password);

/// <summary>
/// Controls how the client verifies the agent's certificate, and which client certificate it presents. An empty string
/// means that a setting is absent.
/// </summary>
public sealed record ClientTlsSettings
{
    /// <summary>A PEM file of authorities to trust instead of the system's.</summary>
    public string CAFile { get; init; } = "";

    /// <summary>A folder of such files.</summary>
    public string CADirectory { get; init; } = "";

    /// <summary>Authorities as PEM text, which are trusted instead of those in files.</summary>
    public string CAText { get; init; } = "";

    /// <summary>The PEM file of our certificate.</summary>
    public string CertificateFile { get; init; } = "";

    /// <summary>The PEM file of its key.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>The name to expect in the agent's certificate, if not that of the address.</summary>
    public string ServerName { get; init; } = "";

    /// <summary>Whether the agent's certificate is checked at all.</summary>
    public bool Verify { get; init; } = true;
}
