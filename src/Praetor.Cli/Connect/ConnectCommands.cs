using Praetor.Cli.Connect.Envoy;
using Praetor.Cli.Connect.Redirection;
using Praetor.Cli.Running;

namespace Praetor.Cli.Connect;

/// <summary>The entries of the command table below <c>connect</c>.</summary>
internal static class ConnectCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "connect",
                "Manages the service mesh",
                "Runs the proxies of the service mesh, and manages its certificate authority."
            ),
            group(
                "connect ca",
                "Manages the certificate authority",
                "Shows and changes the configuration of the mesh's certificate authority."
            ),
            new(
                "connect ca drop-old-roots",
                "Stops trusting the old root certificates",
                () => new CADropOldRootsCommand()
            ),
            new("connect ca get-config", "Shows the CA configuration", () => new CAGetConfigCommand()),
            new("connect ca rotate", "Rotates the root certificate", () => new CARotateCommand()),
            new("connect ca set-config", "Changes the CA configuration", () => new CASetConfigCommand()),
            new("connect envoy", "Starts Envoy as a sidecar or gateway", () => new EnvoyCommand()),
            new("connect expose", "Exposes a service through an ingress gateway", () => new ExposeCommand()),
            new(
                "connect redirect-traffic",
                "Redirects traffic to a transparent proxy",
                () => new RedirectTrafficCommand()
            ),
        ];
}
