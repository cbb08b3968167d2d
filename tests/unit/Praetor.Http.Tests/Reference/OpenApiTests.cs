using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;
using Microsoft.OpenApi;
using Xunit;
using static Praetor.Http.Tests.Reference.HttpReferenceTests;

namespace Praetor.Http.Tests.Reference;

/// <summary>
/// Checks the OpenAPI file with a validator, and checks Consul's recorded responses against its schemas. The golden
/// tests compare Praetor's responses with the same recordings.
/// </summary>
public sealed class OpenApiTests
{
    private static readonly JsonSchema Bodies = BuildStrictBodySchema();

    [Fact]
    public void Validator_accepts_the_file() => AssertNone(FindDocumentProblems(OpenApiFile.Text));

    [Theory]
    [InlineData("/v1/kv/{key}", "/v1/kv/{other}")]
    [InlineData("schemas/DirEntry", "schemas/Missing")]
    [InlineData("\"operationId\"", "\"operationName\"")]
    public void Validator_rejects_a_damaged_file(string original, string replacement) =>
        Assert.NotEmpty(FindDocumentProblems(OpenApiFile.Text.Replace(original, replacement)));

    [Fact]
    public void Recorded_responses_match_their_schemas()
    {
        var responses = (
            from file in Directory.GetFiles(
                RepositoryFiles.GetPath("tests/recordings/golden/recordings-1.16"),
                "*.json"
            )
            from step in JsonNode.Parse(File.ReadAllText(file))?["steps"]?.AsArray() ?? []
            let method = $"{step["request"]?["method"]}"
            let target = $"{step["request"]?["target"]}"
            let response = step["response"]?.AsObject() ?? []
            where IsPublic(target) && method != "OPTIONS" && response.ContainsKey("json")
            where !IsExcerpt(response["json"])
            select new Sample(
                Place: $"{Path.GetFileName(file)}, step {step["id"]}",
                Schema: $"{Operation.Find(method, target)?.Id}-{response["status"]}",
                Body: response["json"]
            )
        ).ToList();

        Assert.InRange(responses.Count, 2000, int.MaxValue);
        AssertNone(FindProblems(responses.DistinctBy(static it => (it.Schema, it.Body?.ToJsonString()))));
    }

    [Fact]
    public void Example_bodies_match_their_schemas() =>
        AssertNone(
            FindProblems(
                from operation in Operation.All
                where operation.Body?.Contains('/') == false
                select new Sample(
                    operation.Id,
                    $"{operation.Id}-request",
                    JsonNode.Parse(operation.ExampleBody ?? "null")
                )
            )
        );

    [Theory]
    [InlineData("listServiceHealth-200", """[{"Node": {"Address": "a"}}]""", true)]
    [InlineData("listServiceHealth-200", """[{"Node": {"Address": 1}}]""", false)]
    [InlineData("listServiceHealth-200", """[{"Node": {"Address": null}}]""", false)]
    [InlineData("listServiceHealth-200", """[{"Node": {"Undeclared": "a"}}]""", false)]
    [InlineData("listServiceHealth-201", "[]", false)]
    [InlineData("getConfigEntry-200", """{"Kind": "service-splitter", "Splits": []}""", true)]
    [InlineData("getConfigEntry-200", """{"Kind": "service-router", "Splits": []}""", false)]
    public void Check_accepts_only_declared_fields_types_and_statuses(string schema, string body, bool isValid) =>
        Assert.Equal(isValid, !FindProblems([new Sample("test", schema, JsonNode.Parse(body))]).Any());

    private static IEnumerable<string> FindDocumentProblems(string text)
    {
        var diagnostic = OpenApiDocument.Parse(text, "json").Diagnostic;
        Assert.NotNull(diagnostic);
        return diagnostic.Errors.Concat(diagnostic.Warnings).Select(static it => it.ToString());
    }

    /// <summary>Some steps record only selected values, under keys such as <c>json.Config.NodeName</c>.</summary>
    private static bool IsExcerpt(JsonNode? body) =>
        body is JsonObject { Count: > 0 } values
        && values.All(static it => it.Key.Split('.', '[')[0] is "json" or "status" or "headers");

    /// <summary>
    /// Evaluates the samples in batches, because each evaluation of the large schema has a high fixed cost.
    /// </summary>
    private static IEnumerable<string> FindProblems(IEnumerable<Sample> samples) =>
        from batch in samples.Chunk(100)
        let instance = new JsonObject(
            batch.ToDictionary(
                static it => it.Place,
                static JsonNode? (it) => new JsonObject { [it.Schema] = it.Body?.DeepClone() }
            )
        )
        let result = Bodies.Evaluate(
            JsonElement.Parse(instance.ToJsonString()),
            new EvaluationOptions { OutputFormat = OutputFormat.Hierarchical }
        )
        from problem in FindProblems(result).Distinct()
        select problem;

    private static IEnumerable<string> FindProblems(EvaluationResults result) =>
        result.IsValid
            ? []
            : (result.Details ?? [])
                .SelectMany(FindProblems)
                .DefaultIfEmpty($"{result.InstanceLocation}: {result.Errors?.Values.FirstOrDefault()}");

    /// <summary>
    /// Builds the schema of a batch, which has the form <c>{"place": {"getKey-200": body}}</c>. The published schemas
    /// allow undeclared fields, so that generated clients work with later releases. This schema rejects such fields.
    /// </summary>
    private static JsonSchema BuildStrictBodySchema()
    {
        var document = JsonNode.Parse(OpenApiFile.Text.Replace(OpenApiFile.Schemas, "#/$defs/"));
        var objects = document?["components"]?["schemas"]?.DeepClone().AsObject() ?? [];
        foreach (var (_, schema) in objects.Where(static it => it.Key != JsonObjects.AnyEntry))
        {
            schema?["additionalProperties"] = false;
        }

        var bodies =
            from path in document?["paths"]?.AsObject() ?? []
            from method in path.Value?.AsObject() ?? []
            let operation = method.Value
            from body in (operation?["responses"]?.AsObject() ?? []).Append(new("request", operation?["requestBody"]))
            let schema = body.Value?["content"]?[OpenApiFile.Json]?["schema"]
            where schema is not null
            select new KeyValuePair<string, JsonNode?>($"{operation?["operationId"]}-{body.Key}", schema.DeepClone());
        var all = new JsonObject
        {
            ["$schema"] = "https://json-schema.org/draft/2020-12/schema",
            ["$defs"] = objects,
            ["additionalProperties"] = new JsonObject
            {
                ["properties"] = new JsonObject(bodies),
                ["additionalProperties"] = false,
            },
        };
        return JsonSchema.FromText(all.ToJsonString());
    }

    private sealed record Sample(string Place, string Schema, JsonNode? Body);
}
