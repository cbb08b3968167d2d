namespace Praetor.RestClient;

/// <summary>The address of the agent, and the credentials for it.</summary>
public sealed record ClientSettings
{
    /// <summary>
    /// <c>host:port</c>, <c>http://…</c>, <c>https://…</c> (both with an optional path), or <c>unix://path</c>.
    /// </summary>
    public string Address { get; init; } = "127.0.0.1:8500";

    /// <summary>Whether to use TLS even if the address has no scheme or begins with <c>http://</c>.</summary>
    public bool UseTls { get; init; }

    /// <summary>The ACL token; empty for none.</summary>
    public string Token { get; init; } = "";

    /// <summary>
    /// A file that contains the ACL token, or empty for none. A non-empty file takes precedence over <c>Token</c>.
    /// </summary>
    public string TokenFile { get; init; } = "";

    /// <summary>The basic authentication credentials for a proxy in front of the agent, or null.</summary>
    public BasicCredentials? Credentials { get; init; }

    /// <summary>The target datacenter of requests, or empty for the agent's own.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The target namespace of requests. Only Consul Enterprise has namespaces.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>The target partition of requests. Only Consul Enterprise has partitions.</summary>
    public string Partition { get; init; } = "";

    /// <summary>How the agent's certificate is verified, and which client certificate is presented.</summary>
    public ClientTlsSettings Tls { get; init; } = new();

    /// <summary>
    /// The prefix of the token and index headers. Vault and Nomad have similar APIs with their own prefixes.
    /// </summary>
    public string HeaderPrefix { get; init; } = "X-Consul-";

    /// <summary>
    /// Whether every request may follow one redirect to any host. Vault's client does this, because a standby node
    /// redirects to the active node. Otherwise only reads follow redirects, and only to the same server. A redirect
    /// from HTTPS to HTTP is never followed.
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
    /// <summary>
    /// The timeout for connecting and the TLS handshake together. A request that exceeds it is cancelled.
    /// </summary>
    public TimeSpan OpenTimeout { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>The time between TCP keep-alive probes. As in Go, zero means 15 seconds.</summary>
    public TimeSpan KeepAlive { get; init; }

    /// <summary>How long an unused connection stays open. With zero, each request opens a new connection.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>With this many connections in use, further requests wait.</summary>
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
    /// <summary>A PEM file of CA certificates to trust instead of the system's.</summary>
    public string CAFile { get; init; } = "";

    /// <summary>A directory of CA certificate files.</summary>
    public string CADirectory { get; init; } = "";

    /// <summary>CA certificates as PEM text, which are trusted instead of those in files.</summary>
    public string CAText { get; init; } = "";

    /// <summary>The PEM file of the client certificate.</summary>
    public string CertificateFile { get; init; } = "";

    /// <summary>The PEM file of the client certificate's private key.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>The name to expect in the agent's certificate, if not that of the address.</summary>
    public string ServerName { get; init; } = "";

    /// <summary>Whether the agent's certificate is checked at all.</summary>
    public bool Verify { get; init; } = true;
}
