using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>The entries of the command table below <c>services</c>.</summary>
internal static class ServicesCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "services",
                "Registers services with an agent",
                "Registers services with an agent, and removes them."
            ),
            new("services add", "Sets up a service with its token and its sidecar", () => new ServicesAddCommand()),
            new(
                "services add-external",
                "Registers a service that the servers check",
                () => new ServicesAddExternalCommand()
            ),
            new(
                "services remove-external",
                "Removes a service that the servers check",
                () => new ServicesRemoveExternalCommand()
            ),
            new("services deregister", "Removes services", () => new ServicesDeregisterCommand()),
            new("services export", "Exports a service to peers", () => new ServicesExportCommand()),
            new(
                "services exported-services",
                "Lists the services that peers may use",
                () => new ServicesExportedCommand()
            ),
            new("services register", "Registers services", () => new ServicesRegisterCommand()),
            new("services remove", "Undoes \"services add\"", () => new ServicesRemoveCommand()),
            new("services token", "Creates the ACL token for \"services add\"", () => new ServicesTokenCommand()),
            new("services update", "Changes a service's upstreams, port or check", () => new ServicesUpdateCommand()),
            new(
                "services upgrade-proxies",
                "Moves this host's proxies to a new version",
                () => new ServicesUpgradeProxiesCommand()
            ),
        ];
}
