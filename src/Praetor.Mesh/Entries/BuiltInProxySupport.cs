using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Entries;

/// <summary>Predicts whether a config entry makes built-in proxies close their listeners. Pure.</summary>
public static class BuiltInProxySupport
{
    /// <summary>The first extension of the entry that only Envoy can run; null if there is none.</summary>
    public static EnvoyExtension? UnsupportedIn(ConfigEntry entry)
    {
        var extensions = entry.Kind switch
        {
            ConfigEntryKinds.ServiceDefaults => entry.As<ServiceDefaults>().EnvoyExtensions,
            ConfigEntryKinds.ProxyDefaults => entry.As<ProxyDefaults>().EnvoyExtensions,
            _ => null,
        };
        return extensions?.FirstOrDefault(static it =>
            it.Name is EnvoyExtensionRules.Lua or EnvoyExtensionRules.Wasm or EnvoyExtensionRules.OtelAccessLogging
        );
    }

    /// <param name="extension">The result of <see cref="UnsupportedIn"/>.</param>
    /// <param name="proxies">The proxies to which the config entry applies, as far as the writer may see them.</param>
    /// <param name="isComplete">False if there may be other proxies.</param>
    /// <returns>ASCII text for an HTTP header; null if no built-in proxy is affected.</returns>
    public static string? BuildWarning(EnvoyExtension extension, IEnumerable<ProxyStatus> proxies, bool isComplete)
    {
        var kind = EnvoyExtensionRules.ParseArguments(extension, out _)
            is LuaArguments { ProxyType: not "" and var type }
            ? type
            : ServiceKinds.ConnectProxy;
        var count = proxies.Count(it =>
            it.Kind == kind && it.Build.StartsWith(ProxyStatus.BuiltIn, StringComparison.Ordinal)
        );
        if (count == 0 && isComplete)
        {
            return null;
        }

        var affected = count switch
        {
            0 => "If this config entry applies to a built-in proxy, that proxy closes its listeners",
            1 => "1 running proxy will close its listeners",
            _ => FormattableString.Invariant($"{count} running proxies will close their listeners"),
        };
        return $"The built-in proxy cannot run the extension {extension.Name}. {affected}, and calls will fail. "
            + "Remove the extension, or run Envoy instead.";
    }
}
