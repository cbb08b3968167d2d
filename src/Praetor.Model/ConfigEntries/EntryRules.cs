using System.Globalization;
using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>Validation rules that several kinds of config entries share. They return Consul's error texts.</summary>
internal static class EntryRules
{
    // RFC 1035, section 2.3.4.
    private const int LabelBytesMax = 63;
    private const int HostBytesMax = 255;

    // Envoy rejects a listener with a higher limit.
    private const uint HeadersKBMax = 8192;

    /// <summary>
    /// Returns the error of the first invalid item, or null. The rule gets each item with its position.
    /// </summary>
    public static string? ValidateFirst<T>(IEnumerable<T>? items, Func<T, int, string?> rule) =>
        items?.Select(rule).FirstOrDefault(static fault => fault is not null);

    /// <summary>Prefixes an error with its location. Returns null if there is no error.</summary>
    public static string? After(string place, string? fault) => fault is null ? null : place + fault;

    /// <summary>Formats the errors as one list, as Consul does. Returns null if there are none.</summary>
    public static string? ValidateAll(IEnumerable<string> faults) =>
        MultiError.First(faults) is { Count: > 0 } all ? MultiError.Format(all) : null;

    internal static string? ValidateMethods(IReadOnlyList<string>? methods)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        return ValidateFirst(
            methods,
            (method, _) =>
                !IsHttpMethod(method) ? $"Methods contains an invalid method {GoQuote.Quote(method)}"
                : !seen.Add(method) ? $"Methods contains {GoQuote.Quote(method)} more than once"
                : null
        );
    }

    internal static bool IsLabel(string label) =>
        label is not ("" or ['-', ..] or [.., '-'])
        && label.All(static it => it is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-');

    public static string? ValidateName(string name) => name.Length == 0 ? "Name is required" : null;

    public static string? ValidateMeta(IReadOnlyDictionary<string, string>? meta) => ValidateAll(MetaFaults(meta));

    /// <summary>How many of the texts are not empty.</summary>
    public static int CountSet(params string[] texts) => texts.Count(static text => text.Length > 0);

    public static IEnumerable<string> MetaFaults(IReadOnlyDictionary<string, string>? meta)
    {
        if (meta is null)
        {
            yield break;
        }

        if (meta.Count > SizeLimits.Catalog.MetaPairs)
        {
            yield return SizeLimits.Reject(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Meta exceeds maximum element count {SizeLimits.Catalog.MetaPairs}"
                )
            );
        }

        foreach (var (key, value) in meta)
        {
            if (key.Length > SizeLimits.Catalog.MetaKeyBytes)
            {
                yield return SizeLimits.Reject(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"Meta key {GoQuote.Quote(key)} exceeds maximum length {SizeLimits.Catalog.MetaKeyBytes}"
                    )
                );
            }

            if (value.Length > SizeLimits.Catalog.MetaValueBytes)
            {
                yield return SizeLimits.Reject(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"Meta value for key {GoQuote.Quote(key)} exceeds maximum length {SizeLimits.Catalog.MetaValueBytes}"
                    )
                );
            }
        }
    }

    public static string? ValidateMutualTls(string mode) =>
        mode is "" or "strict" or "permissive"
            ? null
            : $"Invalid MutualTLSMode {GoQuote.Quote(mode)}. Must be one of \"\", \"strict\", or \"permissive\".";

    public static string? ValidateAccessLogs(AccessLogsConfig logs) =>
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

    /// <summary>Labels may have any characters, so that a host can have a port.</summary>
    public static bool IsHostName(string host) =>
        Encoding.UTF8.GetByteCount(host) <= HostBytesMax
        && (host.EndsWith('.') ? host[..^1] : host)
            .Split('.')
            .All(static label => Encoding.UTF8.GetByteCount(label) is > 0 and <= LabelBytesMax);

    /// <summary>Whether a host has a wildcard anywhere except in a leading <c>*.</c>.</summary>
    public static bool HasInnerWildcard(string host) => host.AsSpan(host is ['*', '.', ..] ? 1 : 0).Contains('*');

    public static bool IsHttpMethod(string method) =>
        method is "GET" or "HEAD" or "POST" or "PUT" or "PATCH" or "DELETE" or "CONNECT" or "OPTIONS" or "TRACE";

    public static string? ValidateHeaderSize(uint? kibibytes) =>
        kibibytes > HeadersKBMax ? $"MaxRequestHeadersKB must be between 0 and {HeadersKBMax}" : null;
}
