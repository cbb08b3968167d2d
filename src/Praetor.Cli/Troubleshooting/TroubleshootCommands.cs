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
                "Diagnoses a connection through the service mesh, a local Envoy, or the ports of an agent."
            ),
            new("troubleshoot call", "Explains why one service cannot reach another", () => new CallCommand()),
            new("troubleshoot ports", "Checks the TCP ports of an agent", () => new PortsCommand()),
            new("troubleshoot proxy", "Checks Envoy's configuration for an upstream", () => new ProxyCommand()),
            new("troubleshoot upstreams", "Lists the upstreams that Envoy has", () => new UpstreamsCommand()),
        ];
}
