using Praetor.Cli.Running;

namespace Praetor.Cli.Machines;

/// <summary>The entries of the command table below <c>machine</c>. The executable adds the others.</summary>
internal static class MachineCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "machine",
                "Invites and revokes machines",
                "Adds machines to a cluster that was created with \"praetor init\", and revokes their access."
            ),
            group(
                "machine ca",
                "Rotates the servers' CA",
                "Replaces the CA that \"praetor init\" has created for the servers. The steps are new, trust, use and finish."
            ),
            new("machine invite", "Creates a join token", () => new MachineInviteCommand()),
            new("machine revoke", "Revokes a machine or a join token", () => new MachineRevokeCommand()),
        ];
}
