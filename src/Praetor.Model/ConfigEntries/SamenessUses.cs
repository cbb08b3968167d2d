using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.ConfigEntries;

/// <summary>Where entries name a <see cref="SamenessGroup"/>.</summary>
public static class SamenessUses
{
    /// <summary>The kinds that can name one.</summary>
    public static readonly IReadOnlyList<string> Kinds =
    [
        ConfigEntryKinds.ExportedServices,
        ConfigEntryKinds.ServiceIntentions,
        ConfigEntryKinds.ServiceResolver,
    ];

    /// <summary>The groups that an entry names, some perhaps twice; none for an entry of another kind.</summary>
    public static IEnumerable<string> In(ConfigEntry entry)
    {
        var names = entry.Kind switch
        {
            ConfigEntryKinds.ExportedServices => entry.As<ExportedServices>().SamenessGroups(),
            ConfigEntryKinds.ServiceIntentions => entry
                .As<ServiceIntentions>()
                .Sources?.Select(static it => it.SamenessGroup),
            ConfigEntryKinds.ServiceResolver => NamedBy(entry.As<ServiceResolver>()),
            _ => null,
        };
        return (names ?? []).Where(static name => name.Length > 0);
    }

    /// <summary>What is answered for a group that does not exist.</summary>
    public static string MissingText(string group) => $"sameness group {GoQuote.Quote(group)} does not exist";

    private static IEnumerable<string> NamedBy(ServiceResolver resolver) =>
        (resolver.Failover?.Values ?? [])
            .Select(static it => it.SamenessGroup)
            .Prepend(resolver.Redirect?.SamenessGroup ?? "");
}
