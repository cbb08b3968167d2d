using System.Text.Json.Nodes;

namespace Praetor.Packages.Generator;

/// <summary>Reads docs/reference/openapi.json.</summary>
internal static class OpenApi
{
    private static readonly JsonNode Document = JsonNode.Parse(Repository.Read("docs/reference/openapi.json"))!;

    public static IEnumerable<(string Verb, string Path, JsonNode Node)> Operations =>
        from path in Document.Members("paths")
        from operation in path.Value.AsObject()
        select (operation.Key.ToUpperInvariant(), path.Key, operation.Value);

    public static JsonNode Schema(string name) => Document["components"]!["schemas"]![name]!;

    public static JsonNode Parameter(JsonNode parameter) =>
        parameter.Reference() is { } name ? Document["components"]!["parameters"]![name]! : parameter;

    /// <summary>Returns an empty string if the member is missing.</summary>
    public static string Text(this JsonNode node, string member) => (string?)node[member] ?? "";

    public static IEnumerable<KeyValuePair<string, JsonNode>> Members(this JsonNode node, string member) =>
        node[member]?.AsObject().Select(it => KeyValuePair.Create(it.Key, it.Value!)) ?? [];

    public static IEnumerable<JsonNode> Items(this JsonNode node, string member) =>
        node[member]?.AsArray().OfType<JsonNode>() ?? [];

    public static string? Reference(this JsonNode node) => ((string?)node["$ref"])?.Split('/')[^1];

    /// <summary>The JSON type of a schema, apart from null.</summary>
    public static string Type(this JsonNode schema) =>
        schema["type"] is JsonArray types ? (string)types[0]! : schema.Text("type");

    /// <summary>The alternatives of <c>anyOf</c> are a type and null, or two forms of a duration.</summary>
    public static JsonNode FirstAlternative(this JsonNode schema) => schema["anyOf"]?[0] ?? schema;
}
