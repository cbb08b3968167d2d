using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>Deprecated keys. Their value is used for another key of the same file, with a warning.</summary>
internal static class DeprecatedKeys
{
    private static readonly KeyGroup Keys = new();

    // In Consul's order, which is the order of the warnings.
    private static readonly Deprecation[] All =
    [
        Text("acl_agent_master_token", AclKeys.AgentRecovery),
        Text("acl_agent_token", AclKeys.Agent),
        Text("acl_token", AclKeys.DefaultToken),
        Text("acl_master_token", AclKeys.InitialManagement),
        Text("acl_replication_token", AclKeys.Replication, AclKeys.EnableTokenReplication),
        Truth("enable_acl_replication", AclKeys.EnableTokenReplication),
        Text("acl_datacenter", NodeKeys.PrimaryDatacenter, AclKeys.Enabled),
        Text("acl_default_policy", AclKeys.DefaultPolicy),
        Text("acl_down_policy", AclKeys.DownPolicy),
        Text("acl_ttl", AclKeys.TokenTtl),
        Truth("acl_enable_key_list_policy", AclKeys.EnableKeyListPolicy),
        Text("acl.tokens.master", AclKeys.InitialManagement),
        Text("acl.tokens.agent_master", AclKeys.AgentRecovery),
        Text("ca_file", TlsKeys.Defaults.CAFile),
        Text("ca_path", TlsKeys.Defaults.CADirectory),
        Text("cert_file", TlsKeys.Defaults.CertificateFile),
        Text("key_file", TlsKeys.Defaults.KeyFile),
        Text("tls_cipher_suites", TlsKeys.Defaults.CipherSuites),
        Text("tls_min_version", TlsKeys.Defaults.MinVersion) with
        {
            Translate = TlsVersion,
        },
        Truth("verify_incoming", TlsKeys.Defaults.VerifyIncoming),
        Truth("verify_incoming_https", TlsKeys.Https.VerifyIncoming),
        Truth("verify_incoming_rpc", TlsKeys.Rpc.VerifyIncoming),
        Truth("verify_outgoing", TlsKeys.Defaults.VerifyOutgoing),
        Truth("verify_server_hostname", TlsKeys.Rpc.VerifyServerHostname),
        Ignored(
            "tls_prefer_server_cipher_suites",
            "The 'tls_prefer_server_cipher_suites' field is deprecated and will be ignored."
        ),
        Ignored("acl_enforce_version_8", "config key \"acl_enforce_version_8\" is deprecated and should be removed"),
        List("start_join", JoinKeys.RetryJoin),
        List("start_join_wan", JoinKeys.RetryJoinWan),
        Truth("ui", UiKeys.Enabled) with
        {
            AppliesAfterMerge = true,
        },
        Text("ui_dir", UiKeys.Directory),
        Text("ui_content_path", UiKeys.ContentPath),
        Truth("raft_boltdb.NoFreelistSync", RaftKeys.NoFreelistSync),
    ];

    public static KeyGroup Group => Keys;

    /// <summary>
    /// Copies the deprecated values of one source to their replacements, and returns the warnings. If the source sets
    /// both keys, lists are merged, and otherwise the replacement wins.
    /// </summary>
    public static IReadOnlyList<string> Apply(RawConfig raw)
    {
        var warnings = new List<string>();
        foreach (var deprecation in All)
        {
            if (raw.Find(deprecation.Key) is not { } value)
            {
                continue;
            }

            warnings.Add(deprecation.Warning);
            if (!deprecation.AppliesAfterMerge)
            {
                HandOver(raw, deprecation, value);
            }
        }

        return warnings;
    }

    /// <summary>Copies the remaining deprecated values after all sources have been merged.</summary>
    public static void ApplyToMerged(RawConfig raw)
    {
        foreach (var deprecation in All)
        {
            if (deprecation.AppliesAfterMerge && raw.Find(deprecation.Key) is { } value)
            {
                HandOver(raw, deprecation, value);
            }
        }

        // This key is older than TLS for gRPC: requiring certificates there would lock out clients that never had one.
        // A setting for gRPC wins, even if an earlier source has it.
        if (raw.Find("verify_incoming") is { } verify && !raw.Has(TlsKeys.Grpc.VerifyIncoming))
        {
            raw.Set(TlsKeys.Grpc.VerifyIncoming, false, verify.Source);
        }
    }

    private static void HandOver(RawConfig raw, Deprecation deprecation, RawValue value)
    {
        if (deprecation.Replacement is { } replacement && (replacement.Collects || !raw.Has(replacement)))
        {
            raw.Add(replacement, deprecation.Translate(value.Value), value.Source);
        }

        // As in Consul, acl_datacenter wins over acl.enabled = false, so that a migration opens no cluster.
        if (deprecation.TurnsOn is { } turnsOn && (turnsOn == AclKeys.Enabled || !raw.Has(turnsOn)))
        {
            raw.Set(turnsOn, true, value.Source);
        }
    }

    private static object TlsVersion(object value) =>
        value switch
        {
            "" => "TLS_AUTO",
            "tls10" => "TLSv1_0",
            "tls11" => "TLSv1_1",
            "tls12" => "TLSv1_2",
            "tls13" => "TLSv1_3",
            _ => value,
        };

    private static Deprecation Text(string path, ConfigKey replacement, ConfigKey<bool>? turnsOn = null) =>
        new(LikeReplacement(Keys.Text(path, "", Help(replacement)), replacement), replacement) { TurnsOn = turnsOn };

    private static Deprecation Truth(string path, ConfigKey replacement) =>
        new(LikeReplacement(Keys.Bool(path, false, Help(replacement)), replacement), replacement);

    private static Deprecation List(string path, ConfigKey replacement) =>
        new(LikeReplacement(Keys.List(path, Help(replacement)), replacement), replacement);

    /// <summary>A deprecated key has an effect if its replacement has one.</summary>
    private static ConfigKey<T> LikeReplacement<T>(ConfigKey<T> key, ConfigKey replacement) =>
        replacement.Effect == KeyEffect.Yes ? key.Deprecated().HasEffect() : key.Deprecated();

    private static Deprecation Ignored(string path, string warning) =>
        new(Keys.Bool(path, false, "Has no effect.").Deprecated(), null) { Warning = warning };

    private static string Help(ConfigKey replacement) => $"The former name of {replacement.Path}.";

    private sealed record Deprecation(ConfigKey Key, ConfigKey? Replacement)
    {
        /// <summary>The warning about this key, in Consul's words.</summary>
        public string Warning { get; init; } =
            $"The '{Key.Path}' field is deprecated. Use the '{Replacement?.Path}' field instead.";

        /// <summary>Another key that is turned on with it.</summary>
        public ConfigKey<bool>? TurnsOn { get; init; }

        /// <summary>Whether the replacement wins even if an earlier source sets it.</summary>
        public bool AppliesAfterMerge { get; init; }

        /// <summary>Converts the value of the deprecated key to one for its replacement.</summary>
        public Func<object, object> Translate { get; init; } = value => value;
    }
}
