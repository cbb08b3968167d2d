using Praetor.Model.Catalog;

namespace Praetor.Agent.AntiEntropy;

/// <summary>Describes the agent's own node, as the agent registers it in the catalog.</summary>
public sealed record LocalNode
{
    /// <summary>The node's ID in the catalog, a UUID.</summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>The address that the agent advertises to other members.</summary>
    public required string Address { get; init; }

    /// <summary>The node's addresses by tag, such as <c>lan</c> and <c>wan</c>.</summary>
    public required IReadOnlyDictionary<string, string> TaggedAddresses { get; init; }

    public required IReadOnlyDictionary<string, string> Meta { get; init; }

    /// <summary>The node's region and zone; null if they are unknown.</summary>
    public Locality? Locality { get; init; }

    /// <summary>Whether gossip knows the node's name at another address.</summary>
    public bool IsNameTaken { get; init; }

    /// <summary>
    /// Whether the datacenter has a Consul server. This is a function because only a full sync needs the result, which
    /// takes a search through all members.
    /// </summary>
    public Func<bool> HasConsulServer { get; init; } = static () => false;

    /// <summary>Whether the agent is a server: the leader maintains the <c>consul</c> service of servers.</summary>
    public required bool IsServer { get; init; }
}
