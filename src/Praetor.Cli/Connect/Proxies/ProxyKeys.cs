using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>
/// The free-form <c>Config</c> of a proxy. Keys may be written in any case, because <see cref="ProxyCode"/> requires
/// permissions for every spelling. Every method throws a <see cref="CommandException"/> that names the key if the value
/// has another form.
/// </summary>
internal sealed class ProxyKeys(IReadOnlyDictionary<string, object?>? config)
{
    public const string PrometheusAddress = "envoy_prometheus_bind_addr";
    public const string StatsAddress = "envoy_stats_bind_addr";

    /// <summary>Reads a string or a number as text; empty if the key is not set.</summary>
    public string Text(string key) => ConvertToText(key, ProxySettings.Find(config, key));

    /// <summary>Reads a list of strings. A single string counts as a list with one item.</summary>
    public IReadOnlyList<string> Texts(string key) =>
        ProxySettings.Find(config, key) switch
        {
            null or "" => [],
            IReadOnlyList<object?> items => [.. items.Select(item => ConvertToText(key, item))],
            var single => [ConvertToText(key, single)],
        };

    /// <summary>An address to listen on; null if the key is not set.</summary>
    public HostAndPort? Address(string key) =>
        Text(key) is { Length: > 0 } text ? HostAndPort.Require(text, key).Or("0.0.0.0") : null;

    /// <summary>JSON objects with commas between them.</summary>
    public List<JsonObject> Objects(string key) => ParseJson(key, () => UserJson.ParseObjects(Text(key)));

    /// <summary>One JSON object; null if the key is not set.</summary>
    public JsonObject? Object(string key) =>
        Text(key) is { Length: > 0 } text ? ParseJson(key, () => UserJson.ParseObject(text)) : null;

    /// <summary>Runs a parser for a user's JSON, and adds the source's name to its error.</summary>
    public static T ParseJson<T>(string source, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (JsonException wrong)
        {
            throw new CommandException($"Invalid JSON in {source}: {wrong.Message}");
        }
    }

    private static string ConvertToText(string key, object? value) =>
        value switch
        {
            null => "",
            string text => text,
            IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
            _ => throw new CommandException($"failed parsing Proxy.Config: {key} must be a string"),
        };
}
