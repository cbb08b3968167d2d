using System.Globalization;
using Microsoft.Extensions.Configuration;

namespace Praetor.Client;

// Reads the options from an application's configuration.
public sealed partial class PraetorClientOptions
{
    /// <summary>
    /// Sets the options that are not yet set from the section <c>Praetor</c>: <c>Address</c>, <c>Token</c>,
    /// <c>TokenFile</c>, <c>Login</c>, <c>Datacenter</c>, <c>Timeout</c>, <c>ConnectionLimit</c> and <c>Tls</c>. The
    /// connection string <c>praetor</c> takes precedence over <c>Address</c>. <c>AddPraetorClient</c> calls this method
    /// for you.
    /// </summary>
    /// <param name="configuration">The application's whole configuration.</param>
    /// <param name="clientName">A named client reads only the section <c>Praetor:Clients:NAME</c>.</param>
    /// <exception cref="FormatException">The timeout or the connection limit cannot be parsed.</exception>
    public void Load(IConfiguration configuration, string? clientName = null)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var isNamed = !string.IsNullOrEmpty(clientName);
        var section = configuration.GetSection(isNamed ? $"Praetor:Clients:{clientName}" : "Praetor");
        var connectionString = isNamed ? null : NullIfEmpty(configuration.GetConnectionString("praetor"));
        if (Addresses.Count == 0 && (connectionString ?? Setting("Address")) is { } addresses)
        {
            foreach (var address in addresses.Split(',', StringSplitOptions.TrimEntries).Where(it => it is not ""))
            {
                Addresses.Add(new Uri(address, UriKind.RelativeOrAbsolute));
            }
        }

        if (Token is null && TokenFile is null && TokenProvider is null)
        {
            Token = Setting("Token");
            TokenFile = Setting("TokenFile");
            Login.AuthMethod ??= Setting("Login:AuthMethod");
        }

        Login.BearerTokenFile ??= Setting("Login:BearerTokenFile");

        Datacenter ??= Setting("Datacenter");
        Tls.CaFile ??= Setting("Tls:CaFile");
        Tls.CertificateFile ??= Setting("Tls:CertificateFile");
        Tls.KeyFile ??= Setting("Tls:KeyFile");
        Tls.ServerName ??= Setting("Tls:ServerName");
        _timeout ??= Parse<TimeSpan>("Timeout", "a time span such as 00:00:15");
        _connectionLimit ??= Parse<int>("ConnectionLimit", "a whole number");

        string? Setting(string key) => NullIfEmpty(section[key]);

        T? Parse<T>(string key, string expected)
            where T : struct, IParsable<T>
        {
            if (Setting(key) is not { } text)
            {
                return null;
            }

            // .NET reads a time span without a colon as a number of days.
            var isAmbiguous = typeof(T) == typeof(TimeSpan) && !text.Contains(':');
            return !isAmbiguous && T.TryParse(text, CultureInfo.InvariantCulture, out var value)
                ? value
                : throw new FormatException($"The setting {section.Path}:{key} must be {expected}, not '{text}'.");
        }
    }

    // An empty setting is a placeholder, and must not hide Consul's environment variable.
    private static string? NullIfEmpty(string? value) => value is "" ? null : value;
}
