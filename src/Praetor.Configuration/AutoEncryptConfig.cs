using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Certificates that clients get from servers.</summary>
public sealed record AutoEncryptConfig
{
    public static AutoEncryptConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Get the certificate of this client from the servers.</summary>
    public required bool Tls { get; init; }

    /// <summary>Whether this server issues certificates to client agents.</summary>
    public required bool AllowTls { get; init; }

    /// <summary>Further names in this client's certificate.</summary>
    public required IReadOnlyList<string> DnsNames { get; init; }

    /// <summary>Further IP addresses in this client's certificate.</summary>
    public required IReadOnlyList<string> Addresses { get; init; }

    internal static AutoEncryptConfig Read(ConfigReader read) =>
        new()
        {
            Tls = read.Get(AutoEncryptKeys.Tls),
            AllowTls = read.Get(AutoEncryptKeys.AllowTls),
            DnsNames = read.Get(AutoEncryptKeys.DnsSan),
            Addresses = read.Get(AutoEncryptKeys.IPSan),
        };
}
