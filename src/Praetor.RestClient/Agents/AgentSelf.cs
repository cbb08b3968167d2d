using Praetor.Foundation.Wire;

namespace Praetor.RestClient.Agents;

/// <summary>The response of <c>/v1/agent/self</c>, in which an agent describes itself.</summary>
[JsonRecord(GoType = "map[string]map[string]interface {}", IgnoresUnknown = true)]
public sealed partial record AgentSelf
{
    public AgentSelfConfig Config { get; init; } = AgentSelfConfig.Empty;

    /// <summary>Statistics by section and name.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>?>? Stats { get; init; }

    /// <summary>The agent as a member of the gossip pool.</summary>
    public AgentMember? Member { get; init; }

    /// <summary>The agent's xDS server, or null if the agent does not report one.</summary>
    [FieldName("xDS")]
    public AgentSelfXds? Xds { get; init; }
}

/// <summary>Describes the xDS server with which an agent configures proxies.</summary>
[JsonRecord(GoType = "map[string]interface {}", IgnoresUnknown = true)]
public sealed partial record AgentSelfXds
{
    public AgentSelfXdsPorts? Ports { get; init; }
}

/// <summary>The gRPC ports of an agent. A disabled port is -1.</summary>
[JsonRecord(GoType = "map[string]interface {}", IgnoresUnknown = true)]
public sealed partial record AgentSelfXdsPorts
{
    public int Plaintext { get; init; }

    [FieldName("TLS")]
    public int Tls { get; init; }

    /// <summary>Whether the TLS port requires a client certificate. Consul does not report this.</summary>
    public bool VerifyIncoming { get; init; }

    /// <summary>Whether the agent advertises an IPv6 address. Consul does not report this.</summary>
    public bool IPv6Node { get; init; }

    /// <summary>The address that the request has reached, if that is a loopback address. Consul does not report this.</summary>
    public string Loopback { get; init; } = "";
}

/// <summary>The part of an agent's configuration that API clients use.</summary>
[JsonRecord(GoType = "map[string]interface {}", IgnoresUnknown = true)]
public sealed partial record AgentSelfConfig
{
    public string Datacenter { get; init; } = "";

    public string NodeName { get; init; } = "";

    /// <summary>The agent's node ID, a UUID.</summary>
    public string NodeID { get; init; } = "";

    /// <summary>The setting <c>bind_addr</c>. Consul reports it since version 1.22.</summary>
    public string BindAddr { get; init; } = "";

    /// <summary>Whether it is a server.</summary>
    public bool Server { get; init; }

    /// <summary>The version of Consul, or the version with which this agent is compatible.</summary>
    public string Version { get; init; } = "";
}
