using System.Text.Json.Nodes;

namespace Praetor.Packages.Generator;

/// <summary>Maps schemas to C# types, and collects the classes that those types need.</summary>
internal sealed class Models
{
    // The OpenAPI file calls these fields strings, because they can be empty.
    private static readonly string[] Durations =
    [
        "CheckResult.Interval",
        "CheckResult.Timeout",
        "QueryDnsOptions.TTL",
        "SessionEntry.TTL",
        "StoredBackupPlan.Interval",
    ];

    // Fields that only the agent sets, and fields that repeat another field.
    private static readonly string[] Omitted =
    [
        "CheckDefinition.ProxyGRPC",
        "CheckDefinition.ProxyHTTP",
        "ServiceRegistration.Check",
        "SessionDefinition.Checks",
        "SessionDefinition.CreateIndex",
        "SessionDefinition.ID",
        "SessionDefinition.ModifyIndex",
        "SidecarRegistration.Check",
    ];

    // Some responses repeat their headers in the body. QueryResult has that information.
    private static readonly string[] Headers =
    [
        "Backend",
        "ConsistencyLevel",
        "Index",
        "KnownLeader",
        "LastContact",
        "NotModified",
        "ResultsFilteredByACLs",
    ];

    private readonly SortedDictionary<string, Model> _models = new(StringComparer.Ordinal);
    private readonly HashSet<(string Class, string Schema, bool IsSent)> _visited = [];
    private readonly SortedDictionary<string, string> _roots = new(StringComparer.Ordinal);
    private readonly List<(string Kind, string Class)> _entries = [];

    /// <summary>Adds the classes that only hand-written methods use.</summary>
    public void AddHandWritten()
    {
        // These two come first because they have more fields than the schemas that are merged with them.
        Add("ServiceInstance", "NodeService", isSent: true, "");
        Add("CheckResult", "HealthCheck", isSent: true, "");
        Add("CatalogNode", "Node", isSent: true, "");
        Add("ServiceRegistration", "ServiceDefinition", isSent: true, "");
        Add("SessionDefinition", "Session", isSent: true, "");
        Add("PreparedQuery", "PreparedQuery", isSent: true, "");
        foreach (var name in OpenApi.Schema("ConfigEntry").Items("oneOf").Select(it => it.Reference()!))
        {
            var kind = OpenApi.Schema(name)["properties"]!["Kind"]!.Text("const");
            var type = $"{Names.OfClass(name)}Entry";
            _models[type] = new(type, $"A config entry of the kind `{kind}`.") { Kind = kind };
            _entries.Add((kind, type));
            Add(type, name, isSent: true, "");
            JsonTypeOf(type);
        }

        JsonTypeOf("UnknownConfigEntry");
    }

    /// <summary>The usage is where the schema appears. The first usage of a class becomes its summary.</summary>
    public string TypeOf(JsonNode schema, bool isSent, string usage)
    {
        schema = schema.FirstAlternative();
        if (schema.Reference() is { } name)
        {
            return Add(Names.OfClass(name), name, isSent, usage);
        }

        var item = $"an item of {usage}";
        return (schema.Type(), schema.Text("format")) switch
        {
            (_, "go-duration") => "TimeSpan",
            ("integer", _) when schema.Text("x-unit") == "nanoseconds" => "TimeSpan",
            (_, "date-time") => "DateTimeOffset",
            (_, "byte" or "binary") => "ReadOnlyMemory<byte>",
            (_, "uint64") => "ulong",
            (_, "int64") => "long",
            ("integer", _) => "int",
            ("number", _) => "double",
            ("boolean", _) => "bool",
            ("string", _) => "string",
            ("array", _) => $"IReadOnlyList<{TypeOf(schema["items"]!, isSent, item)}>",
            ("object", _) when schema["additionalProperties"] is JsonObject { Count: > 0 } value =>
                $"IReadOnlyDictionary<string, {TypeOf(value, isSent, item)}{(value["type"] is JsonArray ? "?" : "")}>",
            ("object", _) when schema["properties"] is null => "JsonObject",
            ("", _) => "JsonElement",
            _ => throw new InvalidOperationException($"The generator has no C# type for {schema.GetPath()}."),
        };
    }

    /// <summary>Adds an internal class for a response of which a method returns only one field.</summary>
    public string EnvelopeOf(string schema, string field, string fieldType)
    {
        _models.TryAdd(schema, new(schema, $"A response of which only `{field}` is used."));
        _models[schema].Fields[field] = (fieldType, OpenApi.Schema(schema)["properties"]![field]!);
        return schema;
    }

    /// <summary>Returns the expression for the JSON metadata of a type.</summary>
    public string JsonTypeOf(string type)
    {
        var name = string.Concat(type.Replace("[]", "Array").Split('<', '>', ',', '?', ' ').Select(Word));
        _roots[name] = type;
        return $"ModelJson.Default.{name}";

        static string Word(string word) =>
            word switch
            {
                "" => "",
                "bool" => "Boolean",
                "stringArray" or "string" => Names.Pascal(word),
                _ => word,
            };
    }

    public string WriteClasses()
    {
        var code = new Code(
            "System.Collections.ObjectModel",
            "System.Text.Json",
            "System.Text.Json.Nodes",
            "System.Text.Json.Serialization"
        );
        foreach (var model in _models.Values)
        {
            model.Write(code);
        }

        return code.ToString();
    }

    public string WriteJsonContext()
    {
        var code = new Code(
            "System.Text.Json.Nodes",
            "System.Text.Json.Serialization",
            "System.Text.Json.Serialization.Metadata"
        );
        code.Gap();
        code.Line(
            """
            [JsonSourceGenerationOptions(
                GenerationMode = JsonSourceGenerationMode.Metadata,
                PropertyNameCaseInsensitive = true,
                DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
                Converters = [typeof(DurationConverter), typeof(TimeConverter), typeof(CheckStatusConverter)]
            )]
            """
        );
        code.Line(string.Join('\n', _roots.Values.Select(it => $"[JsonSerializable(typeof({it}))]")));
        var kinds = _entries.Select(it => $"    \"{it.Kind}\" => Default.{it.Class},\n");
        code.Block(
            "internal sealed partial class ModelJson : JsonSerializerContext",
            () =>
                code.Line(
                    "public static JsonTypeInfo OfKind(string? kind) => kind switch\n"
                        + $"{{\n{string.Concat(kinds)}    _ => Default.UnknownConfigEntry,\n}};"
                )
        );
        return code.ToString();
    }

    private string Add(string type, string schema, bool isSent, string usage)
    {
        if (!_visited.Add((type, schema, isSent)))
        {
            return type;
        }

        _models.TryAdd(type, new(type, $"The type of {usage}."));
        var model = _models[type];
        model.IsPublic = true;
        model.IsSent |= isSent;
        var fields = OpenApi.Schema(schema).Members("properties").ToList();
        var hasHeaders = fields.Exists(it => it.Key == "NotModified");
        foreach (var (field, value) in fields)
        {
            if (Omitted.Contains($"{type}.{field}") || (hasHeaders && Headers.Contains(field)))
            {
                continue;
            }

            // If merged schemas disagree about a field, the first one decides.
            if (model.Fields.TryGetValue(field, out var known))
            {
                TypeOf(known.Schema, isSent, "");
                continue;
            }

            var fieldType = TypeOf(value, isSent, $"`{type}.{Names.Pascal(field)}`");
            if (!model.IsHandWritten(field))
            {
                model.Fields[field] = (Durations.Contains($"{type}.{field}") ? "TimeSpan" : fieldType, value);
            }
        }

        return type;
    }
}
