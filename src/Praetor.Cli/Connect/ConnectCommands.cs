using Praetor.Cli.Running;

namespace Praetor.Cli.Connect;

/// <summary>The entries of the command table below <c>connect</c>.</summary>
internal static class ConnectCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group("connect", "Manages the service mesh", "Manages the certificate authority of the service mesh."),
            group(
                "connect ca",
                "Manages the certificate authority",
                "Shows and changes the configuration of the mesh's certificate authority."
            ),
            new("connect ca get-config", "Shows the configuration of the authority", () => new CAGetConfigCommand()),
            new("connect ca set-config", "Changes the configuration of the authority", () => new CASetConfigCommand()),
        ];
}
