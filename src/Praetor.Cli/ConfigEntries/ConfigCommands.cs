using Praetor.Cli.Running;

namespace Praetor.Cli.ConfigEntries;

/// <summary>The entries of the command table below <c>config</c>.</summary>
internal static class ConfigCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "config",
                "Manages configuration entries",
                "Shows, writes and deletes configuration entries: the defaults of services and of their proxies, and others."
            ),
            new("config delete", "Deletes a configuration entry", () => new ConfigDeleteCommand()),
            new("config list", "Lists the configuration entries of a kind", () => new ConfigListCommand()),
            new("config read", "Shows a configuration entry", () => new ConfigReadCommand()),
            new("config write", "Writes a configuration entry", () => new ConfigWriteCommand()),
        ];
}
