using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Hosting;

internal static class ClientConfiguration
{
    /// <summary>
    /// Takes from the application's configuration what its code has not set. Aspire passes the address as a connection
    /// string.
    /// </summary>
    public static void Fill(PraetorClientOptions options, IConfiguration configuration)
    {
        if (
            options.Addresses.Count == 0
            && (Setting("ConnectionStrings:praetor") ?? Setting("Praetor:Address")) is { } addresses
        )
        {
            foreach (
                var address in addresses.Split(
                    ',',
                    StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
                )
            )
            {
                options.Addresses.Add(new Uri(address, UriKind.RelativeOrAbsolute));
            }
        }

        if (options is { Token: null, TokenFile: null })
        {
            (options.Token, options.TokenFile) = (Setting("Praetor:Token"), Setting("Praetor:TokenFile"));
        }

        options.Datacenter ??= Setting("Praetor:Datacenter");
        options.Tls.CaFile ??= Setting("Praetor:Tls:CaFile");
        options.Tls.CertificateFile ??= Setting("Praetor:Tls:CertificateFile");
        options.Tls.KeyFile ??= Setting("Praetor:Tls:KeyFile");
        options.Tls.ServerName ??= Setting("Praetor:Tls:ServerName");

        // An empty setting is a placeholder, and must not hide Consul's variable.
        string? Setting(string key) => configuration[key] is { Length: > 0 } value ? value : null;
    }

    public static bool IsOwnSetting(string key) =>
        key.StartsWith("Praetor:", StringComparison.OrdinalIgnoreCase)
        || key.Equals("ConnectionStrings:praetor", StringComparison.OrdinalIgnoreCase);
}
