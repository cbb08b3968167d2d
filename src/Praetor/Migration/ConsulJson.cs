using System.Runtime.InteropServices;
using System.Text.Json;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Migration.Findings;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Proxies;

namespace Praetor.Migration;

/// <summary>
/// Extracts data from Consul's responses. The model's records reject unknown fields, and other versions of Consul have
/// such fields, so these methods pick the fields that the findings need. They never pick the secret ID of a token.
/// </summary>
internal static class ConsulJson
{
    private const int StatusLeft = 3;

    extension(JsonElement json)
    {
        /// <summary>Returns an object's field, or an undefined element if the field is missing.</summary>
        public JsonElement Get(string name) =>
            json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var value) ? value : default;

        /// <summary>Empty if the element is missing or is no string.</summary>
        public string AsText() => json.ValueKind == JsonValueKind.String ? json.GetString() ?? "" : "";

        /// <summary>Consul writes some empty lists as <c>null</c>.</summary>
        /// <exception cref="InvalidOperationException">
        /// The element is present, but is neither an array nor null.
        /// </exception>
        public List<JsonElement> AsList() =>
            json.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null ? [] : [.. json.EnumerateArray()];
    }

    public static T ParseRecord<T>(JsonElement json)
        where T : IJsonRecord<T> => GoJson.Decode<T>(JsonMarshal.GetRawUtf8Value(json));

    public static List<T> ParseRecords<T>(JsonElement json)
        where T : IJsonRecord<T> => json.AsList().ConvertAll(ParseRecord<T>);

    public static List<Member> ReadMembers(JsonElement json) =>
        [
            .. from member in json.AsList()
            where member.Get("Status").GetInt32() != StatusLeft
            select new Member(
                member.Get("Name").AsText(),
                member.Get("Tags").EnumerateObject().ToDictionary(static it => it.Name, static it => it.Value.AsText())
            ),
        ];

    public static AgentInventory ReadAgent(JsonElement json)
    {
        var config = json.Get("DebugConfig");
        // Consul 1.16 has the default policy in ACLResolverSettings, and Consul 1.7 has it at the top level.
        var block = config.Get("ACLResolverSettings");
        var policy = (block.ValueKind == JsonValueKind.Object ? block : config).Get("ACLDefaultPolicy").AsText();
        if (policy.Length == 0)
        {
            throw new JsonException("the response has no ACLDefaultPolicy");
        }

        var ofIntentions = config.Get("DefaultIntentionPolicy").AsText();
        return new AgentInventory(
            json.Get("Config").Get("NodeName").AsText(),
            AllowsByDefault: policy == "allow",
            AllowsWithoutIntention: (ofIntentions.Length > 0 ? ofIntentions : policy) == "allow",
            [
                .. config
                    .Get("RetryJoinLAN")
                    .AsList()
                    .Concat(config.Get("RetryJoinWAN").AsList())
                    .Select(static it => it.AsText()),
            ]
        );
    }

    /// <summary>The local nodes in the response of <c>/v1/internal/ui/nodes</c>.</summary>
    public static List<NodeInventory> ReadNodes(JsonElement json) =>
        [
            .. from node in json.AsList()
            where node.Get("PeerName").AsText().Length == 0
            select new NodeInventory(
                node.Get("Node").AsText(),
                node.Get("Services").AsList().ConvertAll(ReadService),
                node.Get("Checks").AsList().ConvertAll(ReadCheck)
            ),
        ];

    private static HealthCheck ReadCheck(JsonElement json) =>
        new()
        {
            CheckID = json.Get("CheckID").AsText(),
            Type = json.Get("Type").AsText(),
            Definition = new() { SessionName = json.Get("Definition").Get("SessionName").AsText() },
        };

    private static NodeService ReadService(JsonElement json) =>
        new()
        {
            Kind = json.Get("Kind").AsText(),
            ID = json.Get("ID").AsText(),
            Service = json.Get("Service").AsText(),
            Address = json.Get("Address").AsText(),
            Port = json.Get("Port") is { ValueKind: JsonValueKind.Number } port
                ? int.CreateSaturating(port.GetDouble())
                : 0,
            Ports = ParseRecords<NamedPort>(json.Get("Ports")),
            Proxy = json.Get("Proxy") is { ValueKind: JsonValueKind.Object } proxy
                ? ParseRecord<ConnectProxyConfig>(proxy)
                : ConnectProxyConfig.Empty,
        };

    public static List<PreparedQuery> ReadQueryTemplates(JsonElement json) =>
        [
            .. from query in json.AsList()
            where query.Get("Template").Get("Type").AsText().Length > 0
            select ParseRecord<PreparedQuery>(query) with
            {
                Token = "",
            },
        ];

    /// <summary>Decodes a config entry as Praetor decodes the body of a write.</summary>
    public static (ConfigEntry? Entry, UndecodableEntry? Undecodable) ReadEntry(string kind, JsonElement json)
    {
        if (JsonTree.ReadFirst(JsonMarshal.GetRawUtf8Value(json)) is not ObjectNode text)
        {
            throw new JsonException("a config entry is not an object");
        }

        if (ConfigEntryText.TryRead(ConfigEntryKinds.Get(kind), text, out var entry, out var fault))
        {
            return (entry, null);
        }

        return (
            null,
            new UndecodableEntry(kind, json.Get("Name").AsText() is { Length: > 0 } name ? name : kind, fault)
        );
    }

    /// <summary>A token that Consul has not yet given an accessor ID was also created through the legacy API.</summary>
    public static bool IsLegacyToken(JsonElement json) =>
        json.Get("Legacy").ValueKind == JsonValueKind.True || json.Get("AccessorID").AsText().Length == 0;

    public static AclToken ReadToken(JsonElement json) =>
        new()
        {
            AccessorID = json.Get("AccessorID").AsText(),
            Description = json.Get("Description").AsText(),
            Policies = ParseRecords<AclLink>(json.Get("Policies")),
            Roles = ParseRecords<AclLink>(json.Get("Roles")),
            ServiceIdentities = ParseRecords<AclServiceIdentity>(json.Get("ServiceIdentities")),
            NodeIdentities = ParseRecords<AclNodeIdentity>(json.Get("NodeIdentities")),
            TemplatedPolicies = ParseRecords<AclTemplatedPolicy>(json.Get("TemplatedPolicies")),
        };
}
