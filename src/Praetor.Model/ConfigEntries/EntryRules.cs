using System.Globalization;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>Rules that several kinds of configuration entries share. Each gives Consul's texts for what is wrong.</summary>
internal static class EntryRules
{
    private static readonly string[] Extensions =
    [
        "builtin/aws/lambda",
        "builtin/ext-authz",
        "builtin/http/localratelimit",
        "builtin/lua",
        "builtin/otel-access-logging",
        "builtin/property-override",
        "builtin/wasm",
    ];

    /// <summary>The fault of the first item that has one. The rule gets each item with its position.</summary>
    public static string? FaultOfFirst<T>(IEnumerable<T>? items, Func<T, int, string?> rule) =>
        items?.Select(rule).FirstOrDefault(static fault => fault is not null);

    /// <summary>A fault with the text that says where it is; null without a fault.</summary>
    public static string? After(string place, string? fault) => fault is null ? null : place + fault;

    /// <summary>The faults as one list in Consul's form; null if there are none.</summary>
    public static string? FaultOfAll(IEnumerable<string> faults) =>
        MultiError.First(faults) is { Count: > 0 } all ? MultiError.Format(all) : null;

    public static string? FaultOfName(string name) => name.Length == 0 ? "Name is required" : null;

    public static string? FaultOfMeta(IReadOnlyDictionary<string, string>? meta) => FaultOfAll(MetaFaults(meta));

    /// <summary>How many of the texts are not empty.</summary>
    public static int CountSet(params string[] texts) => texts.Count(static text => text.Length > 0);

    public static IEnumerable<string> MetaFaults(IReadOnlyDictionary<string, string>? meta)
    {
        if (meta is null)
        {
            yield break;
        }

        if (meta.Count > MetadataRules.PairsMax)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"Meta exceeds maximum element count {MetadataRules.PairsMax}"
            );
        }

        foreach (var (key, value) in meta)
        {
            if (key.Length > MetadataRules.KeyLengthMax)
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"Meta key {GoQuote.Quote(key)} exceeds maximum length {MetadataRules.KeyLengthMax}"
                );
            }

            if (value.Length > MetadataRules.ValueLengthMax)
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"Meta value for key {GoQuote.Quote(key)} exceeds maximum length {MetadataRules.ValueLengthMax}"
                );
            }
        }
    }

    public static string? FaultOfMutualTls(string mode) =>
        mode is "" or "strict" or "permissive"
            ? null
            : $"Invalid MutualTLSMode {GoQuote.Quote(mode)}. Must be one of \"\", \"strict\", or \"permissive\".";

    public static string? FaultOfAccessLogs(AccessLogsConfig logs) =>
        logs switch
        {
            { Type: "file", Path: "" } => "path must be specified when using file type access logs",
            { Type: not ("" or "file" or "stderr" or "stdout") } => $"invalid access log type: {logs.Type}",
            { JsonFormat: not "", TextFormat: not "" } => "cannot specify both access log JSONFormat and TextFormat",
            { Type: not "file", Path: not "" } => "path is only valid for file type access logs",
            { JsonFormat: not "" } when !JsonTree.TryRead(logs.JsonFormat, out _, out var fault) =>
                $"invalid access log json for JSON format: {fault}",
            _ => null,
        };

    /// <summary>The arguments of most extensions are only checked by the proxy that gets them.</summary>
    public static IEnumerable<string> ExtensionFaults(IReadOnlyList<EnvoyExtension>? extensions)
    {
        for (var at = 0; at < extensions?.Count; at++)
        {
            var extension = extensions[at];
            var fault =
                extension.Name.Length == 0 ? "Name is required"
                : !Extensions.Contains(extension.Name, StringComparer.Ordinal)
                    ? $"name {GoQuote.Quote(extension.Name)} is not a built-in extension"
                : extension.Name == "builtin/lua" && LuaFaults(extension).ToList() is { Count: > 0 } faults
                    ? MultiError.Format(faults)
                : null;
            if (fault is not null)
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"invalid EnvoyExtensions[{at}][{extension.Name}]: {fault}"
                );
            }
        }
    }

    private static IEnumerable<string> LuaFaults(EnvoyExtension extension)
    {
        if (Argument("Script").Length == 0)
        {
            yield return "missing Script value";
        }

        // Empty is connect-proxy.
        if (Argument("ProxyType") is var proxy and not ("" or "connect-proxy" or "api-gateway"))
        {
            yield return $"unexpected ProxyType {GoQuote.Quote(proxy)}";
        }

        if (Argument("Listener") is var listener and not ("inbound" or "outbound"))
        {
            yield return $"unexpected Listener {GoQuote.Quote(listener)}";
        }

        string Argument(string name) =>
            extension.Arguments?.FirstOrDefault(it => it.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value
                as string
            ?? "";
    }
}
