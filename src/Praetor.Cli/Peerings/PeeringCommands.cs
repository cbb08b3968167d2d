using Praetor.Cli.Running;

namespace Praetor.Cli.Peerings;

/// <summary>The entries of the command table below <c>peering</c>.</summary>
internal static class PeeringCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "peering",
                "Manages the peerings with other clusters",
                "Manages cluster peerings. One cluster generates a peering token, and the other cluster uses the "
                    + "token to establish the peering. Each cluster can then export services to the other."
            ),
            new("peering delete", "Deletes a peering", () => new PeeringDeleteCommand()),
            new("peering establish", "Establishes a peering with a peering token", () => new PeeringEstablishCommand()),
            new(
                "peering exported-services",
                "Lists the services that are exported to a peer",
                () => new PeeringExportsCommand()
            ),
            new(
                "peering generate-token",
                "Generates a peering token for another cluster",
                () => new PeeringTokenCommand()
            ),
            new("peering list", "Lists the peerings", () => new PeeringListCommand()),
            new("peering read", "Shows a peering and its state", () => new PeeringReadCommand()),
        ];
}
