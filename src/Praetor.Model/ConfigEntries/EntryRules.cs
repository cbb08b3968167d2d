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

    public static IEnumerable<string> ProxyFaults(string mutualTlsMode) =>
        mutualTlsMode is "" or "strict" or "permissive"
            ? []
            :
            [
                $"invalid MutualTLSMode {GoQuote.Quote(mutualTlsMode)}. Must be one of \"\", \"strict\", or \"permissive\".",
            ];

    public static IEnumerable<string> AccessLogFaults(AccessLogsConfig logs)
    {
        if (logs.Type is not ("" or "file" or "stderr" or "stdout"))
        {
            yield return $"invalid access log type: {logs.Type}";
        }

        if (logs.JsonFormat.Length > 0 && logs.TextFormat.Length > 0)
        {
            yield return "cannot specify both access log JSONFormat and TextFormat";
        }

        if (logs.Type == "file" ? logs.Path.Length == 0 : logs.Path.Length > 0)
        {
            yield return logs.Type == "file"
                ? "path must be specified when using file type access logs"
                : "path is only valid for file type access logs";
        }

        if (logs.JsonFormat.Length > 0 && !JsonTree.TryRead(logs.JsonFormat, out _, out var fault))
        {
            yield return $"invalid access log json for JSON format: {fault}";
        }
    }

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
