using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Wire;

namespace Praetor.Cli.Acl;

/// <summary><c>-format</c> and <c>-meta</c>.</summary>
internal sealed class FormatFlags(GoFlagSet flags, string? metaHelp = "Shows metadata too, such as the Raft indexes.")
{
    private readonly GoFlag<string> _format = flags.AddString("format", "pretty", "The output format: pretty or json.");
    private readonly GoFlag<bool>? _meta = metaHelp is null ? null : flags.AddBool("meta", false, metaHelp);

    /// <summary>
    /// Throws for an unknown format. As in Consul, commands usually check this after making their change.
    /// </summary>
    public bool IsJson =>
        _format.Value switch
        {
            "json" => true,
            "pretty" => false,
            var other => throw new CommandException($"Unknown format: {other}"),
        };

    public bool ShowsMeta => _meta?.Value ?? false;

    /// <param name="pretty">Formats a value. Its second argument says whether to show metadata.</param>
    public string Show<T>(T value, Func<T, bool, string> pretty)
        where T : IJsonRecord<T> => IsJson ? AclJson.Text(AclJson.From(value)) : pretty(value, ShowsMeta);

    public string ShowAll<T>(IReadOnlyList<T> values, Func<T, bool, string> pretty, string separator = "")
        where T : IJsonRecord<T> =>
        IsJson
            ? AclJson.Text(new JsonArray([.. values.Select(AclJson.FromListItem)]))
            : string.Join(separator, values.Select(value => pretty(value, ShowsMeta)));
}
