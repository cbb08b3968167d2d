using Praetor.Foundation.Ids;
using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>The Raft cluster that a client agent uses.</summary>
/// <param name="Id">Null while the agent has used only servers that announce no ID.</param>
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

    public bool Contains(ServerMember server) =>
        Id is null
            ? server.RaftClusterId is null || Peers.Count == 0 || Peers.Contains(server.Id)
            : server.IsAdmittedByTags(Id)
                || (!RaftClusterId.AreDifferent(server.RaftClusterId, Id) && Peers.Contains(server.Id));

    /// <summary>
    /// Whether a server's cluster may replace this one. Besides a newer cluster, that is this cluster itself if it has
    /// lost its ID during a rollback, and has got another one at the next upgrade.
    /// </summary>
    public bool MayMoveTo(ServerMember server) =>
        server.RaftClusterId is { } other
        && (Id?.IsOlderThan(other) == true || (!other.HasKnownAge && Peers.Contains(server.Id)));

    /// <summary>Writes the cluster ID on the first line, and each node ID on a further line.</summary>
    public string Format() =>
        $"{Id?.Text ?? NoId}\n{string.Concat(Peers.Order(StringComparer.Ordinal).Select(static it => $"{it}\n"))}";
}
