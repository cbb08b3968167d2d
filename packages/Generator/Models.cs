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
        "SessionDefinition.TTL",
        "SessionEntry.TTL",
        "BackupPlan.Interval",
    ];

    // Fields that only the agent sets, and fields that repeat another field.
    private static readonly string[] Omitted =
    [
        "CatalogRegistration.Check",
        "CatalogRegistration.CreateIndex",
        "CatalogRegistration.ModifyIndex",
        "ServiceCheckRegistration.ProxyGRPC",
        "ServiceCheckRegistration.ProxyHTTP",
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

    // The types that are whole request or response bodies. The first ones belong to hand-written methods.
    private readonly SortedSet<string> _roots = new(StringComparer.Ordinal)
    {
        "CatalogRemoval",
        "ChangeEvent",
        "JsonObject[]",
        "KeyValueEntry[]",
        "SemaphoreState",
        "ServiceInstance",
        "TransactionResponse",
        "TransactionStep[]",
        "UnknownConfigEntry",
    };
    private readonly List<(string Kind, string Class)> _entries = [];

    /// <summary>Adds the classes that only hand-written methods use.</summary>
    public void AddHandWritten()
    {
        // These two come first because they have more fields than the schemas that are merged with them.
        Add("ServiceInstance", "NodeService", isSent: true, "One instance of a service.");
        Add("CheckResult", "HealthCheck", isSent: true, "A health check with its last result.");
        Add("CatalogNode", "Node", isSent: true, "A node in the catalog.");
        Add("ServiceRegistration", "ServiceDefinition", isSent: true, "An instance to register with an agent.");
        Add("SessionDefinition", "Session", isSent: true, "A session to create.");
        Add("PreparedQuery", "PreparedQuery", isSent: true, "A stored search for instances.");
        Add("KeyValueEntry", "DirEntry", isSent: false, "");
        Add("Intention", "Intention", isSent: true, "A rule for the connections from one service to another.");
        foreach (var name in OpenApi.Schema("ConfigEntry").Items("oneOf").Select(it => it.Reference()!))
        {
            var kind = OpenApi.Schema(name)["properties"]!["Kind"]!.Text("const");
            var type = $"{Names.ToClassName(name)}Entry";
            _models[type] = new(type, $"A config entry of the kind `{kind}`.") { Kind = kind };
            _entries.Add((kind, type));
            Add(type, name, isSent: true, "");
            AddBodyType(type);
        }
    }

    /// <summary>The usage describes where the schema appears. The first usage of a class becomes its summary.</summary>
    public string ResolveType(JsonNode schema, bool isSent, string usage)
    {
        schema = schema.FirstAlternative();
        if (schema.Reference() is { } name)
        {
            return Add(Names.ToClassName(name), name, isSent, usage);
        }

        var item = $"One item of a collection. {usage}";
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
            ("array", _) => $"IReadOnlyList<{ResolveType(schema["items"]!, isSent, item)}>",
            ("object", _) when schema["additionalProperties"] is JsonObject { Count: > 0 } value =>
                $"IReadOnlyDictionary<string, {ResolveType(value, isSent, item)}{(value["type"] is JsonArray ? "?" : "")}>",
            ("object", _) when schema["properties"] is null => "JsonObject",
            ("", _) => "JsonElement",
            _ => throw new InvalidOperationException($"The generator has no C# type for {schema.GetPath()}."),
        };
    }

    /// <summary>Adds an internal class for a response of which a method returns only one field.</summary>
    public string AddEnvelope(string schema, string field, string fieldType)
    {
        _models.TryAdd(schema, new(schema, $"A response of which only `{field}` is used."));
        _models[schema].Fields[field] = (fieldType, OpenApi.Schema(schema)["properties"]![field]!);
        return schema;
    }

    /// <summary>Makes a type known to the JSON source generator.</summary>
    public void AddBodyType(string type) => _roots.Add(type);

    public string WriteClasses()
    {
        var code = new Code(
            "Praetor.Client.Models",
            "System.Collections.ObjectModel",
            "System.Text.Json",
            "System.Text.Json.Nodes",
            "System.Text.Json.Serialization"
        );
        foreach (var model in _models.Values)
        {
            model.Write(code);
        }

        Array.ForEach(Words.All, it => it.Write(code));

        return code.ToString();
    }

    public string WriteJsonContext()
    {
        var code = new Code("Praetor.Client.Models", "System.Text.Json.Nodes", "System.Text.Json.Serialization");
        code.Gap();
        code.Line("[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]");
        code.Line(string.Join('\n', _roots.Select(it => $"[JsonSerializable(typeof({it}))]")));
        var kinds = string.Concat(_entries.Select(it => $"    [\"{it.Kind}\"] = typeof({it.Class}),\n"));
        var fields = string.Concat(Model.NeverNull.Select(it => $"    \"{it}\",\n"));
        code.Block(
            "internal sealed partial class ModelJson : JsonSerializerContext",
            () =>
            {
                code.Line($"public static readonly Dictionary<string, Type> Kinds = new()\n{{\n{kinds}}};\n");
                code.Line($"public static readonly string[] NeverNull =\n[\n{fields}];");
            }
        );
        return code.ToString();
    }

    private string Add(string type, string schema, bool isSent, string usage)
    {
        if (!_visited.Add((type, schema, isSent)))
        {
            return type;
        }

        _models.TryAdd(type, new(type, usage));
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
                ResolveType(known.Schema, isSent, "");
                continue;
            }

            var meaning = value.Text("description").Split(". ")[0].TrimEnd('.');
            var fieldType =
                Words.FindType($"{type}.{field}")
                ?? ResolveType(value, isSent, $"{meaning}. See `{type}.{Names.Pascal(field)}`.");
            if (!model.IsHandWritten(field))
            {
                model.Fields[field] = (Durations.Contains($"{type}.{field}") ? "TimeSpan" : fieldType, value);
            }
        }

        return type;
    }
}
