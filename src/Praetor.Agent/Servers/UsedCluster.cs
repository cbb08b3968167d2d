using Praetor.Foundation.Ids;
using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>The Raft cluster that a client agent uses.</summary>
/// <param name="Id">Null while the agent has used only servers that announce no ID.</param>
/// <param name="Peers">The node IDs of its Raft peers. They identify the servers that announce no cluster ID.</param>
internal sealed record UsedCluster(RaftClusterId? Id, IReadOnlyList<string> Peers)
{
    /// <summary>Whether the agent has decided to stay with a cluster without an ID, beside a cluster that has one.</summary>
    public bool ExcludesIds { get; init; }

    /// <summary>Reads the result of <see cref="Format"/>. Returns null if the text does not begin with an ID.</summary>
    public static UsedCluster? Parse(string text) =>
        text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            is [var first, .. var peers]
        && RaftClusterId.Parse(first) is { } id
            ? new(id, peers)
            : null;

    public bool Contains(ServerMember server) =>
        Id is null
            ? !ExcludesIds || server.RaftClusterId is null
            : server.IsAdmittedByTags(Id)
                || (!RaftClusterId.AreDifferent(server.RaftClusterId, Id) && Peers.Contains(server.Id));

    /// <summary>Writes the cluster ID on the first line, and each node ID on a further line.</summary>
    public string Format() =>
        $"{Id}\n{string.Concat(Peers.Order(StringComparer.Ordinal).Select(static it => $"{it}\n"))}";
}
