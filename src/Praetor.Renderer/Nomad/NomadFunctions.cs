using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Praetor.Renderer.Consul;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Nomad;

/// <summary>The functions that read Nomad's services and variables.</summary>
/// <param name="queries">The queries of the calling template.</param>
/// <param name="defaultNamespace">The namespace for queries that specify none. Empty selects Nomad's default.</param>
internal sealed partial class NomadFunctions(TemplateQueries queries, string defaultNamespace)
{
    private const string Word = "A-Za-z0-9_";
    private const string Place = $@"(?:@(?<namespace>[{Word}-]+|\*)(?:\.(?<region>[{Word}.-]+))?)?";

    [GeneratedRegex($@"\A(?:@(?<region>[{Word}.-]+))?\z")]
    private static partial Regex ServicesGrammar { get; }

    [GeneratedRegex($@"\A(?:(?<tag>[{Word}=:.-]+)\.)?(?<name>[{Word}-]+)(?:@(?<region>[{Word}.-]+))?\z")]
    private static partial Regex ServiceGrammar { get; }

    [GeneratedRegex($@"\A(?<name>[^@]*){Place}\z")]
    private static partial Regex VariableGrammar { get; }

    public FunctionSet AddTo(FunctionSet functions) =>
        functions
            .Add(
                "nomadServices",
                (string[] parts) => queries.FetchList(ServicesQuery(string.Concat(parts)), NomadTypes.Services)
            )
            .Add(
                "nomadService",
                (object?[] arguments) =>
                    arguments switch
                    {
                        [string text] => Instances(text, choice: ""),
                        [nint count, string key, string text] => Instances(
                            text,
                            FormattableString.Invariant($"{count}|{key}")
                        ),
                        _ => throw new TemplateException("expected a service, or a count, a key and a service"),
                    }
            )
            .Add(
                "nomadVar",
                (string text) => text.Length == 0 ? null : queries.Fetch(VariableQuery(text, needsValue: true))
            )
            .Add(
                "nomadVarExists",
                (string text) => text.Length > 0 && queries.Fetch(VariableQuery(text, needsValue: false)) is not null
            )
            .Add("nomadVarList", (string[] parts) => Variables(string.Concat(parts), isSafe: false))
            .Add("nomadVarListSafe", (string[] parts) => Variables(string.Concat(parts), isSafe: true));

    private BlockingQuery ServicesQuery(string argument) =>
        new($"nomad.services({argument})", ServerKind.Nomad, "/v1/services", ReadServices)
        {
            Parameters = BuildScopeParameters(new QueryText("nomad.services", ServicesGrammar, argument)),
            IsShared = true,
        };

    private static GoList ReadServices(JsonElement namespaces) =>
        ToList(
            NomadTypes.Services,
            namespaces
                .Items()
                .SelectMany(static it => it.At("Services").Items())
                .OrderBy(static it => it.At("ServiceName").Text(), ByteOrder)
                .Select(static it => Record(NomadTypes.Service, it, ("Name", it.At("ServiceName"))))
        );

    private GoList Instances(string argument, string choice)
    {
        if (argument.Length == 0)
        {
            return new GoList(NomadTypes.Instances, []);
        }

        var text = new QueryText("nomad.service", ServiceGrammar, argument);
        var query = new BlockingQuery(
            $"nomad.service({argument}{QueryText.Prefixed(":", choice)})",
            ServerKind.Nomad,
            $"/v1/service/{text["name"]}",
            json => ReadInstances(json, text["tag"])
        )
        {
            Parameters = [.. BuildScopeParameters(text), ("choose", choice)],
            IsShared = true,
        };
        return queries.FetchList(query, NomadTypes.Instances);
    }

    private static GoList ReadInstances(JsonElement json, string tag) =>
        ToList(
            NomadTypes.Instances,
            json.Items()
                .Where(it => tag.Length == 0 || it.At("Tags").Items().Any(own => own.Text() == tag))
                .Select(static it =>
                    Record(NomadTypes.Instance, it, ("Name", it.At("ServiceName")), ("Node", it.At("NodeID")))
                )
        );

    private BlockingQuery VariableQuery(string argument, bool needsValue)
    {
        var text = new QueryText("nomad.var.get", VariableGrammar, argument.Trim());
        var path = $"/v1/var/{RequestPaths.Escape(text["name"].Trim('/'))}";
        return new BlockingQuery(
            $"nomad.var.{(needsValue ? "block" : "get")}({argument})",
            ServerKind.Nomad,
            path,
            NomadTypes.ReadItems
        )
        {
            Parameters = BuildScopeParameters(text),
            EmptyStatus = HttpStatusCode.NotFound,
            NeedsValue = needsValue,
            IsSecret = true,
        };
    }

    private GoList Variables(string argument, bool isSafe)
    {
        var text = new QueryText("nomad.var.list", VariableGrammar, argument);
        var query = new BlockingQuery(
            $"nomad.var.list({argument})",
            ServerKind.Nomad,
            "/v1/vars",
            static json => ToList(NomadTypes.MetadataList, json.Items().Select(NomadTypes.ReadMetadata))
        )
        {
            Parameters = [.. BuildScopeParameters(text), ("prefix", text["name"].TrimStart('/'))],
            EmptyStatus = HttpStatusCode.Forbidden,
        };
        var variables = queries.FetchList(query, NomadTypes.MetadataList);
        if (isSafe && variables.Items.Count == 0)
        {
            queries.WaitFor(query);
        }

        return variables;
    }

    private (string, string)[] BuildScopeParameters(QueryText text) =>
        [
            ("region", text["region"]),
            ("namespace", text["namespace"].Length > 0 ? text["namespace"] : defaultNamespace),
        ];
}
