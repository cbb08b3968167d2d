using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Model.ConfigEntries;

namespace Praetor.Http.Tests.Reference;

/// <summary>Generates docs/reference/openapi.json by adding the operations and schemas to openapi-base.json.</summary>
internal static class OpenApiFile
{
    public const string Json = "application/json";
    public const string Schemas = "#/components/schemas/";

    public static string Text { get; } =
        Document()
            .ToJsonString(
                new JsonSerializerOptions
                {
                    WriteIndented = true,
                    NewLine = "\n",
                    Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
                }
            ) + "\n";

    private static JsonObject Document()
    {
        var document = JsonObject.Create(JsonElement.Parse(RepositoryFiles.ReadSource("openapi-base.json"))) ?? [];
        document["tags"] = List(
            Area.All.Select(static it => new JsonObject { ["name"] = it.Name, ["description"] = it.Description })
        );
        document["paths"] = Map(
            from area in Area.All
            from operation in area.Operations
            group (operation.Method.ToLowerInvariant(), Describe(operation, area)) by operation.Path into path
            select (path.Key, Map(path))
        );
        var components = document["components"] ??= new JsonObject();
        components["parameters"] = Map(
            Field.Parse(Operation.Shared).Select(static it => (it.Name, Parameter(it, isInPath: false)))
        );
        components["schemas"] = Map(
            JsonObjects
                .All.Order(StringComparer.Ordinal)
                .Select(static name => (name, ObjectSchema(name)))
                .Append((JsonObjects.AnyEntry, EntrySchema()))
        );
        return document;
    }

    private static JsonObject Describe(Operation operation, Area area)
    {
        var own = Field.Parse(operation.Parameters).Select(it => Parameter(it, operation.IsInPath(it)));
        var common = operation.CommonParameters.Select(static name => Ref($"#/components/parameters/{name}"));
        var responses = Field.Parse(operation.Responses).Select(it => (it.Name, Response(it, operation)));
        var result = new JsonObject
        {
            ["operationId"] = operation.Id,
            ["tags"] = new JsonArray(area.Name),
            ["summary"] = operation.Summary,
            ["description"] = $"{operation.Description}\n\nACL permission: {operation.Permission}",
            ["x-acl-permission"] = operation.Permission,
            ["parameters"] = List(own.Concat(common)),
            ["responses"] = Map(responses.Append(("default", Ref("#/components/responses/Error")))),
            ["x-codeSamples"] = List([new JsonObject { ["lang"] = "Shell", ["source"] = operation.Curl() }]),
        };
        if (operation.Body is { } body)
        {
            var type = body.Replace("optional ", "", StringComparison.Ordinal);
            var content = Content(type);
            content[Json]?["example"] = JsonNode.Parse(operation.ExampleBody ?? "null");
            result["requestBody"] = new JsonObject { ["required"] = type == body, ["content"] = content };
        }

        return result;
    }

    private static JsonObject Parameter(Field parameter, bool isInPath) =>
        new()
        {
            ["name"] = parameter.Name,
            ["in"] = isInPath ? "path" : "query",
            ["required"] = isInPath || parameter.IsRequired,
            ["description"] = parameter.Description,
            ["schema"] = Schema(parameter.Type),
        };

    private static JsonObject Response(Field response, Operation operation)
    {
        var result = new JsonObject { ["description"] = response.Description };
        if (response.Type != "nothing")
        {
            result["content"] = Content(response.Type);
        }

        if (operation.CommonParameters.Contains("index"))
        {
            result["headers"] = Map([("X-Consul-Index", Ref("#/components/headers/Index"))]);
        }

        return result;
    }

    private static JsonObject Content(string type) =>
        Map(
            from choice in type.Split(" or ")
            group choice by choice.Contains('/') ? choice : Json into media
            let choices = media.Select(Schema).ToList()
            select (media.Key, new JsonObject { ["schema"] = choices is [var only] ? only : BuildUnion(choices) })
        );

    private static JsonObject ObjectSchema(string name)
    {
        var properties = Map(
            JsonObjects
                .ListFields(name)
                .Select(static it => (it.Name, With(Schema(it.Type), "description", it.Description)))
        );
        var schema = With(Typed("object"), "properties", properties);
        if (ConfigEntryKinds.All.FirstOrDefault(it => JsonObjects.GetKindTypeName(it) == name) is { } kind)
        {
            properties["Kind"]?["const"] = kind;
            schema["required"] = new JsonArray("Kind");
        }

        return schema;
    }

    private static JsonObject EntrySchema() =>
        new()
        {
            ["oneOf"] = List(ConfigEntryKinds.All.Select(JsonObjects.GetKindTypeName).Select(Schema)),
            ["discriminator"] = new JsonObject
            {
                ["propertyName"] = "Kind",
                ["mapping"] = Map(
                    ConfigEntryKinds.All.Select(static kind =>
                        (kind, (JsonNode)(Schemas + JsonObjects.GetKindTypeName(kind)))
                    )
                ),
            },
        };

    private static JsonObject Schema(string type) =>
        type.Split(' ') switch
        {
            ["nullable", .. var rest] => OrNull(Schema(string.Join(' ', rest))),
            ["list", "of", .. var rest] => With(Typed("array"), "items", Schema(string.Join(' ', rest))),
            ["map", "of", .. var rest] => With(Typed("object"), "additionalProperties", Schema(string.Join(' ', rest))),
            ["any"] => [],
            ["string" or "boolean"] => Typed(type),
            ["int32" or "int64" or "uint64"] => Typed("integer", type),
            ["number"] => Typed("number", "double"),
            ["base64"] => Typed("string", "byte"),
            ["timestamp"] => Typed("string", "date-time"),
            ["duration"] => Typed("string", "go-duration"),
            ["nanoseconds"] => With(Typed("integer", "int64"), "x-unit", type),
            ["duration-or-nanoseconds"] => BuildUnion([Schema("duration"), Schema("nanoseconds")]),
            // The agent tests only whether a flag is present, so a client must not send false.
            ["flag"] => With(Typed("boolean"), "enum", new JsonArray(true)),
            ["text/plain"] => Typed("string"),
            [_] when type.Contains('/') => Typed("string", "binary"),
            [_] when JsonObjects.IsObject(type) => Ref(Schemas + type),
            _ => throw new FormatException($"The type \"{type}\" is unknown."),
        };

    private static JsonObject OrNull(JsonObject schema) =>
        schema["type"] is { } type
            ? With(schema, "type", new JsonArray(type.DeepClone(), "null"))
            : BuildUnion([schema, Typed("null")]);

    private static JsonObject With(JsonObject schema, string keyword, JsonNode value)
    {
        schema[keyword] = value;
        return schema;
    }

    private static JsonObject Typed(string type) => new() { ["type"] = type };

    private static JsonObject Typed(string type, string format) => With(Typed(type), "format", format);

    private static JsonObject BuildUnion(IEnumerable<JsonObject> choices) => new() { ["anyOf"] = List(choices) };

    private static JsonObject Ref(string target) => new() { ["$ref"] = target };

    private static JsonArray List(IEnumerable<JsonNode> items) => new([.. items]);

    private static JsonObject Map<T>(IEnumerable<(string Key, T Value)> members)
        where T : JsonNode => new(members.Select(static it => new KeyValuePair<string, JsonNode?>(it.Key, it.Value)));
}
