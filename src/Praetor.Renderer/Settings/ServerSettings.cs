using Praetor.RestClient;

namespace Praetor.Renderer.Settings;

/// <summary>Turns the blocks <c>consul</c>, <c>vault</c> and <c>nomad</c> into the settings of their clients.</summary>
internal static class ServerSettings
{
    /// <param name="values">The global settings.</param>
    /// <param name="inherited">
    /// The settings from the Consul client's environment variables. The block overrides them one by one.
    /// </param>
    public static ClientSettings ForConsul(SettingValues values, ClientSettings inherited) =>
        Read("consul", values, inherited) with
        {
            Token = values.Text("consul.token"),
            TokenFile = values.Text("consul.token_file"),
            Namespace = values.Text("consul.namespace"),
            Credentials = values.IsOn("consul.auth")
                ? new BasicCredentials(values.Text("consul.auth.username"), values.Text("consul.auth.password"))
                : inherited.Credentials,
        };

    /// <summary>Omits the token, which can change and is therefore set on each request.</summary>
    public static ClientSettings ForVault(SettingValues values)
    {
        (string Name, string Value)[] headers =
        [
            ("X-Vault-Request", "true"),
            ("X-Vault-Namespace", values.Text("vault.namespace")),
            ("User-Agent", values.Text("vault.client_user_agent")),
        ];
        return Read("vault", values, new ClientSettings()) with
        {
            HeaderPrefix = "X-Vault-",
            FollowsStandby = true,
            Headers = [.. headers.Where(static header => header.Value.Length > 0)],
        };
    }

    public static ClientSettings ForNomad(SettingValues values) =>
        Read("nomad", values, new ClientSettings()) with
        {
            HeaderPrefix = "X-Nomad-",
            Token = values.Text("nomad.token"),
            Credentials = values.Text("nomad.auth_username") is { Length: > 0 } user
                ? new BasicCredentials(user, values.Text("nomad.auth_password"))
                : null,
        };

    private static ClientSettings Read(string server, SettingValues values, ClientSettings inherited)
    {
        var address = values.Text($"{server}.address");
        var isOn = values.Get($"{server}.ssl.enabled", inherited.UseTls || values.IsOn($"{server}.ssl"));
        // The clients of Vault and Nomad let a scheme in the address decide.
        var usesTls = isOn && (server == "consul" || !address.Contains("://", StringComparison.Ordinal));
        return inherited with
        {
            Address = address.Length == 0 && server == "consul" ? inherited.Address : address,
            UseTls = usesTls,
            Tls = ReadTls($"{server}.ssl", values, inherited.Tls),
            Connections = ReadConnections(
                $"{server}.transport",
                values,
                usesTls || address.StartsWith("https:", StringComparison.Ordinal)
            ),
        };
    }

    private static ClientTlsSettings ReadTls(string block, SettingValues values, ClientTlsSettings inherited) =>
        new()
        {
            CAFile = values.Get($"{block}.ca_cert", inherited.CAFile),
            CADirectory = values.Get($"{block}.ca_path", inherited.CADirectory),
            CAText = values.Text($"{block}.ca_cert_bytes"),
            CertificateFile = values.Get($"{block}.cert", inherited.CertificateFile),
            KeyFile = values.Get($"{block}.key", values.Get($"{block}.cert", inherited.KeyFile)),
            ServerName = values.Get($"{block}.server_name", inherited.ServerName),
            Verify = values.Get($"{block}.verify", inherited.Verify),
        };

    private static ConnectionSettings ReadConnections(string block, SettingValues values, bool usesTls)
    {
        var dial = values.Duration($"{block}.dial_timeout");
        var open = dial + (usesTls ? values.Duration($"{block}.tls_handshake_timeout") : TimeSpan.Zero);
        return new ConnectionSettings
        {
            // .NET accepts no timeout above 24 days.
            OpenTimeout = dial > TimeSpan.Zero && open.TotalDays < 24 ? open : Timeout.InfiniteTimeSpan,
            KeepAlive = values.Duration($"{block}.dial_keep_alive"),
            IdleTimeout = values.Truth($"{block}.disable_keep_alives")
                ? TimeSpan.Zero
                : values.Duration($"{block}.idle_conn_timeout"),
            CountMax = values.Get<long>($"{block}.max_conns_per_host") is > 0 and < int.MaxValue and var count
                ? (int)count
                : int.MaxValue,
        };
    }
}
