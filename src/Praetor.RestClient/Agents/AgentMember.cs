using Praetor.Foundation.Wire;

namespace Praetor.RestClient.Agents;

/// <summary>A member of the gossip pool, as an agent sees it.</summary>
[JsonRecord(GoType = "api.AgentMember", IgnoresUnknown = true)]
public sealed partial record AgentMember
{
    /// <summary>The member's name. In the WAN pool, a dot and the datacenter follow the node name.</summary>
    public string Name { get; init; } = "";

    /// <summary>The IP address it gossips at.</summary>
    public string Addr { get; init; } = "";

    /// <summary>The port on which the member gossips.</summary>
    public int Port { get; init; }

    /// <summary>The member's gossip tags.</summary>
    public IReadOnlyDictionary<string, string>? Tags { get; init; }

    /// <summary>0 none, 1 alive, 2 leaving, 3 left, 4 failed.</summary>
    public int Status { get; init; }
}
