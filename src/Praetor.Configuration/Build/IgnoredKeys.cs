using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Build;

/// <summary>
/// Warns about every key that is set but that this agent ignores. The warnings are derived from the key declarations,
/// so a new key causes a warning until it is declared to have an effect.
/// </summary>
internal static class IgnoredKeys
{
    // The other tokens are not listed, because an agent without ACLs still sends them to servers that have ACLs
    // enabled.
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

    /// <summary>Warns about the keys that all agents ignore.</summary>
    public static IEnumerable<string> Warnings(RawConfig raw) =>
        Among(AgentKeys.Schema.Keys, raw).Select(static it => it.Text);

    /// <summary>Like <c>Warnings</c>, but omits the keys that disable something that Praetor never does.</summary>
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
            KeyStanding.Ordinary when key.Effect != KeyEffect.Yes && DescribeSetting(key, raw) is { } setting =>
                $"{setting} has no effect in this version of Praetor",
            // A deprecated key has its own warning, and its value is checked under the key that replaces it.
            _ => null,
        }
        where warning is not null
        select new ConfigProblem(warning, key.Path);

    /// <summary>Warns about server keys on a client agent, and about client keys on a server.</summary>
    public static IEnumerable<string> WarnAboutOtherRole(IEnumerable<ConfigKey> keys, AgentConfig config) =>
        from key in keys
        where key.Effect == KeyEffect.Yes && key.Side == (config.Node.Server ? ConfigSide.Client : ConfigSide.Server)
        let setting = DescribeSetting(key, config.Raw)
        where setting is not null
        select $"{setting} has no effect when {(config.Node.Server ? "" : "not ")}running in server mode";

    /// <summary>Warns about ACL keys that differ from their defaults while ACLs are disabled.</summary>
    public static IEnumerable<string> WithoutAcl(AgentConfig config) =>
        from key in OnlyWithAcl
        where !config.Acl.Enabled && config.Raw.Find(key) is { } set && !key.Same(set.Value, null, config.DevMode)
        select $"{key.Path} has no effect without acl.enabled";

    /// <summary>
    /// Describes a setting for a warning. Returns null if the key is unset or its value changes nothing.
    /// </summary>
    private static string? DescribeSetting(ConfigKey key, RawConfig raw) =>
        raw.Find(key) is not { Value: var value } || IsNoOp(key, value) ? null
        : value is true ? $"{key.Path} = true"
        : key.Path;

    /// <summary>
    /// Whether the value disables something that is disabled by default. Generated files have many such values, and the
    /// agent already behaves as they request.
    /// </summary>
    private static bool IsNoOp(ConfigKey key, object value) =>
        value is false or "" or -1 or IReadOnlyCollection<object> { Count: 0 } && key.Same(value, null, devMode: false);
}
