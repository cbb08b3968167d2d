using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>machines</c>, which Consul does not have.</summary>
internal static class MachineKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> AuthorityKeyFile = Keys.Text(
            "machines.ca_key_file",
            "",
            "The key of the first authority in ca_file. With it a server accepts join tokens, and writes and renews its own cert_file."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> RememberServers = Keys.Bool(
            "machines.remember_servers",
            false,
            "Add the servers of the last run to retry_join."
        )
        .HasEffect();

    /// <summary>All keys declared here.</summary>
    public static KeyGroup Group => Keys;
}
