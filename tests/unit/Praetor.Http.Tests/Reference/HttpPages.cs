using static Praetor.Http.Tests.Reference.Markdown;

namespace Praetor.Http.Tests.Reference;

/// <summary>Generates docs/reference/http.md and the page of each area.</summary>
internal static class HttpPages
{
    /// <summary>Each object is described once, in the area that has the most operations that use the object.</summary>
    private static readonly Dictionary<string, string> AreaOfObject = (
        from area in Area.All
        from operation in area.Operations
        from name in JsonObjects.UsedBy(operation.Types)
        group area.Name by name
    ).ToDictionary(
        static it => it.Key,
        static it => it.CountBy(static area => area).MaxBy(static area => area.Value).Key
    );

    public static string Index()
    {
        var areas = Table(
            ["Area", "Purpose"],
            Area.All.Select(static it => new[] { $"[{it.Title}](http/{it.Name}.md)", it.Description })
        );
        var parameters = Fields("Parameter", Field.Parse(Operation.Shared));
        return Page(
            RepositoryFiles.ReadSource("http.template").Replace("{areas}", areas).Replace("{parameters}", parameters)
        );
    }

    public static string Render(Area area)
    {
        var objects = Join(
            from name in JsonObjects.UsedBy(area.Operations.SelectMany(static it => it.Types))
            where AreaOfObject[name] == area.Name
            select Join($"### {name} object", Fields("Field", JsonObjects.ListFields(name)))
        );
        return Page(
            $"# {area.Title} API",
            area.Description,
            area.Notes,
            "The [HTTP API overview](../http.md) explains access control list (ACL) tokens, types and errors.",
            Table(
                ["Task", "Endpoint"],
                area.Operations.Select(static it => new[] { $"[{it.Summary}]({Anchor(it.Summary)})", $"`{it.Call}`" })
            ),
            Join(area.Operations.Select(Section)),
            objects.Length == 0 ? "" : Join("## Objects", objects)
        );
    }

    private static string Section(Operation operation)
    {
        var parameters =
            from parameter in Field.Parse(operation.Parameters)
            select operation.IsInPath(parameter)
                ? parameter with
                {
                    Type = $"{parameter.Type}, in the path",
                }
                : parameter;
        var common = string.Join(", ", operation.CommonParameters.Select(static name => $"`{name}`"));
        return Join(
            $"## {operation.Summary}",
            $"`{operation.Call}`",
            operation.Description,
            $"```sh\n{operation.Curl()}\n```",
            $"**ACL permission:** {operation.Permission}",
            Fields("Parameter", parameters),
            common.Length == 0 ? "" : $"**[Common parameters](../http.md#common-parameters):** {common}",
            operation.Body is { } body ? $"**Request body:** {Linked(body, GetPageName)}" : "",
            Table(["Status", "Response body", "Meaning"], Field.Parse(operation.Responses).Select(Row))
        );
    }

    private static string Fields(string title, IEnumerable<Field> fields) =>
        Table([title, "Type", "Description"], fields.Select(Row));

    private static string[] Row(Field item) =>
        [$"`{item.Name}`", Linked(item.Type, GetPageName) + (item.IsRequired ? ", required" : ""), item.Description];

    private static string GetPageName(string name) => $"{AreaOfObject[name]}.md";
}
