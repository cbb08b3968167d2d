namespace Praetor.Testing;

/// <summary>What a test server does differently from <c>praetor agent -dev</c>.</summary>
public sealed class PraetorTestServerOptions
{
    /// <summary>
    /// More of the agent's configuration, in HCL, such as <c>datacenter = "east"</c>. DNS and gRPC are off unless it
    /// gives them ports.
    /// </summary>
    public string Configuration { get; set; } = "";

    /// <summary>
    /// Whether ACLs are enabled and deny by default. <see cref="PraetorTestServer.ManagementToken"/> then has all
    /// permissions.
    /// </summary>
    public bool EnableAcls { get; set; }

    /// <summary>The port of the HTTP API, as for a server that replaces a stopped one; null means a free one.</summary>
    public int? HttpPort { get; set; }

    /// <summary>
    /// How long the server may take to listen, and again to become the leader. The default is one minute.
    /// </summary>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>The timeout of <see cref="PraetorTestServer.Client"/>. The default is one minute.</summary>
    public TimeSpan RequestTimeout { get; set; } = TimeSpan.FromMinutes(1);
}
