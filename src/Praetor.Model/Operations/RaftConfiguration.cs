using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>The Raft peers of a datacenter (<c>Operator.RaftGetConfiguration</c>).</summary>
[WireRecord]
[JsonRecord(GoType = "api.RaftConfiguration")]
public sealed partial record RaftConfiguration
{
    /// <summary>The servers, in the order in which they were added.</summary>
    public IReadOnlyList<RaftServerEntry>? Servers { get; init; }

    /// <summary>This field is always 0, as in Consul 1.16.</summary>
    public ulong Index { get; init; }
}

/// <summary>A server in the Raft configuration.</summary>
[WireRecord]
[JsonRecord(GoType = "api.RaftServer")]
public sealed partial record RaftServerEntry
{
    /// <summary>The name of a server that gossip does not know.</summary>
    public const string UnknownNode = "(unknown)";

    /// <summary>The Raft ID of the server, which is its node ID.</summary>
    public string ID { get; init; } = "";

    /// <summary>The node name of the server, or <c>(unknown)</c>.</summary>
    public string Node { get; init; } = "";

    /// <summary>The host and port of the server's RPC address.</summary>
    public string Address { get; init; } = "";

    /// <summary>Whether the server is the leader.</summary>
    public bool Leader { get; init; }

    /// <summary>The version of the Raft protocol that the server uses.</summary>
    public string ProtocolVersion { get; init; } = "";

    /// <summary>Whether the server votes in Raft.</summary>
    public bool Voter { get; init; }

    /// <summary>The last known index of the server's Raft log.</summary>
    public ulong LastIndex { get; init; }
}
