using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.RestClient.Acl;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Consul;

/// <summary>
/// The functions <c>service</c> and <c>connect</c>: the instances of a service that have certain states.
/// </summary>
internal static class HealthFunctions
{
    private static readonly GoList NoInstances = new(ConsulTypes.Instances, []);

    public static FunctionSet AddTo(FunctionSet functions, TemplateQueries queries)
    {
        foreach (var kind in (string[])["service", "connect"])
        {
            functions.Add(
                kind,
                (string[] parts) =>
                    parts is [] or ["", ..] || HasNoPath(parts[0])
                        ? NoInstances
                        : queries.Fetch(BuildQuery(kind, parts)) ?? NoInstances
            );
        }

        return functions;
    }

    /// <summary>
    /// The catalog accepts names such as <c>../kv</c>, for which the agent would redirect the request to another path.
    /// It also accepts unprintable characters, which the agent rejects in a path. Such a service has no instances for
    /// a template, so that it cannot stop the renderer.
    /// </summary>
    private static bool HasNoPath(string name) =>
        CatalogNames.Contains(name)
        && (
            name.Split('/').Any(static it => it is "" or "." or "..")
            || !name.EnumerateRunes().All(GoUnicode.IsPrintable)
        );

    private static BlockingQuery BuildQuery(string kind, string[] parts)
    {
        var argument = string.Join('|', parts);
        var isLiteral =
            CatalogNames.Contains(parts[0]) && QueryText.Service.Match(parts[0]).Groups["name"].Value != parts[0];
        var text = new QueryText(
            "health.service",
            QueryText.Service,
            isLiteral ? string.Join('|', ["name", .. parts[1..]]) : argument
        );
        var name = isLiteral ? parts[0] : text["name"];
        var states = text["states"]
            .Split(',', StringSplitOptions.RemoveEmptyEntries)
            .DefaultIfEmpty("passing")
            .Order(StringComparer.Ordinal)
            .ToArray();
        if (
            Array.Find(
                states,
                static it => it is not ("any" or "passing" or "warning" or "critical" or "maintenance")
            ) is
            { } unknown
        )
        {
            throw new TemplateException(
                $"health.service: invalid filter: {GoQuote.Quote(unknown)} in {GoQuote.Quote(argument)}"
            );
        }

        var (peer, group, keepsOrder) = (text.Option("peer"), text.Option("sameness-group"), text["near"].Length > 0);
        if (peer.Length > 0 && group.Length > 0)
        {
            throw new TemplateException("health.service: cannot specify both peer and sameness-group");
        }

        // The quotes keep the query for the name v1.api apart from the query for the tag v1.
        var tag = text["tag"].Length > 0 ? $"{text["tag"]}." : "";
        var tagged = isLiteral ? GoQuote.Quote(name) : tag + name;
        return new BlockingQuery(
            $"health.{kind}({tagged}{text.Scope}|{string.Join(',', states)})",
            ServerKind.Consul,
            $"/v1/health/{kind}/{RequestPaths.EscapeName(name)}",
            json => ReadInstances(json, states, keepsOrder)
        )
        {
            Parameters =
            [
                .. text.CatalogParameters,
                ("tag", text["tag"]),
                ("passing", states is ["passing"] ? "1" : ""),
                ("sameness-group", group),
            ],
            IsShared = true,
            Needs = [new RequiredRead("service", name), RequiredRead.AnyNode],
            Permission = $"service:read on {GoQuote.Quote(name)}, and node:read on the nodes of its instances",
        };
    }

    private static GoList ReadInstances(JsonElement entries, string[] states, bool keepsOrder)
    {
        var instances = entries
            .Items()
            .Select(ReadInstance)
            .Where(it => states.Contains("any") || states.Contains(it.Field<string>("Status")));
        return JsonRecords.ToList(
            ConsulTypes.Instances,
            keepsOrder
                ? instances
                : instances
                    .OrderBy(static it => it.Field<string>("Node"), JsonRecords.ByteOrder)
                    .ThenBy(static it => it.Field<string>("ID"), JsonRecords.ByteOrder)
        );
    }

    private static GoStruct ReadInstance(JsonElement entry)
    {
        var (node, service) = (entry.At("Node"), entry.At("Service"));
        var checks = JsonRecords.ReadList(ConsulTypes.Checks, entry.At("Checks").Items());
        return JsonRecords.Record(
            ConsulTypes.Instance,
            service,
            ("Node", node.At("Node")),
            ("NodeID", node.At("ID")),
            ("NodeAddress", node.At("Address")),
            ("NodeTaggedAddresses", node.At("TaggedAddresses")),
            ("NodeMeta", node.At("Meta")),
            ("ServiceMeta", service.At("Meta")),
            ("Address", (service.At("Address").Text().Length > 0 ? service : node).At("Address")),
            ("ServiceTaggedAddresses", service.At("TaggedAddresses")),
            ("Name", service.At("Service")),
            ("Checks", checks),
            ("Status", ConsulTypes.AggregateStatus(checks))
        );
    }
}
