using System.Text.Json.Nodes;

namespace Praetor.Packages.Generator;

/// <summary>A method of the client: an operation, with its line of methods.txt if it has one.</summary>
internal sealed record Method(string Verb, string Path, JsonNode Operation, string Name, string[] Options)
{
    public Area Area =>
        FindOption("area") is { } name ? Area.All.Single(it => it.Property == name) : Area.FindByPath(Path);

    public bool IsSkipped => Name is "-Async";

    public bool IsHandWritten => Has("hand");

    public static List<Method> ReadAll()
    {
        var lines = Repository
            .Read("packages/Generator/methods.txt")
            .Split('\n')
            .Where(it => it is not ("" or ['#', ..]))
            .Select(it => it.Split(' '))
            .ToLookup(it => it[0]);
        var ids = OpenApi.Operations.Select(it => it.Node.Text("operationId"));
        if (lines.Select(it => it.Key).Except(ids).FirstOrDefault() is { } unknown)
        {
            throw new InvalidOperationException($"methods.txt names {unknown}, which the OpenAPI file does not have.");
        }

        return
        [
            .. from operation in OpenApi.Operations
            let id = operation.Node.Text("operationId")
            from line in lines[id].DefaultIfEmpty([id, Names.Pascal(id)])
            select new Method(operation.Verb, operation.Path, operation.Node, $"{line[1]}Async", line[2..]),
        ];
    }

    public bool Has(string option) => Options.Contains(option);

    public string? FindOption(string option) =>
        Options.Select(it => it.Split('=')).FirstOrDefault(it => it[0] == option)?.ElementAtOrDefault(1);

    public bool Lists(string option, string item) => FindOption(option)?.Split(',').Contains(item) ?? false;
}
