using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Decoding;
using Praetor.Model.Protos;

namespace Praetor.Configuration.Sources;

/// <summary>
/// The keys that servers give a client agent with <c>auto_config</c>. They rank below all of its files and flags.
/// </summary>
internal static class ServerValues
{
    /// <summary>Sets the keys that have no value yet, and adds the servers to <c>retry_join</c>.</summary>
    public static void AddTo(RawConfig raw, AutoConfigValues values)
    {
        foreach (var (key, text) in ToSettings(values).Concat(ToSettings(values.TLS, raw)))
        {
            if (
                text is { Length: > 0 }
                && (key.Collects || !raw.Has(key))
                && key.DecodeFlag(text, new DecodeErrors()) is { } value
            )
            {
                raw.Add(key, value, "auto-config");
            }
        }
    }

    private static IEnumerable<(ConfigKey, string?)> ToSettings(AutoConfigValues values)
    {
        var (acl, encryption) = (values.ACL is { Enabled: true } ? values.ACL : null, values.Gossip?.Encryption);
        return
        [
            (NodeKeys.Datacenter, values.Datacenter),
            (NodeKeys.PrimaryDatacenter, values.PrimaryDatacenter),
            (AclKeys.Enabled, ToText(acl?.Enabled)),
            (AclKeys.PolicyTtl, acl?.PolicyTTL),
            (AclKeys.RoleTtl, acl?.RoleTTL),
            (AclKeys.TokenTtl, acl?.TokenTTL),
            (AclKeys.DownPolicy, acl?.DownPolicy),
            (AclKeys.DefaultPolicy, acl?.DefaultPolicy),
            (AclKeys.EnableKeyListPolicy, ToText(acl?.EnableKeyListPolicy)),
            (AclKeys.Agent, acl?.Tokens?.Agent),
            (EncryptionKeys.Key, encryption?.Key),
            (EncryptionKeys.VerifyIncoming, ToText(encryption?.VerifyIncoming)),
            (EncryptionKeys.VerifyOutgoing, ToText(encryption?.VerifyOutgoing)),
            .. (values.Gossip?.RetryJoinLAN ?? []).Select(static it => ((ConfigKey)JoinKeys.RetryJoin, (string?)it)),
        ];
    }

    /// <summary>
    /// Omits the settings that the agent has in <c>tls.defaults</c>, because the RPC stanza would override them.
    /// Servers can enable verification, but never disable it.
    /// </summary>
    private static IEnumerable<(ConfigKey, string?)> ToSettings(AutoConfigTls? tls, RawConfig raw)
    {
        var version = tls?.MinVersion is ['t', 'l', 's', '1', var minor] ? $"TLSv1_{minor}" : null;
        var isOwnChoice = new[] { TlsKeys.Defaults, TlsKeys.Rpc }.Any(it =>
            raw.Has(it.MinVersion) || raw.Has(it.CipherSuites)
        );
        return
        [
            (
                TlsKeys.Rpc.VerifyServerHostname,
                tls?.VerifyServerHostname == true && !raw.Has(TlsKeys.Defaults.VerifyServerHostname) ? "true" : null
            ),
            (TlsKeys.Rpc.MinVersion, isOwnChoice ? null : version),
            (TlsKeys.Rpc.CipherSuites, isOwnChoice || version == "TLSv1_3" ? null : tls?.CipherSuites),
        ];
    }

    private static string? ToText(bool? truth) =>
        truth switch
        {
            null => null,
            true => "true",
            false => "false",
        };
}
