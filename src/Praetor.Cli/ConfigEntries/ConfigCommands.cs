using Praetor.Cli.Running;

namespace Praetor.Cli.ConfigEntries;

/// <summary>The entries of the command table below <c>config</c>.</summary>
internal static class ConfigCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "config",
                "Manages config entries",
                "Reads, writes and deletes config entries, which configure the services, proxies and gateways of the "
                    + "service mesh."
            ),
            new("config delete", "Deletes a config entry", () => new ConfigDeleteCommand()),
            new("config list", "Lists the config entries of a kind", () => new ConfigListCommand()),
            new("config read", "Shows a config entry", () => new ConfigReadCommand()),
            new("config write", "Creates or replaces a config entry", () => new ConfigWriteCommand()),
        ];
}
