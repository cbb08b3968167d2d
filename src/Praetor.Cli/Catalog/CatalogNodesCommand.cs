using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Catalog;
using Praetor.RestClient;

namespace Praetor.Cli.Catalog;

/// <summary>Lists nodes: <c>catalog nodes</c>.</summary>
internal sealed class CatalogNodesCommand : ApiCommand
{
    /// <summary>How many characters of a node's ID the short table shows.</summary>
    private const int ShortIdLength = 8;

    private readonly GoFlag<bool> _detailed;
    private readonly GoFlag<string> _filter;
    private readonly GoFlag<string> _near;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _nodeMeta;
    private readonly GoFlag<string> _service;
    private readonly TableFormat _format;

    public CatalogNodesCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _format = new TableFormat(Flags);
        _detailed = Flags.AddBool("detailed", false, "Also shows full node IDs, tagged addresses and metadata.");
        _filter = Flags.AddString("filter", "", "Lists only nodes that match this filter expression.");
        _near = Flags.AddString(
            "near",
            "",
            "Sorts the nodes by their round-trip time from this node. Use _agent for the agent's node."
        );
        _nodeMeta = Flags.AddMap("node-meta", "Lists only nodes with this `key=value` pair. May be repeated.");
        _service = Flags.AddString("service", "", "Lists only nodes with an instance of this service.");
    }

    protected override string Usage => "praetor catalog nodes [options]";

    protected override string Description =>
        """
            Lists the nodes of a datacenter.

                $ praetor catalog nodes -service web
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return RequestAsync(
            context,
            "Error listing nodes",
            async client =>
            {
                var options = Reading with { Filter = _filter.Value, Near = _near.Value, NodeMeta = _nodeMeta.Value };
                var nodes =
                    _service.Value.Length == 0
                        ? (await client.Catalog.NodesAsync(options, cancellationToken)).Value
                        : await ListServiceNodesAsync(client, options, cancellationToken);
                if (nodes.Count == 0 && !_format.IsJson)
                {
                    context.Error.WriteLine("No nodes match the given query - try expanding your search.");
                    return ExitCodes.Success;
                }

                _format.Write(context.Output, _detailed.Value ? Detailed(nodes) : Short(nodes));
                return ExitCodes.Success;
            }
        );
    }

    /// <summary>The nodes of the service's instances, each once.</summary>
    private async Task<IReadOnlyList<Node>> ListServiceNodesAsync(
        ApiClient client,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var instances = await client.Catalog.ServiceAsync(_service.Value, options, cancellationToken);
        return
        [
            .. instances
                .Value.DistinctBy(instance => instance.Node)
                .Select(instance => new Node
                {
                    ID = instance.ID,
                    Name = instance.Node,
                    Address = instance.Address,
                    Datacenter = instance.Datacenter,
                    TaggedAddresses = instance.TaggedAddresses,
                    Meta = instance.NodeMeta,
                }),
        ];
    }

    private static IReadOnlyList<IReadOnlyList<string>> Short(IReadOnlyList<Node> nodes) =>
        [
            ["Node", "ID", "Address", "DC"],
            .. nodes.Select(node =>
                (string[])
                    [
                        node.Name,
                        node.ID.Length > ShortIdLength ? node.ID[..ShortIdLength] : node.ID,
                        node.Address,
                        node.Datacenter,
                    ]
            ),
        ];

    private static IReadOnlyList<IReadOnlyList<string>> Detailed(IReadOnlyList<Node> nodes) =>
        [
            ["Node", "ID", "Address", "DC", "TaggedAddresses", "Meta"],
            .. nodes.Select(node =>
                (string[])
                    [node.Name, node.ID, node.Address, node.Datacenter, Pairs(node.TaggedAddresses), Pairs(node.Meta)]
            ),
        ];

    private static string Pairs(IReadOnlyDictionary<string, string>? pairs) =>
        pairs is null
            ? ""
            : string.Join(
                ", ",
                pairs.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{pair.Key}={pair.Value}")
            );
}
