using System.Buffers;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Extensions;

namespace Praetor.Model.Proxies;

/// <summary>
/// Finds the settings that run code in a proxy or replace a part of its configuration: Lua, Wasm, the keys
/// <c>envoy_…_json</c>, and the file of the access log. With them a caller could read or write the proxy's files and
/// switch intentions off, so they need <c>mesh:write</c>. Each setting is returned as one string with its key and
/// value, so that settings can be compared.
/// </summary>
public static class ProxyCode
{
    public static IEnumerable<string> In(ConnectProxyConfig proxy) =>
        In(proxy.EnvoyExtensions, [proxy.Config, .. (proxy.Upstreams ?? []).Select(static it => it.Config)])
            .Concat(In(proxy.AccessLogs));

    public static IEnumerable<string> In(ServiceConfigResponse central) =>
        In(
                central.EnvoyExtensions,
                [central.ProxyConfig, .. (central.UpstreamConfigs ?? []).Select(static it => it.Config)]
            )
            .Concat(In(central.AccessLogs));

    public static IEnumerable<string> In(ServiceDefaults defaults) =>
        In(
            defaults.EnvoyExtensions,
            (defaults.UpstreamConfig?.Overrides ?? [])
                .Append(defaults.UpstreamConfig?.Defaults)
                .Select(static upstream =>
                {
                    var config = new SortedList<string, object?>(StringComparer.Ordinal);
                    upstream?.AddTo(config);
                    return config;
                })
        );

    /// <summary>
    /// A log format can contain any text, so a log path could be used to write a script or a crontab.
    /// </summary>
    private static IEnumerable<string> In(AccessLogsConfig logs) =>
        logs.Path.Length > 0 ? [EncodeSetting("AccessLogs.Path", logs.Path)] : [];

    private static IEnumerable<string> In(
        IReadOnlyList<EnvoyExtension>? extensions,
        IEnumerable<IReadOnlyDictionary<string, object?>?> configs
    ) =>
        (extensions ?? [])
            .Where(static it => NameCase.Lower(it.Name) is EnvoyExtensionRules.Lua or EnvoyExtensionRules.Wasm)
            .Select(static it => EncodeSetting(it.Name, it.Arguments))
            .Concat(
                from config in configs
                from pair in config ?? WireMap<object?>.Empty
                where pair.Value is not (null or "") && IsEscapeHatch(pair.Key)
                select EncodeSetting(pair.Key, pair.Value)
            );

    /// <summary>Consul's agents find keys by Unicode's case folding, in which the long s (U+017F) is an s.</summary>
    private static bool IsEscapeHatch(string key) =>
        NameCase.Lower(key).Replace('\u017f', 's') is var folded
        && folded.Contains("envoy", StringComparison.Ordinal)
        && folded.Contains("json", StringComparison.Ordinal);

    private static string EncodeSetting(string key, object? value)
    {
        var encoded = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(encoded);
        MsgPackDynamic.Write(ref writer, value);
        return $"{key}={Convert.ToBase64String(encoded.WrittenSpan)}";
    }
}
