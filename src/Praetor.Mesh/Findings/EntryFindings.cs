using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;

namespace Praetor.Mesh.Findings;

/// <summary>Reports the stored config entries that proxies cannot use, such as those that Consul has accepted. Pure.</summary>
public static class EntryFindings
{
    /// <summary>Returns one warning for each config entry that fails the validation.</summary>
    /// <param name="entries">The config entries that the reader may see.</param>
    /// <param name="validate">Returns the field that cannot be rendered, with the cause, or null.</param>
    public static IEnumerable<Finding> List(IEnumerable<ConfigEntry> entries, Func<ConfigEntry, string?> validate) =>
        from entry in entries
        let fault = validate(entry)
        where fault is not null
        select new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.InvalidEntry,
            Problem = $"Proxies cannot use a part of {entry.Kind} {GoQuote.Quote(entry.Name)}",
            Detail = fault,
            Remedy =
                "Correct the config entry. Until then, a faulty route returns status 500, a faulty authorization denies "
                + "requests, and any other faulty setting is ignored",
        };
}
