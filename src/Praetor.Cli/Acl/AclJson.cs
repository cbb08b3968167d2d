using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Json;

namespace Praetor.Cli.Acl;

/// <summary>
/// The JSON that Consul's command line prints, which differs from that of the HTTP API in a few members.
/// </summary>
internal static class AclJson
{
    public static JsonObject From<T>(T value)
        where T : IJsonRecord<T>
    {
        // A record is never encoded as null.
        var json = JsonNode.Parse(GoJson.Encode(value, GoJson.Compact), documentOptions: GoJson.Stored)!.AsObject();
        if (value is AclToken or AclExpandedToken)
        {
            MoveBeforeAccessor(json, "CreateIndex");
            MoveBeforeAccessor(json, "ModifyIndex");
        }

        if (value is AclPolicy && !json.ContainsKey("Datacenters"))
        {
            json.Insert(json.IndexOf("Hash"), "Datacenters", null);
        }

        foreach (var policy in json["TemplatedPolicies"]?.AsArray() ?? [])
        {
            policy?.AsObject().Remove("TemplateID");
            CapitalizeVariable(policy?["TemplateVariables"]);
        }

        CapitalizeVariable(json["BindVars"]);
        return json;
    }

    private static void CapitalizeVariable(JsonNode? variables)
    {
        if (variables is JsonObject members && members["name"] is { } name)
        {
            members.Remove("name");
            members["Name"] = name;
        }
    }

    private static void MoveBeforeAccessor(JsonObject json, string name)
    {
        var member = json[name];
        json.Remove(name);
        json.Insert(json.IndexOf("AccessorID"), name, member);
    }

    /// <summary>Omits the fields that list output does not have.</summary>
    public static JsonObject FromListItem<T>(T value)
        where T : IJsonRecord<T>
    {
        var json = From(value);
        json.Remove("Rules");
        json.Remove("Config");
        return json;
    }

    public static string Text(JsonNode? json, int indent = 4)
    {
        using var text = new MemoryStream();
        using (var writer = new Utf8JsonWriter(text, GoJson.Pretty with { IndentSize = indent }))
        {
            json?.WriteTo(writer);
        }

        return json is null ? "null" : Encoding.UTF8.GetString(text.ToArray());
    }
}
