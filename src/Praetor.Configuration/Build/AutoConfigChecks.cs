using Praetor.Foundation.Network;

namespace Praetor.Configuration.Build;

/// <summary>
/// Validates the keys under <c>auto_encrypt</c>, <c>auto_config</c> and <c>machines</c>. A server validates its JWT
/// rules at startup.
/// </summary>
internal static class AutoConfigChecks
{
    private const string Encrypts = "auto_encrypt.tls";
    private const string Configures = "auto_config.enabled";
    private const string Authorizes = "auto_config.authorization.enabled";
    private const string Admits = "machines.ca_key_file";

    public static IEnumerable<ConfigProblem> All(AgentConfig config)
    {
        (string Key, string? Fault)[] faults =
        [
            (
                "auto_encrypt.allow_tls",
                config is { AutoEncrypt.AllowTls: true, Node.Server: false }
                    ? "auto_encrypt.allow_tls can only be used on a server."
                    : null
            ),
            (Encrypts, config.AutoEncrypt.Tls ? ValidateEncrypting(config) : null),
            (Configures, config.AutoConfig.Enabled ? ValidateConfiguring(config) : null),
            (Authorizes, config.AutoConfig.Authorizes ? ValidateAuthorizing(config) : null),
            (Admits, config.Machines.CAKeyFile.Length > 0 ? ValidateAdmitting(config) : null),
        ];
        return from it in faults where it.Fault is not null select new ConfigProblem(it.Fault, it.Key);
    }

    /// <summary>Warns about invalid IP addresses. As in Consul, they are omitted from the certificate.</summary>
    public static IEnumerable<string> Warnings(AgentConfig config) =>
        from text in config.AutoEncrypt.Addresses.Concat(config.AutoConfig.Addresses)
        where !IPText.TryParse(text, out _)
        select $"Cannot parse ip \"{text}\" from auto_encrypt.ip_san or auto_config.ip_sans";

    private static string? ValidateEncrypting(AgentConfig config) =>
        config switch
        {
            { Node.Server: true } => $"{Encrypts} can only be used on a client.",
            { AutoConfig.Enabled: true } => $"both {Encrypts} and {Configures} cannot be set to true.",
            // The agent sends its token in the first call.
            { Tls.Rpc.HasCACertificates: false } =>
                $"{Encrypts} needs the CA certificate that verifies the servers: set tls.defaults.ca_file or ca_path",
            _ => null,
        };

    private static string? ValidateConfiguring(AgentConfig config) =>
        config switch
        {
            { Node.Server: true } => $"{Configures} cannot be set to true for server agents",
            { Tls.Rpc.HasCACertificates: false } =>
                $"{Configures} cannot be set without configuring TLS for server communications",
            { AutoConfig.ServerAddresses: [] } => $"{Configures} is set without providing a list of addresses",
            _ => null,
        };

    private static string? ValidateAdmitting(AgentConfig config) =>
        config switch
        {
            not { Node.Server: true, AutoEncrypt.AllowTls: true, Acl.Settings.Enabled: true } =>
                $"{Admits} needs server, acl.enabled and auto_encrypt.allow_tls",
            // A follower forwards join tokens to the leader, and gets the key back.
            { Tls.Rpc: not { VerifiesIncoming: true, VerifiesServerName: true, CAFile.Length: > 0 } } =>
                $"{Admits} needs ca_file, verify_incoming and verify_server_hostname in tls.internal_rpc",
            { Tls.Rpc: var tls } when !tls.HasCertificate || tls.CertificateFile != tls.KeyFile =>
                $"{Admits} needs cert_file and key_file in tls.internal_rpc to be the same file, because the server "
                    + "replaces both together when it renews its certificate",
            _ => null,
        };

    private static string? ValidateAuthorizing(AgentConfig config) =>
        config switch
        {
            { Acl.Settings: { Enabled: true, EnableTokenReplication: false } }
                when config.Node.PrimaryDatacenter != config.Node.Datacenter =>
                $"Enabling auto-config authorization ({Authorizes}) in non primary datacenters with ACLs enabled (acl.enabled) requires also enabling ACL token replication (acl.enable_token_replication)",
            { Node.Server: false } => $"{Authorizes} cannot be set to true for client agents",
            { Tls.Rpc.HasCertificate: false } =>
                $"{Authorizes} cannot be set without providing a TLS certificate for the server",
            _ => null,
        };
}
