using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Hosting;

internal static class ClientConfiguration
{
    /// <summary>Takes from the application's configuration what its code has not set. Aspire passes the address as a connection string.</summary>
    public static void Fill(PraetorClientOptions options, IConfiguration configuration)
    {
        var section = configuration.GetSection("Praetor");
        if (
            options.Addresses.Count == 0
            && (configuration.GetConnectionString("praetor") ?? section["Address"]) is { } addresses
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
            (options.Token, options.TokenFile) = (section["Token"], section["TokenFile"]);
        }

        options.Datacenter ??= section["Datacenter"];
    }
}
