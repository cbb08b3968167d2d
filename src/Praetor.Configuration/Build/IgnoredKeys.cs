using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Build;

/// <summary>
/// Warns of every key that is set and that this agent does not obey. The warnings follow from the declarations of the
/// keys, so a new key is warned of until it is declared to have an effect.
/// </summary>
internal static class IgnoredKeys
{
    // The other tokens are missing: an agent without access control still sends them to servers that have it.
    private static readonly ConfigKey[] OnlyWithAcl =
    [
        AclKeys.DownPolicy,
        AclKeys.TokenTtl,
        AclKeys.PolicyTtl,
        AclKeys.RoleTtl,
        AclKeys.EnableKeyListPolicy,
        AclKeys.EnableTokenReplication,
        AclKeys.InitialManagement,
        AclKeys.AgentRecovery,
    ];

    /// <summary>Of the keys that no agent obeys.</summary>
    public static IEnumerable<string> Warnings(RawConfig raw) =>
        Among(AgentKeys.Schema.Keys, raw).Select(static it => it.Text);

    /// <summary>The same without the keys that disable something that Praetor never does.</summary>
    public static IEnumerable<ConfigProblem> Unfulfilled(RawConfig raw) =>
        Among(
            AgentKeys.Schema.Keys.Where(static key =>
                key.Path
                    is not (
                        "disable_update_check"
                        or "disable_anonymous_signature"
                        or "disable_kv_key_validation"
                        or "telemetry.disable_per_tenancy_usage_metrics"
                    )
            ),
            raw
        );

    private static IEnumerable<ConfigProblem> Among(IEnumerable<ConfigKey> keys, RawConfig raw) =>
        from key in keys
        where raw.Has(key)
        let warning = key.Standing switch
        {
            KeyStanding.Enterprise => $"\"{key.Path}\" is a Consul Enterprise configuration and will have no effect",
            KeyStanding.Internal => $"{key.Path} has no effect: as in Consul, the key cannot be set",
            KeyStanding.Ordinary when key.Effect != KeyEffect.Yes && SettingOf(key, raw) is { } setting =>
                $"{setting} has no effect in this version of Praetor",
            // A deprecated key has a warning of its own, and its value is judged under the key that replaces it.
            _ => null,
        }
        where warning is not null
        select new ConfigProblem(warning, key.Path);

    /// <summary>Of those among some keys that only the other kind of agent obeys.</summary>
    public static IEnumerable<string> OfOtherRole(IEnumerable<ConfigKey> keys, AgentConfig config) =>
        from key in keys
        where key.Effect == KeyEffect.Yes && key.Side == (config.Node.Server ? ConfigSide.Client : ConfigSide.Server)
        let setting = SettingOf(key, config.Raw)
        where setting is not null
        select $"{setting} has no effect when {(config.Node.Server ? "" : "not ")}running in server mode";

    /// <summary>Of the keys of access control that differ from their defaults while it is off.</summary>
    public static IEnumerable<string> WithoutAcl(AgentConfig config) =>
        from key in OnlyWithAcl
        where !config.Acl.Enabled && config.Raw.Find(key) is { } set && !key.Same(set.Value, null, config.DevMode)
        select $"{key.Path} has no effect without acl.enabled";

    /// <summary>How a warning names what is set; null if nothing is asked for.</summary>
    private static string? SettingOf(ConfigKey key, RawConfig raw) =>
        raw.Find(key) is not { Value: var value } || IsNoOp(key, value) ? null
        : value is true ? $"{key.Path} = true"
        : key.Path;

    /// <summary>
    /// Whether the value turns off what is off by default. Generated files are full of such values, and the agent does
    /// what they say.
    /// </summary>
    private static bool IsNoOp(ConfigKey key, object value) =>
        value is false or "" or -1 or IReadOnlyCollection<object> { Count: 0 } && key.Same(value, null, devMode: false);
}
