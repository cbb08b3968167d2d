using System.Globalization;
using Praetor.Agent;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;

namespace Praetor.Composition;

/// <summary>The server's statistics for <c>consul info</c>.</summary>
internal static class ServerStats
{
    public static SortedList<string, IReadOnlyDictionary<string, string>> Collect(
        LocalAgent agent,
        RaftView raft,
        ServerId own
    ) =>
        new(StringComparer.Ordinal)
        {
            ["consul"] = new SortedList<string, string>(StringComparer.Ordinal)
            {
                ["acl"] = agent.Config.Acl.Enabled ? "enabled" : "disabled",
                ["bootstrap"] = agent.Config.Node.Bootstrap ? "true" : "false",
                ["known_datacenters"] = Number((ulong)agent.Pools.Datacenters().Count),
                ["leader"] = raft.IsLeader ? "true" : "false",
                ["leader_addr"] = raft.Leader?.Address ?? "",
                ["server"] = "true",
            },
            ["raft"] = new SortedList<string, string>(StringComparer.Ordinal)
            {
                ["applied_index"] = Number(raft.Applied.Value),
                ["commit_index"] = Number(raft.Commit.Value),
                ["fsm_pending"] = Number(Math.Max(raft.Commit.Value, raft.Applied.Value) - raft.Applied.Value),
                ["last_contact"] =
                    raft.IsLeader ? "0"
                    : raft.LastContact is { } contact ? GoDuration.From(contact).ToString()
                    : "never",
                ["last_log_index"] = Number(raft.LastLog.Value),
                ["last_log_term"] = Number(raft.LastLogTerm.Value),
                ["last_snapshot_index"] = Number(raft.Snapshot.Value),
                ["last_snapshot_term"] = Number(raft.SnapshotTerm.Value),
                ["latest_configuration"] = $"[{string.Join(' ', raft.Configuration.Servers.Select(Describe))}]",
                ["latest_configuration_index"] = Number(raft.ConfigurationIndex.Value),
                ["num_peers"] = Number(raft.Configuration.IsVoter(own) ? (ulong)raft.Configuration.VoterCount - 1 : 0),
                ["protocol_version"] = "3",
                ["protocol_version_max"] = "3",
                ["protocol_version_min"] = "0",
                ["snapshot_version_max"] = "1",
                ["snapshot_version_min"] = "0",
                ["state"] = raft.Role == RaftRole.PreCandidate ? "Candidate" : raft.Role.ToString(),
                ["term"] = Number(raft.Term.Value),
            },
        };

    private static string Describe(RaftServer server)
    {
        var suffrage = server.Suffrage == Suffrage.NonVoter ? "Nonvoter" : server.Suffrage.ToString();
        return $"{{Suffrage:{suffrage} ID:{server.Id.Value} Address:{server.Address}}}";
    }

    private static string Number(ulong value) => value.ToString(CultureInfo.InvariantCulture);
}
