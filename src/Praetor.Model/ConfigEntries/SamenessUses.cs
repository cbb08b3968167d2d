using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.ConfigEntries;

/// <summary>Finds the references to a <see cref="SamenessGroup"/> in config entries.</summary>
public static class SamenessUses
{
    /// <summary>The kinds that can refer to a sameness group.</summary>
    public static readonly IReadOnlyList<string> Kinds =
    [
        ConfigEntryKinds.ExportedServices,
        ConfigEntryKinds.ServiceIntentions,
        ConfigEntryKinds.ServiceResolver,
    ];

    /// <summary>Returns the sameness groups that a config entry refers to, possibly with duplicates.</summary>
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

    /// <summary>Returns the error text for a missing sameness group.</summary>
    public static string MissingText(string group) => $"sameness group {GoQuote.Quote(group)} does not exist";

    private static IEnumerable<string> NamedBy(ServiceResolver resolver) =>
        (resolver.Failover?.Values ?? [])
            .Select(static it => it.SamenessGroup)
            .Prepend(resolver.Redirect?.SamenessGroup ?? "");
}
