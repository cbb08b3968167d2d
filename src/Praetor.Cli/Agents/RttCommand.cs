using System.Globalization;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Coordinates;
using Praetor.RestClient;

namespace Praetor.Cli.Agents;

/// <summary>Estimates the round-trip time between two nodes from their network coordinates: <c>rtt</c>.</summary>
internal sealed class RttCommand : ApiCommand
{
    private readonly GoFlag<bool> _wan;

    public RttCommand()
        : base(HttpFlagKinds.Client) =>
        _wan = Flags.AddBool("wan", false, "Uses the WAN coordinates of servers. Write each name as NODE.DATACENTER.");

    protected override string Usage => "praetor rtt [options] NODE [NODE]";

    protected override string Description =>
        """
            Estimates the network round-trip time between two nodes. The second node
            defaults to the agent's node.

                $ praetor rtt web-1 db-1
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count is < 1 or > 2)
        {
            return Task.FromResult(FailWithHelp(context, "One or two node names must be specified"));
        }

        if (_wan.Value && arguments.Any(node => node.Split('.').Length != 2))
        {
            const string Names = "Node names must be specified as <node name>.<datacenter> with -wan";
            return Task.FromResult(Fail(context, Names));
        }

        return RequestAsync(
            context,
            "Error getting coordinates",
            async client =>
            {
                var first = arguments[0];
                var second = arguments.Count > 1 ? arguments[1] : await OwnNameAsync(client, cancellationToken);
                var known = await CoordinatesAsync(client, cancellationToken);
                foreach (var node in (string[])[first, second])
                {
                    if (!known.ContainsKey(node))
                    {
                        return Fail(context, $"Could not find a coordinate for node \"{node}\"");
                    }
                }

                var milliseconds = known[first].ToPlace().SecondsTo(known[second].ToPlace()) * 1000;
                context.Output.WriteLine(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"Estimated {first} <-> {second} rtt: {milliseconds:F3} ms (using {(_wan.Value ? "WAN" : "LAN")} coordinates)"
                    )
                );
                return ExitCodes.Success;
            }
        );
    }

    private async Task<string> OwnNameAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var own = (await client.Agent.SelfAsync(cancellationToken)).Config;
        return _wan.Value ? $"{own.NodeName}.{own.Datacenter}" : own.NodeName;
    }

    private async Task<SortedList<string, NetworkCoordinate>> CoordinatesAsync(
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        if (!_wan.Value)
        {
            var known = new SortedList<string, NetworkCoordinate>(StringComparer.Ordinal);
            foreach (var node in (await client.Coordinates.NodesAsync(Reading, cancellationToken)).Value)
            {
                known[node.Node] = node.Coord ?? NetworkCoordinate.Empty;
            }

            return known;
        }

        // As in Consul, NODE.DATACENTER may be written in any case.
        var servers = new SortedList<string, NetworkCoordinate>(StringComparer.OrdinalIgnoreCase);
        foreach (var datacenter in await client.Coordinates.DatacentersAsync(cancellationToken))
        {
            foreach (var server in datacenter.Coordinates ?? [])
            {
                servers[$"{server.Node}.{datacenter.Datacenter}"] = server.Coord ?? NetworkCoordinate.Empty;
            }
        }

        return servers;
    }
}
