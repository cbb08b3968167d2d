using Praetor.Cli.Running;

namespace Praetor.Cli.Machines;

/// <summary>The entries of the command table below <c>machine</c>. The executable adds <c>machine join</c>.</summary>
internal static class MachineCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "machine",
                "Invites and revokes machines",
                "Invites machines to a cluster that praetor init has made, and revokes them."
            ),
            new("machine invite", "Creates a join token", () => new MachineInviteCommand()),
            new("machine revoke", "Revokes a machine or a join token", () => new MachineRevokeCommand()),
        ];
}
