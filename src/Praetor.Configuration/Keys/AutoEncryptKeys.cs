using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>auto_encrypt</c>.</summary>
internal static class AutoEncryptKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<AutoEncryptConfig>]
    public static readonly ConfigKey<bool> Tls = Keys.Bool(
            "auto_encrypt.tls",
            false,
            "Makes this client agent request its TLS certificate from the servers."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoEncryptConfig>("DnsNames")]
    public static readonly ConfigKey<IReadOnlyList<string>> DnsSan = Keys.List(
            "auto_encrypt.dns_san",
            "Additional DNS names to request for the client agent's certificate."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoEncryptConfig>("Addresses")]
    public static readonly ConfigKey<IReadOnlyList<string>> IPSan = Keys.List(
            "auto_encrypt.ip_san",
            "Additional IP addresses to request for the client agent's certificate."
        )
        .ClientOnly()
        .HasEffect();

    [Setting<AutoEncryptConfig>]
    public static readonly ConfigKey<bool> AllowTls = Keys.Bool(
            "auto_encrypt.allow_tls",
            false,
            "Makes this server issue TLS certificates to client agents that set auto_encrypt.tls."
        )
        .ServerOnly()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
