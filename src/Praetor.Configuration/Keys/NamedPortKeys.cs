using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of one of the named ports of a service in a file.</summary>
internal static class NamedPortKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Name = Keys.Text(
            "name",
            "",
            "The name of the port, which must be unique within the instance."
        )
        .HasEffect();

    public static readonly ConfigKey<int> Port = Keys.Integer("port", 0, "The port number.").HasEffect();

    public static readonly ConfigKey<bool> Default = Keys.Bool(
            "default",
            false,
            "Whether DNS and the service mesh use this port. Exactly one port must be the default."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
