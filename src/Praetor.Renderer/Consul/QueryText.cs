using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Praetor.Templates;

namespace Praetor.Renderer.Consul;

/// <summary>
/// Parses the argument of a query function: <c>[TAG.]NAME[?PARAMETERS][@DC][~NEAR][|STATES]</c>. Each function accepts
/// some of these parts. A missing part is empty. Pure.
/// </summary>
internal sealed partial class QueryText
{
    private const string Word = "A-Za-z0-9_";
    private const string Options = $@"(?:\?(?<options>[{Word}=&-]+))?";
    private const string Datacenter = $"(?:@(?<dc>[{Word}.-]+))?";
    private const string NearNode = $"(?:~(?<near>[{Word}.-]+))?";

    private static readonly string[] OptionNames = ["ns", "peer", "partition", "sameness-group"];

    private readonly GroupCollection _parts;
    private readonly SortedList<string, string> _options = new(StringComparer.Ordinal);

    /// <param name="kind">The first part of the query's name, for errors.</param>
    /// <param name="grammar">One of this type's expressions.</param>
    /// <param name="text">The argument.</param>
    /// <exception cref="TemplateException">The text has an invalid format or an unknown parameter.</exception>
    public QueryText(string kind, Regex grammar, string text)
    {
        _parts = grammar.Match(text) is { Success: true } match
            ? match.Groups
            : throw new TemplateException($"{kind}: invalid format: {GoQuote.Quote(text)}");
        foreach (
            var pair in this["options"]
                .Split('&', StringSplitOptions.RemoveEmptyEntries)
                .Select(static it => it.Split('=', 2))
        )
        {
            _options[pair[0]] = OptionNames.Contains(pair[0])
                ? pair.ElementAtOrDefault(1) ?? ""
                : throw new TemplateException(
                    $"{kind}: invalid query parameter key {GoQuote.Quote(pair[0])} in query {GoQuote.Quote(this["options"])}: supported keys: {string.Join(',', OptionNames)}"
                );
        }
    }

    [GeneratedRegex(
        $@"\A(?:(?<tag>[{Word}=:.-]+)\.)?(?<name>[{Word}-]+){Options}{Datacenter}{NearNode}(?:\|(?<states>[{Word},]+))?\z"
    )]
    public static partial Regex Service { get; }

    [GeneratedRegex($@"\A/?(?<name>[^@?]+){Options}{Datacenter}\z")]
    public static partial Regex Key { get; }

    [GeneratedRegex($@"\A{Options}{Datacenter}\z")]
    public static partial Regex Services { get; }

    [GeneratedRegex($@"\A{Options}{Datacenter}{NearNode}\z")]
    public static partial Regex Nodes { get; }

    [GeneratedRegex($@"\A(?:(?<name>[{Word}.-]+){Options}{Datacenter})?\z")]
    public static partial Regex Node { get; }

    [GeneratedRegex($@"\A{Options}\z")]
    public static partial Regex Peerings { get; }

    /// <summary>The parameters of the request that all kinds of queries send.</summary>
    public (string Name, string Value)[] Parameters =>
        [("dc", this["dc"]), ("near", this["near"]), ("ns", Option("ns")), ("partition", Option("partition"))];

    /// <summary>
    /// The parameters of a catalog or health query, which can also read the records of a cluster peer.
    /// </summary>
    public (string Name, string Value)[] CatalogParameters => [.. Parameters, ("peer", Option("peer"))];

    /// <summary>Datacenter, options and node in a fixed order, for the query's name.</summary>
    public string Scope =>
        Prefixed("@", this["dc"])
        + string.Concat(_options.Select(static it => $"@{it.Key}={it.Value}"))
        + Prefixed("~", this["near"]);

    /// <summary>A part by the name of its group in the grammar.</summary>
    public string this[string part] => _parts[part].Value;

    /// <summary>Adds the prefix, unless the text is empty.</summary>
    public static string Prefixed(string prefix, string text) => text.Length == 0 ? "" : prefix + text;

    public string Option(string name) => _options.GetValueOrDefault(name, "");
}
