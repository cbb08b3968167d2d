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
                "Creates, shows and deletes peerings. One cluster generates a token, and the other establishes the peering with it; then each can export services to the other."
            ),
            new("peering delete", "Deletes a peering", () => new PeeringDeleteCommand()),
            new("peering establish", "Uses the token of another cluster", () => new PeeringEstablishCommand()),
            new(
                "peering exported-services",
                "Lists the services that are exported to a peer",
                () => new PeeringExportsCommand()
            ),
            new("peering generate-token", "Generates a token for another cluster", () => new PeeringTokenCommand()),
            new("peering list", "Lists the peerings", () => new PeeringListCommand()),
            new("peering read", "Shows a peering, and why it is failing", () => new PeeringReadCommand()),
        ];
}
