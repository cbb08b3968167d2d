using System.Text.Json.Nodes;

namespace Praetor.Packages.Generator;

/// <summary>The signature and the body of a generated method.</summary>
internal sealed class Call
{
    private const string WriteResult = "Task<WriteResult>";
    private const string ConditionalWriteResult = "Task<ConditionalWriteResult>";

    private static readonly string[] OfQueryOptions =
    [
        "stale",
        "consistent",
        "max_stale",
        "leader",
        "index",
        "wait",
        "cached",
    ];

    private readonly Method _method;
    private readonly Models _models;
    private readonly List<Parameter> _parameters = [];
    private readonly List<string> _request = [];
    private readonly bool _isQuery;
    private readonly string _returned = "";
    private readonly string _send = "";

    public Call(Method method, Models models)
    {
        _method = method;
        _models = models;
        var parameters = method.Operation.Items("parameters").Select(OpenApi.Parameter).ToList();

        // This does not depend on the parameters, so that a new parameter cannot change the signature.
        _isQuery = (method.Verb is "GET" && !method.Has("stream")) || method.Has("read");
        AddPath(parameters);
        parameters.FindAll(it => it.Text("in") == "query").ForEach(AddQuery);
        if (!method.IsHandWritten)
        {
            AddBody();
            (_returned, _send) = Response();
        }
    }

    public Method Method => _method;

    public List<Option> Options { get; } = [];

    public string CommonOptions => _isQuery ? "QueryOptions" : "RequestOptions";

    public string OwnOptions =>
        $"{_method.FindOption("options") ?? Names.Pascal(_method.Operation.Text("operationId"))}Options";

    /// <summary>
    /// Whether the signature names <see cref="OwnOptions"/>. A released method that gets its first optional parameter
    /// keeps its signature, and accepts the new class because that class derives from <see cref="CommonOptions"/>.
    /// </summary>
    public bool DeclaresOwnOptions => _method.Has("options") || _method.FindOption("options") is not null;

    /// <summary>The parameters of the common options that the endpoint has.</summary>
    public IEnumerable<string> CommonParameters =>
        _method
            .Operation.Items("parameters")
            .Select(it => OpenApi.Parameter(it).Text("name"))
            // The endpoint with this parameter waits for a hash, which the client passes as the index.
            .Select(it => it is "hash" ? "index" : it)
            .Concat(_method.Has("dc-field") ? ["dc"] : [])
            .Intersect(["dc", .. OfQueryOptions]);

    public bool HasOwnOptions => DeclaresOwnOptions || Options.Count > 0;

    /// <summary>The name of the method's field in the client's class <c>OptionRules</c>.</summary>
    public string RulesName => _method.Area.Property + _method.Name[..^"Async".Length];

    private string Endpoint => $"`{_method.Verb} {_method.Path}`";

    public void Write(Code code)
    {
        code.Gap();
        code.Comment("summary", $"{_method.Operation.Text("description").Split("\n\n")[0]} {Endpoint}.");
        code.Comment("remarks", $"ACL permission: {_method.Operation.Text("x-acl-permission")}");
        foreach (var parameter in _parameters)
        {
            code.Comment($"param name=\"{parameter.Name}\"", parameter.Description);
        }

        if (Options.Count > 0 && !DeclaresOwnOptions)
        {
            code.Comment("param name=\"options\"", $"Pass `{OwnOptions}` to set the options of this operation.");
        }

        if (_returned is not (WriteResult or ConditionalWriteResult))
        {
            var absent = _returned.Contains('?') && !_returned.Contains("IReadOnly", StringComparison.Ordinal);
            code.Comment("returns", Success.Text("description") + (absent ? " Null if it does not exist." : ""));
        }

        code.Line($"public virtual {Signature()} =>");
        code.Line("    " + _send.Replace("REQUEST", $"\n        {string.Join("\n            ", _request)}"));
    }

    private JsonNode Success => _method.Operation["responses"]!["200"]!;

    private string Signature()
    {
        string[] all =
        [
            .. _parameters.OrderBy(it => it.Name is "modifyIndex" or "sessionId").Select(it => $"{it.Type} {it.Name}"),
            $"{(DeclaresOwnOptions ? OwnOptions : CommonOptions)}? options = null",
            "CancellationToken cancellationToken = default",
        ];
        var list = all.Select(it => $"\n    {it}");
        return $"{_returned} {_method.Name}({string.Join(',', list)}\n)";
    }

    private void AddPath(List<JsonNode> parameters)
    {
        var path = _method.Path["/v1/".Length..];
        var route = path.Split('{')[0];
        _request.Add(
            $"new ApiRequest(HttpMethod.{Names.Pascal(_method.Verb)}, \"{route}\",\n            OptionRules.{RulesName}.Check(options))"
        );
        foreach (var segment in path[route.Length..].Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (parameters.Find(it => it.Text("in") == "path" && segment == $"{{{it.Text("name")}}}") is { } parameter)
            {
                var name = parameter.Text("name") is "query" ? "id" : Names.ToParameterName(parameter.Text("name"));
                _parameters.Add(new("string", name, parameter.Text("description")));
                _request.Add($".For({name})");
            }
            else
            {
                _request.Add($".For(\"{segment}\")");
            }
        }
    }

    private void AddQuery(JsonNode parameter)
    {
        var key = parameter.Text("name");
        if (key is "dc" or "praetor-agent" || (_isQuery && OfQueryOptions.Contains(key)) || _method.Lists("omit", key))
        {
            return;
        }

        if (_method.Lists("set", key))
        {
            _request.Add($".WithFlag(\"{key}\", true)");
            return;
        }

        if (key is "node-meta")
        {
            const string Pairs = "IReadOnlyDictionary<string, string>?";
            Options.Add(
                new(
                    Pairs,
                    "NodeMeta",
                    "Selects the nodes that have all of this metadata.",
                    $".WithPairs(\"{key}\", NodeMeta)"
                )
            );
            return;
        }

        // The OpenAPI file describes these two parameters as plain strings.
        var type = key switch
        {
            "ttl" => "TimeSpan",
            "expires-at" => "DateTimeOffset",
            _ => _models.ResolveType(parameter["schema"]!, isSent: true, Endpoint),
        };
        var isRequired = (bool?)parameter["required"] == true || _method.Lists("require", key);
        var name = Names.ToParameterName(key) + (parameter["schema"]!.Type() == "array" ? "s" : "");
        var description = parameter.Text("description");
        if (isRequired)
        {
            _parameters.Add(new(type, name, description));
            var value = type is "string" or "IReadOnlyList<string>" ? $"ApiRequest.Require({name})" : name;
            _request.Add(type is "bool" ? $".With(\"{key}\", {name} ? \"true\" : \"false\")" : Apply(value));
        }
        else
        {
            var property = Names.Pascal(name);
            Options.Add(new(type is "bool" ? type : $"{type}?", property, description, Apply(property)));
        }

        string Apply(string value) =>
            type switch
            {
                "string" => $".With(\"{key}\", {value})",
                "bool" => $".WithFlag(\"{key}\", {value})",
                "DateTimeOffset" => $".WithTime(\"{key}\", {value})",
                "TimeSpan" => $".WithDuration(\"{key}\", {value})",
                "IReadOnlyList<string>" => $".WithEach(\"{key}\", {value})",
                _ => $".WithNumber(\"{key}\", {value})",
            };
    }

    private void AddBody()
    {
        if (_method.Operation["requestBody"] is not { } body)
        {
            return;
        }

        if (body["content"]!["application/json"]?["schema"] is not { } schema)
        {
            var bytes = _method.Area.Property == "KeyValue" ? "value" : "payload";
            _parameters.Add(new("ReadOnlyMemory<byte>", bytes, "The request body, which can be empty."));
            _request.Add($".WithBytes({bytes})");
        }
        else if (_method.FindOption("wrap") is { } wrapped)
        {
            var field = wrapped.TrimEnd('?');
            var description = OpenApi.Schema(schema.Reference()!)["properties"]![field]!.Text("description");
            var name = Names.Camel(field);
            if (field == wrapped)
            {
                _parameters.Add(new("string", name, description));
                _request.Add($".WithField(\"{field}\", ApiRequest.Require({name}))");
            }
            else
            {
                Options.Add(new("string?", field, description, $".WithField(\"{field}\", {field})"));
                _request.Add($".WithField(\"{field}\", null)");
            }
        }
        else
        {
            var type =
                _method.FindOption("body")
                ?? _models.ResolveType(
                    schema,
                    isSent: true,
                    $"The input of the operation \"{_method.Operation.Text("summary")}\"."
                );
            _models.AddBodyType(type);
            _parameters.Add(new(type, Names.ToBodyName(type), "The request body. Fields that are null are not sent."));
            _request.Add($".WithJson({Names.ToBodyName(type)})");
            if (_method.Has("dc-field"))
            {
                _request.Add(".WithDatacenterField(Transport.Datacenter)");
            }

            if (_method.Has("cas"))
            {
                _request.Add($".WithNumber(\"cas\", {Names.ToBodyName(type)}.ModifyIndex)");
            }
        }
    }

    /// <summary>Returns the return type, and the expression that sends <c>REQUEST</c>.</summary>
    private (string Returned, string Send) Response()
    {
        var schema = Success["content"]?["application/json"]?["schema"];
        var isAlwaysTrue = Success.Text("description").Contains("always `true`", StringComparison.OrdinalIgnoreCase);
        if (Success["content"] is null || isAlwaysTrue || _method.Has("void"))
        {
            return (WriteResult, "Transport.WriteAsync(REQUEST,\n        cancellationToken);");
        }

        if (_method.FindOption("returns") is { } name)
        {
            schema = new JsonObject { ["$ref"] = name };
        }

        var (type, function, decoded, then) = Result(
            schema ?? throw new InvalidOperationException($"{Endpoint} does not return JSON. Write its method by hand.")
        );
        _models.AddBodyType(function is "ListAsync" ? $"{decoded}[]" : decoded);
        if (decoded is "bool" && !_isQuery)
        {
            return (ConditionalWriteResult, "Transport.TryWriteAsync(REQUEST,\n        cancellationToken);");
        }

        var send = $"Transport.{function}<{decoded}>(REQUEST,\n        cancellationToken)";
        send += then is null ? "" : $"\n        .SelectAsync(static it => {then})";
        return _isQuery
            ? ($"Task<QueryResult<{type}>>", $"{send};")
            : ($"Task<{type}>", $"{send}\n        .ValueAsync();");
    }

    private (string Type, string Function, string Decoded, string? Then) Result(JsonNode schema)
    {
        var usage = $"{Success.Text("description")} See {Endpoint}.";
        var responses = _method.Operation["responses"]!;
        if (responses["429"] is not null)
        {
            _request.Add(".WithHealthAsStatus()");
        }

        if (_method.FindOption("unwrap") is { } field)
        {
            var inner = OpenApi.Schema(schema.Reference()!)["properties"]![field]!;
            var innerType = _models.ResolveType(inner, isSent: false, usage);
            var value = $"it.{Names.Pascal(field)}";
            var then = inner.FirstAlternative().Reference() is null ? value : $"ApiJson.Required({value})";
            return (innerType, "QueryAsync", _models.AddEnvelope(schema.Reference()!, field, innerType), then);
        }

        // Running a query that does not exist is a failure, but reading an object that does not exist is not.
        var mayBeAbsent = responses["404"] is not null && _method.Path.Split('/')[^1] != "execute";
        if (mayBeAbsent)
        {
            _request.Add(".OrNotFound()");
        }

        var type = _models.ResolveType(schema, isSent: false, usage);
        if (schema.Type() == "array")
        {
            var item = type["IReadOnlyList<".Length..^1];
            return _method.Has("first")
                ? ($"{item}?", "ListAsync", item, "it.FirstOrDefault()")
                : (type, "ListAsync", item, null);
        }

        return mayBeAbsent || schema["anyOf"] is not null || _method.Has("nullable")
            ? ($"{type}?", "FindAsync", type, null)
            : (type, "QueryAsync", type, null);
    }

    private sealed record Parameter(string Type, string Name, string Description);
}
