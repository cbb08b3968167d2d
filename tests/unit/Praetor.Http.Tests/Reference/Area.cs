namespace Praetor.Http.Tests.Reference;

/// <summary>A file in Areas/. Each area becomes a page of the reference and a tag of the OpenAPI file.</summary>
internal sealed record Area
{
    public static IReadOnlyList<Area> All { get; } =
    [
        .. from name in RepositoryFiles.NamesIn($"{RepositoryFiles.Sources}/Areas", "*.yaml")
        select RepositoryFiles.ReadYaml<Area>($"Areas/{name}.yaml") with
        {
            Name = name,
        },
    ];

    public string Name { get; init; } = "";
    public string Title { get; init; } = "";
    public string Description { get; init; } = "";

    /// <summary>Markdown that only the page shows, so it may contain relative links.</summary>
    public string Notes { get; init; } = "";
    public List<Operation> Operations { get; init; } = [];
}
