using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// Builds the small Envoy messages that several parts of a bootstrap share. Field names follow Consul's spelling. Envoy
/// accepts both snake_case and camelCase.
/// </summary>
internal static class EnvoyJson
{
    public const string TypePrefix = "type.googleapis.com/envoy.";

    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        // A user's JSON may have 64 levels, and the bootstrap puts a few levels around it.
        MaxDepth = 128,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Indented by two spaces, with only the escapes that JSON needs.</summary>
    public static string ToText(JsonNode node) => node.ToJsonString(Indented);

    /// <summary>An object with a single member.</summary>
    public static JsonObject With(string name, JsonNode value) => new() { [name] = value };

    public static JsonArray ToList(params IEnumerable<JsonNode?> items) => new(items.ToArray());

    public static JsonObject CreateAddress(HostAndPort address) =>
        With("socket_address", new JsonObject { ["address"] = address.Host, ["port_value"] = address.Port });

    public static JsonObject BuildPipe(string path) => With("pipe", With("path", path));

    /// <summary>The <c>loadAssignment</c> of a cluster with one endpoint.</summary>
    public static JsonObject BuildAssignment(string cluster, JsonObject address) =>
        new()
        {
            ["clusterName"] = cluster,
            ["endpoints"] = ToList(With("lbEndpoints", ToList(With("endpoint", With("address", address))))),
        };

    /// <summary>Removes the members that are null or an empty list, and returns the object.</summary>
    public static JsonObject WithoutAbsent(this JsonObject message)
    {
        foreach (var (name, _) in message.Where(static it => it.Value is null or JsonArray { Count: 0 }).ToList())
        {
            message.Remove(name);
        }

        return message;
    }
}
