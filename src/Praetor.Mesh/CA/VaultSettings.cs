using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.CA;

/// <summary>
/// Parses and validates the settings that only the CA provider <c>vault</c> has, with Consul's error texts.
/// </summary>
public static class VaultSettings
{
    // The default of Vault's own client.
    private const string DefaultAddress = "https://127.0.0.1:8200";

    private const string OnlyFromFiles =
        "this server uses local files or its host's identity for Vault only if its connect.ca_config has the same Address and";

    /// <summary>
    /// Parses the Vault settings, whichever provider the configuration names. Trims the slashes around paths, and fills
    /// in each mount's namespace.
    /// </summary>
    public static RpcResult<VaultConfig> Parse(CAConfiguration configuration)
    {
        var given = WeakDecoder.Read<VaultConfig>(
            UntypedValue.ToObject(ProviderSettings.NormalizeKeys(configuration)),
            out var errors
        );
        var settings = given with
        {
            Address = Or(given.Address, DefaultAddress).TrimEnd('/'),
            RootPKIPath = given.RootPKIPath.Trim('/'),
            IntermediatePKIPath = given.IntermediatePKIPath.Trim('/'),
            RootPKINamespace = Or(given.RootPKINamespace, given.Namespace),
            IntermediatePKINamespace = Or(given.IntermediatePKINamespace, given.Namespace),
        };
        return ProviderSettings.Checked(settings, errors, Validate);
    }

    /// <summary>
    /// Whether the credential of a login is read from a file or from the identity of the host, and is not among the
    /// parameters.
    /// </summary>
    public static bool ReadsCredential(VaultAuthMethod method) =>
        method.Type switch
        {
            "kubernetes" or "jwt" or "gcp" or "azure" => "jwt",
            "approle" => "role_id",
            "aws" => method.Params?.ContainsKey("pkcs7") == true ? "pkcs7"
            : method.Params?.ContainsKey("identity") == true ? "identity"
            : "iam_http_request_method",
            "alicloud" => "identity_request_url",
            _ => null,
        }
            is { } key
        && method.Params?.ContainsKey(key) != true;

    /// <summary>
    /// Returns why a server must not use these settings, or null if it may. Without this check, a caller with
    /// <c>operator:write</c> could make a server send any local file to any address.
    /// </summary>
    /// <param name="settings">Stored, or given through the API.</param>
    /// <param name="ofFiles">
    /// The settings from the server's own configuration files, or null if they are missing or invalid.
    /// </param>
    public static string? Authorize(VaultConfig settings, VaultConfig? ofFiles)
    {
        var own = ofFiles?.Address == settings.Address ? ofFiles : new VaultConfig();
        if (settings.AuthMethod is { } method && ReadsCredential(method) && !method.SameContent(own.AuthMethod))
        {
            return $"{OnlyFromFiles} AuthMethod";
        }

        return
            settings is { CertFile: "", KeyFile: "" }
            || (settings.CertFile, settings.KeyFile) == (own.CertFile, own.KeyFile)
            ? null
            : $"{OnlyFromFiles} CertFile and KeyFile";
    }

    private static string? Validate(VaultConfig settings) =>
        settings switch
        {
            { Token: "", AuthMethod: null } => "must provide a Vault token or configure a Vault auth method",
            { Token: not "", AuthMethod: not null } =>
                "only one of Vault token or Vault auth method can be provided, but not both",
            _ when !IsPath(settings.RootPKIPath) => "must provide a valid path to a root PKI backend",
            _ when !IsPath(settings.IntermediatePKIPath) =>
                "must provide a valid path for the intermediate PKI backend",
            // The intermediate's mount is deleted when the provider changes.
            _ when (settings.RootPKIPath, settings.RootPKINamespace)
                    == (settings.IntermediatePKIPath, settings.IntermediatePKINamespace) =>
                "the root PKI backend and the intermediate PKI backend must be different mounts",
            _ when !(
                    Uri.TryCreate(settings.Address, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
                ) => "the address of Vault is not an HTTP or HTTPS URL",
            { AuthMethod: { } method } => Validate(method),
            _ => null,
        };

    private static string? Validate(VaultAuthMethod method) =>
        method.Type switch
        {
            "token" =>
                "'token' auth method is not supported via auth method configuration; please provide the token with the 'token' parameter in the CA configuration",
            "kubernetes" or "jwt" or "approle" or "aws" or "gcp" or "azure" or "alicloud" => null,
            "ldap" or "userpass" or "okta" or "radius" or "oci" or "cert" or "cf" or "github" or "kerberos" => null,
            _ => $"auth method {GoQuote.Quote(method.Type)} is not supported",
        };

    private static bool IsPath(string path) => path.Split('/').All(static part => part is not ("" or "." or ".."));

    private static string Or(string text, string fallback) => text.Length > 0 ? text : fallback;
}
