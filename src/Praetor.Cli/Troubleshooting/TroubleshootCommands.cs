using Praetor.Cli.Running;

namespace Praetor.Cli.Troubleshooting;

/// <summary>The entries of the command table below <c>troubleshoot</c>.</summary>
internal static class TroubleshootCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "troubleshoot",
                "Finds out why a connection fails",
                "Examines a call through the mesh, an Envoy on this machine, or the ports of an agent."
            ),
            new("troubleshoot call", "Says why one service cannot reach another", () => new CallCommand()),
            new("troubleshoot ports", "Tries the TCP ports of an agent", () => new PortsCommand()),
            new("troubleshoot proxy", "Checks Envoy's way to an upstream", () => new ProxyCommand()),
            new("troubleshoot upstreams", "Lists the upstreams that Envoy has", () => new UpstreamsCommand()),
        ];
}
