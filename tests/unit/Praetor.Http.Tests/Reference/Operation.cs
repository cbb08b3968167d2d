using System.Text.RegularExpressions;

namespace Praetor.Http.Tests.Reference;

/// <summary>One method of one path. docs/contribute/add-an-endpoint.md explains the properties.</summary>
internal sealed partial record Operation
{
    public static IEnumerable<Operation> All => Area.All.SelectMany(static area => area.Operations);

    /// <summary>The parameters that many operations share, by name.</summary>
    public static Dictionary<string, string> Shared { get; } =
        RepositoryFiles.ReadYaml<Dictionary<string, string>>("parameters.yaml");

    public string Id { get; init; } = "";
    public string Call { get; init; } = "";
    public string Summary { get; init; } = "";
    public string Description { get; init; } = "";
    public string Permission { get; init; } = "";
    public List<string>? Uses { get; init; }
    public Dictionary<string, string> Parameters { get; init; } = [];
    public string? Body { get; init; }
    public Dictionary<string, string> Responses { get; init; } = [];
    public string? Example { get; init; }
    public string? ExampleBody { get; init; }

    public string Method => Call.Split(' ')[0];
    public string Path => Call.Split(' ')[1];
    public IEnumerable<string> CommonParameters =>
        Uses ?? Shared.Keys.Intersect(ApiRoutes.Find(Path)?.ListParameters() ?? []).Except(Parameters.Keys);
    public IEnumerable<string> Types => Field.Parse(Responses).Select(static it => it.Type).Prepend(Body ?? "nothing");

    /// <summary>Finds the most specific operation that matches a request, or returns null.</summary>
    public static Operation? Find(string method, string target) =>
        All.Where(it => it.Method == method && it.Matches(target.Split('?')[0]))
            .MaxBy(static it => (Placeholder().Replace(it.Path, "").Length, -it.Path.Length));

    public bool IsInPath(Field parameter) => Path.Contains($"{{{parameter.Name}}}", StringComparison.Ordinal);

    public string Curl()
    {
        var method = Method == "GET" ? "" : $"-X {Method} ";
        var body = ExampleBody is null ? "" : $" \\\n  --data-binary '{ExampleBody}'";
        var output = Types.Contains("application/x-gzip") ? " --fail --output backup.snap" : "";
        return $"curl {method}\"http://localhost:8500{Example ?? Path}\"{body}{output}";
    }

    private bool Matches(string path) =>
        path.StartsWith(Path.Split('{')[0], StringComparison.Ordinal)
        && Regex.IsMatch(path, $"^{Placeholder().Replace(Path, ".*")}$");

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Placeholder();
}
