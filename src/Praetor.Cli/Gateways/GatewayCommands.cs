using Praetor.Cli.Running;

namespace Praetor.Cli.Gateways;

/// <summary>The entries of the command table below <c>gateway</c>.</summary>
internal static class GatewayCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "gateway",
                "Sets up gateways of the service mesh",
                "Sets up API gateways, terminating gateways and mesh gateways, and removes them."
            ),
            new("gateway add", "Sets up a gateway with its token and its unit", () => new GatewayAddCommand()),
            new("gateway remove", "Undoes \"gateway add\"", () => new GatewayRemoveCommand()),
            new("gateway token", "Prepares \"gateway add\" for another host", () => new GatewayTokenCommand()),
            new("gateway update", "Replaces the certificate of an API gateway", () => new GatewayUpdateCommand()),
        ];
}
