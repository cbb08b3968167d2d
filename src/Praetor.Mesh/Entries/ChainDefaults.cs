using System.Runtime.CompilerServices;
using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Reduces <c>proxy-defaults</c> to the fields on which the checks of a discovery chain depend. Every chain reads that config
/// entry, so a new timeout or access log would otherwise compile all chains again. Thread-safe.
/// </summary>
internal static class ChainDefaults
{
    private static readonly ConditionalWeakTable<ConfigEntry, ProxyDefaults> Reduced = [];

    /// <summary>Returns the same object for each call with one config entry.</summary>
    /// <param name="entry">The <c>proxy-defaults</c>; null if there are none.</param>
    public static ProxyDefaults Reduce(ConfigEntry? entry) =>
        entry is null ? ProxyDefaults.Empty : Reduced.GetValue(entry, WithoutUnread);

    // A new field counts as read until it is listed here.
    private static ProxyDefaults WithoutUnread(ConfigEntry entry) =>
        entry.As<ProxyDefaults>() with
        {
            Name = "",
            Config = null,
            Mode = "",
            MutualTlsMode = "",
            Expose = ProxyDefaults.Empty.Expose,
            AccessLogs = ProxyDefaults.Empty.AccessLogs,
            EnvoyExtensions = null,
            Meta = null,
            Hash = 0,
        };
}
