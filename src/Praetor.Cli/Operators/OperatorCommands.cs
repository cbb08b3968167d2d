using Praetor.Cli.Running;

namespace Praetor.Cli.Operators;

/// <summary>The entries of the command table below <c>operator</c>.</summary>
internal static class OperatorCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "operator",
                "Manages the servers",
                "Manages the Raft peers and autopilot, and reports on the state of the servers."
            ),
            group(
                "operator autopilot",
                "Manages autopilot",
                "Shows and changes the configuration of autopilot, and shows the health of the servers."
            ),
            new(
                "operator autopilot get-config",
                "Shows the configuration of autopilot",
                () => new AutopilotGetConfigCommand()
            ),
            new(
                "operator autopilot set-config",
                "Changes the configuration of autopilot",
                () => new AutopilotSetConfigCommand()
            ),
            new("operator autopilot state", "Shows the health of the servers", () => new AutopilotStateCommand()),
            group(
                "operator raft",
                "Manages the Raft peers",
                "Lists and removes Raft peers, and transfers the leadership."
            ),
            new("operator raft list-peers", "Lists the Raft peers", () => new RaftListPeersCommand()),
            new("operator raft remove-peer", "Removes a server from the Raft peers", () => new RaftRemovePeerCommand()),
            new(
                "operator raft transfer-leader",
                "Transfers the leadership to another server",
                () => new RaftTransferLeaderCommand()
            ),
            new("operator cluster-version", "Shows or holds the cluster version", () => new ClusterVersionCommand()),
            new(
                "operator downgrade-check",
                "Lists records that prevent a downgrade to Consul",
                () => new DowngradeCheckCommand()
            ),
            new("operator state-hash", "Compares the state of the servers", () => new StateHashCommand()),
            group("operator usage", "Counts services and nodes", "Counts services, instances and nodes."),
            new("operator usage instances", "Counts services, instances and nodes", () => new UsageInstancesCommand()),
        ];
}
