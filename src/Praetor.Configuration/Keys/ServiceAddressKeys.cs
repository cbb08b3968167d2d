using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of a service's tagged address in a file.</summary>
internal static class ServiceAddressKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Address = Keys.Text(
            "address",
            "",
            "The IP address or host name of the tagged address."
        )
        .HasEffect();

    public static readonly ConfigKey<int> Port = Keys.Integer("port", 0, "The port of the tagged address.").HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
