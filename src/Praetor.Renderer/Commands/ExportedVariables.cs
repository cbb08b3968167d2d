using Praetor.Renderer.Settings;
using Praetor.RestClient;

namespace Praetor.Renderer.Commands;

/// <summary>
/// The environment variables that pass this process's Consul and Vault settings to commands and to the <c>env</c>
/// function.
/// </summary>
internal static class ExportedVariables
{
    private static readonly (string Name, string Key)[] WhereSet =
    [
        ("CONSUL_HTTP_ADDR", "consul.address"),
        ("CONSUL_HTTP_TOKEN", "consul.token"),
        ("CONSUL_HTTP_TOKEN_FILE", "consul.token_file"),
        ("VAULT_ADDR", "vault.address"),
        ("VAULT_CLIENT_CERT", "vault.ssl.cert"),
        ("VAULT_CLIENT_KEY", "vault.ssl.key"),
        ("VAULT_CACERT", "vault.ssl.ca_cert"),
        ("VAULT_CACERT_BYTES", "vault.ssl.ca_cert_bytes"),
        ("VAULT_CAPATH", "vault.ssl.ca_path"),
        ("VAULT_TLS_SERVER_NAME", "vault.ssl.server_name"),
    ];

    /// <summary>Whether the variable lets a command act with this process's identity.</summary>
    public static bool IsCredential(string name) =>
        name
            is "CONSUL_HTTP_TOKEN"
                or "CONSUL_HTTP_TOKEN_FILE"
                or "CONSUL_HTTP_AUTH"
                or "VAULT_CLIENT_CERT"
                or "VAULT_CLIENT_KEY";

    public static IReadOnlyDictionary<string, string> Build(SettingValues values, ClientSettings consul)
    {
        var variables = WhereSet
            .Where(it => values.Has(it.Key))
            .ToDictionary(static it => it.Name, it => values.Text(it.Key));
        variables["CONSUL_HTTP_SSL"] = consul.UseTls ? "true" : "false";
        variables["CONSUL_HTTP_SSL_VERIFY"] = consul.Tls.Verify ? "true" : "false";
        if (values.IsOn("consul.auth") && consul.Credentials is var (user, password))
        {
            variables["CONSUL_HTTP_AUTH"] = password.Length > 0 ? $"{user}:{password}" : user;
        }

        if (!values.Truth("vault.ssl.verify"))
        {
            variables["VAULT_SKIP_VERIFY"] = "true";
        }

        return variables;
    }
}
