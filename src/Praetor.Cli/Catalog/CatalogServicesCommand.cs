using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Catalog;

/// <summary>Lists services, of all nodes or of one: <c>catalog services</c>.</summary>
internal sealed class CatalogServicesCommand : ApiCommand
{
    /// <summary>The minimum number of spaces between a name and its tags.</summary>
    private const int Gap = 6;

    private readonly GoFlag<string> _node;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _nodeMeta;
    private readonly GoFlag<bool> _tags;
    private readonly TableFormat _format;

    public CatalogServicesCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _format = new TableFormat(Flags);
        _node = Flags.AddString("node", "", "Lists only the services of this node, by `id or name`.");
        _nodeMeta = Flags.AddMap(
            "node-meta",
            "Lists only services of nodes with this `key=value` pair. May be repeated."
        );
        _tags = Flags.AddBool("tags", false, "Shows each service's tags too.");
    }

    protected override string Usage => "praetor catalog services [options]";

    protected override string Description =>
        """
            Lists the services of a datacenter.

                $ praetor catalog services -tags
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
            "Error listing services",
            async client =>
            {
                var options = Reading with { NodeMeta = _nodeMeta.Value };
                var services =
                    _node.Value.Length == 0
                        ? (await client.Catalog.ServicesAsync(options, cancellationToken)).Value
                        : await ListNodeServicesAsync(client, options, cancellationToken);
                if (_format.IsJson)
                {
                    _format.Write(
                        context.Output,
                        [
                            ["Service", "Tags"],
                            .. services.Select(static it => (string[])[it.Key, FormatTags(it.Value)]),
                        ]
                    );
                    return ExitCodes.Success;
                }

                if (services.Count == 0)
                {
                    context.Error.WriteLine("No services match the given query - try expanding your search.");
                    return ExitCodes.Success;
                }

                // Consul trims only the end of the whole text, so earlier lines keep their trailing spaces.
                context.Output.WriteLine(Lines(services).TrimEnd());
                return ExitCodes.Success;
            }
        );
    }

    private async Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ListNodeServicesAsync(
        ApiClient client,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var node = (await client.Catalog.NodeAsync(_node.Value, options, cancellationToken)).Value;
        var tagsOf = new SortedList<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var instance in node?.Services?.Values ?? [])
        {
            var before = tagsOf.GetValueOrDefault(instance.Service) ?? [];
            tagsOf[instance.Service] = [.. before, .. instance.Tags ?? []];
        }

        return tagsOf;
    }

    private string Lines(IReadOnlyDictionary<string, IReadOnlyList<string>> services)
    {
        var width = services.Keys.Max(name => name.Length) + Gap;
        var text = new StringBuilder();
        foreach (var (name, tags) in services.OrderBy(service => service.Key, StringComparer.Ordinal))
        {
            if (_tags.Value)
            {
                text.Append(Columns.Printable(name.PadRight(width) + FormatTags(tags)));
            }
            else
            {
                text.Append(Columns.Printable(name));
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    private static string FormatTags(IEnumerable<string> tags) =>
        string.Join(',', tags.Distinct().Order(StringComparer.Ordinal));
}
