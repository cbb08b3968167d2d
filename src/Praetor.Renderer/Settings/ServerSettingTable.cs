using static Praetor.Renderer.Settings.SettingKind;

namespace Praetor.Renderer.Settings;

/// <summary>The part of <see cref="SettingTable"/> that says how Consul, Vault and Nomad are reached.</summary>
internal static class ServerSettingTable
{
    /// <summary>The settings of the blocks <c>consul</c>, <c>vault</c> and <c>nomad</c>.</summary>
    public static IReadOnlyList<Setting> All { get; } = [.. Consul(), .. Vault(), .. Nomad()];

    private static Setting[] Consul() =>
        [
            new(
                "consul.address",
                Text,
                "127.0.0.1:8500",
                "The address of the agent: host:port, or a URL with the scheme http, https or unix."
            )
            {
                Flags = "consul-addr consul",
                Variables = "CONSUL_HTTP_ADDR",
            },
            new("consul.token", Text, "", "The ACL token.")
            {
                Flags = "consul-token",
                Variables = "CONSUL_TOKEN CONSUL_HTTP_TOKEN",
            },
            new("consul.token_file", Text, "", "A file that contains the ACL token. It overrides consul.token.")
            {
                Flags = "consul-token-file",
                Variables = "CONSUL_TOKEN_FILE CONSUL_HTTP_TOKEN_FILE",
            },
            new("consul.namespace", Text, "", "The namespace to query. Only Consul Enterprise has namespaces.")
            {
                Variables = "CONSUL_NAMESPACE",
            },
            new(
                "consul.auth.enabled",
                SettingKind.Boolean,
                "",
                "Enables HTTP basic authentication. Any other setting in the same block also enables it."
            ),
            new("consul.auth.username", Text, "", "The user of basic authentication."),
            new("consul.auth.password", Text, "", "The password of basic authentication."),
            .. Connection("consul"),
        ];

    private static Setting[] Vault() =>
        [
            new("vault.address", Text, "https://127.0.0.1:8200", "The URL of Vault.")
            {
                Flags = "vault-addr",
                Variables = "VAULT_ADDR",
            },
            new(
                "vault.enabled",
                SettingKind.Boolean,
                "",
                "Allows the renewal of the Vault token, if vault.renew_token is also true. Setting vault.address enables it."
            ),
            new("vault.namespace", Text, "", "The namespace of all requests.") { Variables = "VAULT_NAMESPACE" },
            new("vault.token", Text, "", "The Vault token. The default is the content of ~/.vault-token.")
            {
                Flags = "vault-token",
                Variables = "VAULT_TOKEN",
            },
            new(
                "vault.vault_agent_token_file",
                Text,
                "",
                "A file that contains the Vault token. The file is read again for each request."
            )
            {
                Flags = "vault-agent-token-file",
            },
            new(
                "vault.renew_token",
                SettingKind.Boolean,
                "true",
                "Renews the Vault token. A token from Vault Agent is renewed only if you set this explicitly."
            )
            {
                Flags = "vault-renew-token",
                Variables = "VAULT_RENEW_TOKEN",
            },
            new(
                "vault.unwrap_token",
                SettingKind.Boolean,
                "",
                "Treats the Vault token as a wrapping token, and unwraps it before use."
            )
            {
                Flags = "vault-unwrap-token",
                Variables = "VAULT_UNWRAP_TOKEN",
            },
            new(
                "vault.default_lease_duration",
                Duration,
                "5m",
                "The lease duration that is assumed for a secret without a lease."
            )
            {
                Flags = "vault-default-lease-duration",
            },
            new(
                "vault.lease_renewal_threshold",
                Fraction,
                "0.9",
                "The fraction of the lease duration after which a non-renewable secret is read again."
            ),
            new("vault.client_user_agent", Text, "", "The User-Agent header of all requests.")
            {
                Flags = "vault-client-user-agent",
            },
            new(
                "vault.k8s_auth_role_name",
                Text,
                "",
                "Logs in with this role of the Kubernetes auth method, if there is no token."
            )
            {
                Variables = "VAULT_K8S_AUTH_ROLE_NAME",
            },
            new(
                "vault.k8s_service_account_token",
                Text,
                "",
                "The service account token for the Kubernetes login to Vault."
            )
            {
                Variables = "VAULT_K8S_SERVICE_ACCOUNT_TOKEN",
            },
            new(
                "vault.k8s_service_account_token_path",
                Text,
                "/run/secrets/kubernetes.io/serviceaccount/token",
                "The file that contains the service account token for the Kubernetes login to Vault."
            )
            {
                Variables = "VAULT_K8S_SERVICE_ACCOUNT_TOKEN_PATH",
            },
            new(
                "vault.k8s_service_mount_path",
                Text,
                "kubernetes",
                "The mount path of the Kubernetes auth method in Vault."
            )
            {
                Variables = "VAULT_K8S_SERVICE_MOUNT_PATH",
            },
            .. Connection("vault"),
        ];

    private static Setting[] Nomad() =>
        [
            new("nomad.address", Text, "127.0.0.1:4646", "The URL of Nomad's agent.") { Variables = "NOMAD_ADDR" },
            new(
                "nomad.enabled",
                SettingKind.Boolean,
                "",
                "Nomad is asked whenever a template calls one of its functions."
            )
            {
                HasNoEffect = true,
            },
            new("nomad.namespace", Text, "", "The Nomad namespace for queries that do not specify one.")
            {
                Variables = "NOMAD_NAMESPACE",
            },
            new("nomad.token", Text, "", "The ACL token.") { Variables = "NOMAD_TOKEN" },
            new("nomad.auth_username", Text, "", "The user of basic authentication."),
            new("nomad.auth_password", Text, "", "The password of basic authentication."),
            .. Connection("nomad").Select(static it => it with { Flags = "" }),
        ];

    /// <summary>The blocks that Consul, Vault and Nomad have in common.</summary>
    private static IEnumerable<Setting> Connection(string server)
    {
        // Consul's variables do not turn TLS on; ClientEnvironment reads them.
        string Variable(string name) => server == "consul" ? "" : $"{server.ToUpperInvariant()}_{name}";

        Setting[] settings =
        [
            new("retry.enabled", SettingKind.Boolean, "true", "Whether a failed query is tried again."),
            new(
                "retry.attempts",
                Integer,
                "12",
                "The number of consecutive failed retries after which the process exits. 0 means that it retries forever."
            ),
            new(
                "retry.backoff",
                Duration,
                "250ms",
                "The delay before the first retry. The delay doubles with each retry."
            )
            {
                Flags = "retry",
            },
            new("retry.max_backoff", Duration, "1m", "The maximum delay between retries. 0 means one day."),
            new(
                "ssl.enabled",
                SettingKind.Boolean,
                "",
                "Enables TLS. Any other setting in the same block also enables it."
            ),
            new("ssl.verify", SettingKind.Boolean, "true", "Verifies the server's certificate."),
            new("ssl.cert", Text, "", "The client certificate file. The file can also contain the private key.")
            {
                Variables = Variable("CLIENT_CERT"),
            },
            new("ssl.key", Text, "", "The private key file of the client certificate.")
            {
                Variables = Variable("CLIENT_KEY"),
            },
            new("ssl.ca_cert", Text, "", "A file of CA certificates to trust.") { Variables = Variable("CACERT") },
            new("ssl.ca_cert_bytes", Text, "", "The CA certificates to trust, as PEM text.")
            {
                Variables = Variable("CACERT_BYTES"),
            },
            new("ssl.ca_path", Text, "", "A directory of CA certificates to trust.") { Variables = Variable("CAPATH") },
            new("ssl.server_name", Text, "", "The name to expect in the server's certificate.")
            {
                Variables = Variable("TLS_SERVER_NAME"),
            },
            new("transport.dial_keep_alive", Duration, "30s", "The time between TCP keepalive probes."),
            new("transport.dial_timeout", Duration, "30s", "The timeout for opening a connection. 0 means no limit."),
            new(
                "transport.tls_handshake_timeout",
                Duration,
                "10s",
                "The time that is added to the dial timeout for the TLS handshake."
            ),
            new("transport.disable_keep_alives", SettingKind.Boolean, "", "Opens a connection for each request."),
            new("transport.idle_conn_timeout", Duration, "5s", "Closes a connection that was not used for this time."),
            new(
                "transport.max_conns_per_host",
                Integer,
                "",
                "The maximum number of connections to the server. Further requests wait for a free connection. 0 "
                    + "means no limit."
            ),
            new("transport.max_idle_conns", Integer, "", "Unused connections are closed by their age only.")
            {
                HasNoEffect = true,
            },
            new("transport.max_idle_conns_per_host", Integer, "", "Unused connections are closed by their age only.")
            {
                HasNoEffect = true,
            },
        ];
        return settings.Select(it =>
            it with
            {
                Key = $"{server}.{it.Key}",
                Flags = $"{Setting.ToFlagName($"{server}.{it.Key}")} {it.Flags}".Trim(),
            }
        );
    }
}
