using Praetor.Foundation.Ids;
using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>The Raft cluster that a client agent uses.</summary>
/// <param name="Id">Null for a cluster whose servers announce no ID, such as a cluster of Consul.</param>
/// <param name="Peers">The node IDs of its Raft peers. They identify the servers that announce no cluster ID.</param>
internal sealed record UsedCluster(RaftClusterId? Id, IReadOnlyList<string> Peers)
{
    private const string NoId = "none";

    /// <summary>Reads the result of <see cref="Format"/>. Returns null if the text is damaged.</summary>
    public static UsedCluster? Parse(string text) =>
        text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            is [var first, .. var peers]
        && RaftClusterId.Parse(first) is var id
        && (id is not null || first == NoId)
            ? new(id, peers)
            : null;

    /// <summary>Whether the server is known to belong to this cluster.</summary>
    public bool Contains(ServerMember server) =>
        (Id is not null && server.IsAdmittedByTags(Id))
        || (!RaftClusterId.AreDifferent(server.RaftClusterId, Id) && Peers.Contains(server.Id));

    /// <summary>Whether the agent may call the server. Without an ID, it calls every server without one, as Consul does.</summary>
    public bool MayCall(ServerMember server) => Contains(server) || (Id is null && server.RaftClusterId is null);

    /// <summary>Whether the server's tags agree with this record, so that a request would show nothing new.</summary>
    public bool Describes(ServerMember server) =>
        Id is null ? server.RaftClusterId is null && Peers.Contains(server.Id) : server.IsAdmittedByTags(Id);

    /// <summary>Writes the cluster ID on the first line, and each node ID on a further line.</summary>
    public string Format() =>
        $"{Id?.Text ?? NoId}\n{string.Concat(Peers.Order(StringComparer.Ordinal).Select(static it => $"{it}\n"))}";
}
