using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>Services, checks and watches in files.</summary>
internal static class DefinitionKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Services = Keys.Records(
            "services",
            () => ServiceDefinitionKeys.Schema,
            "The definitions of the services that the agent registers."
        )
        .Reloads()
        .Alias("service")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Checks = Keys.Records(
            "checks",
            () => CheckDefinitionKeys.Schema,
            "The definitions of the health checks that the agent registers."
        )
        .Reloads()
        .Alias("check")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> Watches = Keys.OpaqueList(
            "watches",
            "The definitions of watches. A watch runs a command or calls a URL when the watched data changes."
        )
        .Reloads()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
