using Praetor.Foundation.Ids;
using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>A Raft cluster that a client agent uses or could use.</summary>
/// <param name="Id">Null for a cluster whose servers announce no ID, such as a cluster of Consul.</param>
/// <param name="Peers">The node IDs of its Raft peers. They identify the servers that announce no cluster ID.</param>
internal sealed record UsedCluster(RaftClusterId? Id, IReadOnlyList<string> Peers)
{
    public const string NoId = "none";

    /// <summary>The result of <see cref="ClusterOrigin.Read"/>, or null if no server has reported it.</summary>
    public string? Origin { get; init; }

    public bool HasAcls { get; init; }

    /// <summary>The ID as text. All clusters without an ID have the same key.</summary>
    public string Key => Id?.Text ?? NoId;

    /// <summary>Whether the server is known to belong to this cluster.</summary>
    public bool Contains(ServerMember server) =>
        (Id is not null && server.IsAdmittedByTags(Id))
        || (!RaftClusterId.AreDifferent(server.RaftClusterId, Id) && Peers.Contains(server.Id));

    /// <summary>Whether the server can report on this cluster, even if its leader may not admit the server.</summary>
    public bool MayContain(ServerMember server) => Contains(server) || (Id is not null && server.RaftClusterId == Id);

    /// <summary>
    /// Whether the agent may call the server. Without an ID, it calls every server without one, as Consul does, unless
    /// that server would turn off the agent's ACLs.
    /// </summary>
    public bool MayCall(ServerMember server) =>
        Contains(server) || (Id is null && server.RaftClusterId is null && (server.HasAcls || !HasAcls));

    /// <summary>Whether the server's tags agree with this record, so that a request would show nothing new.</summary>
    public bool Describes(ServerMember server) =>
        Id is null ? server.RaftClusterId is null && Peers.Contains(server.Id) : server.IsAdmittedByTags(Id);

    public bool HasSameOrigin(UsedCluster other) => ClusterOrigin.AreSame(Origin, other.Origin);
}
