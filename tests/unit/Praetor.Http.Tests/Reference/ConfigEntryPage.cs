using System.Text.RegularExpressions;
using static Praetor.Http.Tests.Reference.Markdown;

namespace Praetor.Http.Tests.Reference;

/// <summary>One item of config-entries.yaml, which becomes the reference page of a kind of config entry.</summary>
internal sealed partial record ConfigEntryPage
{
    private const string Required = " This field is required.";

    public static IReadOnlyList<ConfigEntryPage> All { get; } =
        RepositoryFiles.ReadYaml<List<ConfigEntryPage>>("config-entries.yaml");

    public string Kind { get; init; } = "";

    /// <summary>Completes a sentence that starts with "This config entry".</summary>
    public string Purpose { get; init; } = "";
    public string Notes { get; init; } = "";
    public string Read { get; init; } = "";
    public string Write { get; init; } = "";
    public string ExampleText { get; init; } = "";
    public string Example { get; init; } = "";

    public static string Index()
    {
        var rows = All.Select(static it =>
            new[]
            {
                $"[`{it.Kind}`](config-entries/{it.Kind}.md)",
                char.ToUpperInvariant(it.Purpose[0]) + it.Purpose[1..],
            }
        );
        return Page(
            RepositoryFiles.ReadSource("config-entries.template").Replace("{kinds}", Table(["Kind", "Purpose"], rows))
        );
    }

    public string Text()
    {
        var objects = JsonObjects.UsedBy([JsonObjects.GetKindTypeName(Kind)]);
        return Page(
            $"# {Kind}",
            $"The `{Kind}` config entry {Purpose}",
            Notes,
            Table(
                ["Action", "ACL permission"],
                [
                    ["Read", Read],
                    ["Write or delete", Write],
                ]
            ),
            "## Example",
            ExampleText,
            $"```hcl\n{Example}```",
            "[Config entries](../config-entries.md) explains the commands, the file formats and the types.",
            "## Fields",
            Fields(objects[0]),
            Join(objects.Skip(1).Select(static name => Join($"### {name} object", Fields(name))))
        );
    }

    private static string Fields(string name) =>
        Table(
            ["Field", "Type", "Default", "Description"],
            JsonObjects.ListFields(name).OrderBy(static it => it.Name is not ("Kind" or "Name")).Select(Row)
        );

    private static string[] Row(Field item)
    {
        // The decoder of config entries accepts a string for every duration, whichever form the response has.
        var type = item.Type.EndsWith("nanoseconds", StringComparison.Ordinal)
            ? "duration"
            : item.Type.Replace("nullable ", "");
        var description = StatedDefault().Replace(item.Description, "").Replace(Required, "");
        return [$"`{item.Name}`", Linked(type, static _ => ""), DescribeDefault(item), description];
    }

    private static string DescribeDefault(Field item)
    {
        if (item.Description.EndsWith(Required, StringComparison.Ordinal))
        {
            return "**required**";
        }

        if (StatedDefault().Match(item.Description) is { Success: true } stated)
        {
            return stated.Groups[1].Value;
        }

        return item.Type == "boolean" ? "`false`" : "not set";
    }

    [GeneratedRegex(@" The default is (.*)\.$")]
    private static partial Regex StatedDefault();
}
