using Praetor.Agent.Configuration.Keys;
using Praetor.Agent.Configuration.Schema;

namespace Praetor.Agent.Configuration.Build;

/// <summary>
/// Warns of every key that is set and that this agent does not obey. The warnings follow from the declarations of the keys, so a new key
/// is warned of until it is declared to have an effect.
/// </summary>
internal static class IgnoredKeys
{
    public static IEnumerable<string> Warnings(RawConfig raw, bool isServer)
    {
        foreach (var key in AgentKeys.Schema.Keys)
        {
            if (raw.Find(key) is { Value: var value } && WarningOf(key, value, isServer) is { } warning)
            {
                yield return warning;
            }
        }
    }

    private static string? WarningOf(ConfigKey key, object value, bool isServer)
    {
        var setting = value is true ? $"{key.Path} = true" : key.Path;
        return key switch
        {
            { Standing: KeyStanding.Enterprise } =>
                $"\"{key.Path}\" is a Consul Enterprise configuration and will have no effect",
            { Standing: KeyStanding.Internal } => $"{setting} has no effect: as in Consul, the key cannot be set",
            // It has a warning of its own, and its value is judged under the key that replaces it.
            { Standing: KeyStanding.Deprecated } => null,
            _ when AsksForNothing(key, value) => null,
            { Effect: not KeyEffect.Yes } => $"{setting} has no effect in this version of Praetor",
            { Side: ConfigSide.Server } when !isServer => $"{setting} has no effect when not running in server mode",
            { Side: ConfigSide.Client } when isServer => $"{setting} has no effect when running in server mode",
            _ => null,
        };
    }

    /// <summary>Whether the value turns off what is off by default. Generated files are full of such values, and the agent does what they say.</summary>
    private static bool AsksForNothing(ConfigKey key, object value) =>
        value is false or "" or -1 or IReadOnlyCollection<object> { Count: 0 } && key.Same(value, null, devMode: false);
}
