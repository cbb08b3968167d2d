using System.Text.Json.Nodes;

namespace Praetor.Packages.Generator;

/// <summary>The signature and the body of a generated method.</summary>
internal sealed class Call
{
    private static readonly string[] OfQueryOptions =
    [
        "stale",
        "consistent",
        "max_stale",
        "leader",
        "index",
        "wait",
        "cached",
        "filter",
        "near",
        "node-meta",
        "merge-central-config",
    ];

    private readonly Method _method;
    private readonly Models _models;
    private readonly List<Parameter> _parameters = [];
    private readonly List<string> _request = [];
    private readonly bool _isQuery;
    private readonly string _returned;
    private readonly string _send;

    public Call(Method method, Models models)
    {
        _method = method;
        _models = models;
        var parameters = method.Operation.Items("parameters").Select(OpenApi.Parameter).ToList();
        _isQuery = parameters.Exists(it => OfQueryOptions.Contains(it.Text("name")));
        AddPath(parameters);
        parameters.FindAll(it => it.Text("in") == "query").ForEach(AddQuery);
        AddBody();
        (_returned, _send) = Response();
    }

    private string Endpoint => $"`{_method.Verb} {_method.Path}`";

    public void WriteDeclaration(Code code)
    {
        code.Gap();
        code.Comment("summary", $"{_method.Operation.Text("description").Split("\n\n")[0]} {Endpoint}.");
        code.Comment("remarks", $"ACL permission: {_method.Operation.Text("x-acl-permission")}");
        foreach (var parameter in _parameters)
        {
            code.Comment($"param name=\"{parameter.Name}\"", parameter.Description);
        }

        if (_returned is not "Task")
        {
            var absent = _returned.Contains('?') && !_returned.Contains("IReadOnly", StringComparison.Ordinal);
            code.Comment("returns", Success.Text("description") + (absent ? " Null if it does not exist." : ""));
        }

        code.Line($"{Signature(hasDefaults: true)};");
    }

    public void WriteBody(Code code)
    {
        code.Gap();
        code.Line($"public {Signature(hasDefaults: false)} =>");
        code.Line("    " + _send.Replace("REQUEST", $"\n        {string.Join("\n            ", _request)}"));
    }

    private JsonNode Success => _method.Operation["responses"]!["200"]!;

    private string Signature(bool hasDefaults)
    {
        Parameter[] all =
        [
            .. _parameters
                .OrderBy(it => it.Default is not null)
                .ThenBy(it => it is { Name: "modifyIndex", Default: null }),
            new(_isQuery ? "QueryOptions?" : "RequestOptions?", "options", "", "null"),
            new("CancellationToken", "cancellationToken", "", "default"),
        ];
        var list = all.Select(it =>
            $"\n    {it.Type} {it.Name}{(hasDefaults && it.Default is not null ? $" = {it.Default}" : "")}"
        );
        return $"{_returned} {_method.Name}({string.Join(',', list)}\n)";
    }

    private void AddPath(List<JsonNode> parameters)
    {
        var path = _method.Path["/v1/".Length..];
        var route = path.Split('{')[0];
        _request.Add($"new ApiRequest(HttpMethod.{Names.Pascal(_method.Verb)}, \"{route}\", options)");
        foreach (var segment in path[route.Length..].Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (parameters.Find(it => it.Text("in") == "path" && segment == $"{{{it.Text("name")}}}") is { } parameter)
            {
                var name = Names.OfParameter(parameter.Text("name"));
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
        if (key is "dc" or "praetor-agent" || OfQueryOptions.Contains(key) || _method.Lists("omit", key))
        {
            return;
        }

        if (_method.Lists("set", key))
        {
            _request.Add($".WithFlag(\"{key}\", true)");
            return;
        }

        var type = _models.TypeOf(parameter["schema"]!, isSent: true, Endpoint);
        var isRequired = (bool?)parameter["required"] == true || _method.Lists("require", key);
        var name = Names.OfParameter(key) + (parameter["schema"]!.Type() == "array" ? "s" : "");
        var description = parameter.Text("description");
        _parameters.Add(
            (isRequired, type) switch
            {
                (true, _) => new(type, name, description),
                (_, "bool") => new(type, name, description, "false"),
                _ => new($"{type}?", name, description, "null"),
            }
        );
        _request.Add(
            type switch
            {
                "string" => $".With(\"{key}\", {name})",
                "bool" when isRequired => $".With(\"{key}\", {name} ? \"true\" : \"false\")",
                "bool" => $".WithFlag(\"{key}\", {name})",
                "TimeSpan" => $".WithDuration(\"{key}\", {name})",
                "IReadOnlyList<string>" => $".WithEach(\"{key}\", {name})",
                _ => $".WithNumber(\"{key}\", {name})",
            }
        );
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
        else if (_method.ValueOf("wrap") is { } wrapped)
        {
            var field = wrapped.TrimEnd('?');
            var description = OpenApi.Schema(schema.Reference()!)["properties"]![field]!.Text("description");
            var name = Names.Camel(field);
            _parameters.Add(
                field == wrapped ? new("string", name, description) : new("string?", name, description, "null")
            );
            _request.Add($".WithField(\"{field}\", {name})");
        }
        else
        {
            var type = _models.TypeOf(schema, isSent: true, $"the request body of {Endpoint}");
            _parameters.Add(new(type, Names.OfBody(type), "The request body. Fields that are null are not sent."));
            _request.Add($".WithJson({Names.OfBody(type)}, {_models.JsonTypeOf(type)})");
        }
    }

    /// <summary>Returns the return type, and the expression that sends <c>REQUEST</c>.</summary>
    private (string Returned, string Send) Response()
    {
        var schema = Success["content"]?["application/json"]?["schema"];
        var isAlwaysTrue = Success.Text("description").Contains("always `true`", StringComparison.OrdinalIgnoreCase);
        if (Success["content"] is null || isAlwaysTrue || _method.Has("void"))
        {
            return ("Task", "transport.SendAsync(REQUEST,\n        cancellationToken);");
        }

        if (_method.ValueOf("returns") is { } name)
        {
            schema = new JsonObject { ["$ref"] = name };
        }

        var (type, function, decoded, then) = Result(
            schema ?? throw new InvalidOperationException($"{Endpoint} does not return JSON. Write its method by hand.")
        );
        var json = _models.JsonTypeOf(decoded);
        if (decoded.Contains('?'))
        {
            // The JSON source generator of .NET 8 drops the nullability of type arguments.
            function += $"<{decoded}>";
            json += "!";
        }

        var send = $"transport.{function}(REQUEST,\n        {json},\n        cancellationToken)";
        send += then is null ? "" : $"\n        .SelectAsync(static it => {then})";
        return _isQuery
            ? ($"Task<QueryResult<{type}>>", $"{send};")
            : ($"Task<{type}>", $"{send}\n        .ValueAsync();");
    }

    private (string Type, string Function, string Decoded, string? Then) Result(JsonNode schema)
    {
        var usage = $"the response of {Endpoint}";
        var responses = _method.Operation["responses"]!;
        if (responses["429"] is not null)
        {
            _request.Add(".WithHealthAsStatus()");
        }

        if (_method.ValueOf("unwrap") is { } field)
        {
            var inner = OpenApi.Schema(schema.Reference()!)["properties"]![field]!;
            var innerType = _models.TypeOf(inner, isSent: false, usage);
            var value = $"it.{Names.Pascal(field)}";
            var then = inner.FirstAlternative().Reference() is null ? value : $"ApiJson.Required({value})";
            return (innerType, "QueryAsync", _models.EnvelopeOf(schema.Reference()!, field, innerType), then);
        }

        // Running a query that does not exist is a failure, but reading an object that does not exist is not.
        var mayBeAbsent = responses["404"] is not null && _method.Path.Split('/')[^1] != "execute";
        if (mayBeAbsent)
        {
            _request.Add(".OrNotFound()");
        }

        var type = _models.TypeOf(schema, isSent: false, usage);
        if (schema.Type() == "array")
        {
            var item = type["IReadOnlyList<".Length..^1];
            return _method.Has("first")
                ? ($"{item}?", "ListAsync", $"{item}[]", "it.FirstOrDefault()")
                : (type, "ListAsync", $"{item}[]", null);
        }

        return mayBeAbsent || schema["anyOf"] is not null
            ? ($"{type}?", "FindAsync", type, null)
            : (type, "QueryAsync", type, null);
    }

    private sealed record Parameter(string Type, string Name, string Description, string? Default = null);
}
