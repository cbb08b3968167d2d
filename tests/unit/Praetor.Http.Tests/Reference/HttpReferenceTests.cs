using System.Text.Json.Nodes;
using Xunit;

namespace Praetor.Http.Tests.Reference;

public sealed class HttpReferenceTests
{
    [Fact]
    public void Generated_files_are_up_to_date()
    {
        RepositoryFiles.CheckGenerated("docs/reference/openapi.json", OpenApiFile.Text);
        RepositoryFiles.CheckGenerated("docs/reference/http.md", HttpPages.Index());
        Assert.All(
            Area.All,
            static area => RepositoryFiles.CheckGenerated($"docs/reference/http/{area.Name}.md", HttpPages.Render(area))
        );
        Assert.Equal(Area.All.Select(static it => it.Name), RepositoryFiles.NamesIn("docs/reference/http", "*.md"));
    }

    [Fact]
    public void Operations_and_public_routes_match_each_other()
    {
        var served = (
            from route in ApiRoutes.All
            where IsPublic(route.Pattern)
            from method in route.Methods.DefaultIfEmpty("*")
            select $"{method} {route.Pattern}"
        ).ToList();
        var documented = (
            from operation in Operation.All
            let route = ApiRoutes.Find(operation.Path)
            select $"{(route is { TakesAll: true } ? "*" : operation.Method)} {route?.Pattern ?? operation.Path}"
        ).ToList();

        AssertNone(served.Except(documented).Select(static it => $"{it} has no operation in Reference/Areas."));
        AssertNone(documented.Except(served).Select(static it => $"{it} is not a public route."));
    }

    [Fact]
    public void OpenAPI_file_has_exactly_the_query_parameters_that_the_routes_declare()
    {
        var documented = (
            from path in JsonNode.Parse(OpenApiFile.Text)?["paths"]?.AsObject() ?? []
            from operation in path.Value?.AsObject() ?? []
            from parameter in operation.Value?["parameters"]?.AsArray() ?? []
            where $"{parameter["in"]}" != "path"
            let name = $"{parameter["name"] ?? parameter["$ref"]}".Split('/')[^1]
            select $"{ApiRoutes.Find(path.Key)?.Pattern}?{name}"
        ).ToList();
        var declared = (
            from route in ApiRoutes.All
            where IsPublic(route.Pattern)
            from name in route.ListParameters()
            select $"{route.Pattern}?{name}"
        ).ToList();

        AssertNone([
            .. declared.Except(documented).Select(static it => $"{it} is not described in Reference/Areas."),
            .. documented.Except(declared).Select(static it => $"{it} is not declared by its route."),
        ]);
    }

    [Fact]
    public void Every_operation_has_a_unique_ID_its_texts_and_a_matching_example()
    {
        Assert.Distinct(Operation.All.Select(static it => it.Id));
        Assert.All(
            Operation.All,
            static it =>
            {
                Assert.All([it.Id, it.Summary, it.Description, it.Permission], Assert.NotEmpty);
                Assert.Contains("200", it.Responses.Keys);
                Assert.Equal(it.Body is null, it.ExampleBody is null);

                var example = it.Example ?? it.Path;
                var parameters = example.Split('?', '&').Skip(1).Select(static pair => pair.Split('=')[0]);
                Assert.DoesNotContain('{', example);
                Assert.Same(it, Operation.Find(it.Method, example));
                Assert.Empty(parameters.Except(it.Parameters.Keys).Except(it.CommonParameters));
            }
        );
    }

    [Fact]
    public void Every_field_of_the_API_and_of_config_entries_has_a_description() =>
        AssertNone(
            from name in JsonObjects.All
            from member in JsonObjects.ListFields(name)
            where member.Description.Length == 0
            select $"{name}.{member.Name} needs a summary, or an inheritdoc with a cref."
        );

    /// <summary>The end-to-end tests check permissions.txt against running agents.</summary>
    [Fact]
    public void Operations_name_every_permission_that_is_enforced() =>
        AssertNone(
            from line in File.ReadLines(
                RepositoryFiles.GetPath("tests/end-to-end/Praetor.EndToEnd/Enforcement/permissions.txt")
            )
            let cells = line.Split('|', StringSplitOptions.TrimEntries)
            let call = cells[0].Split(' ')
            where call is [not "#", _] && IsPublic(call[1])
            from needed in cells[1].Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let permission = string.Join(':', needed.TrimStart('!').Split(':')[..2])
            where Operation.Find(call[0], call[1])?.Permission.Contains($"`{permission}`") != true
            select $"The operation for {cells[0]} does not name {permission}."
        );

    internal static bool IsPublic(string path) =>
        path.StartsWith("/v1/", StringComparison.Ordinal)
        && !path.StartsWith("/v1/internal/", StringComparison.Ordinal);

    /// <summary>Unlike Assert.Empty, this method prints all problems in full.</summary>
    internal static void AssertNone(IEnumerable<string> problems)
    {
        var text = string.Join('\n', problems);
        Assert.True(text.Length == 0, text);
    }
}
