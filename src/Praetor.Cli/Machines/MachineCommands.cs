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
                "Adds machines to a cluster that was created with \"praetor init\", and revokes their access."
            ),
            new("machine invite", "Creates a join token", () => new MachineInviteCommand()),
            new("machine revoke", "Revokes a machine or a join token", () => new MachineRevokeCommand()),
        ];
}
