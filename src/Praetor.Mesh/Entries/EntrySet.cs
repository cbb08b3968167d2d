using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>A read-only view of the config entries: one version of the state, or that version after a change.</summary>
/// <param name="find">Finds a config entry by kind and case-insensitive name, or returns null.</param>
/// <param name="list">Lists the config entries of a kind, in an order that is the same on every server.</param>
/// <param name="linked">Looks up a kind and a key in the index of <see cref="EntryLinks"/>, if there is one.</param>
public sealed class EntrySet(
    Func<string, string, ConfigEntry?> find,
    Func<string, IEnumerable<ConfigEntry>> list,
    Func<string, string, IEnumerable<ConfigEntry>>? linked = null
)
{
    /// <summary>What is known from the checks of earlier changes; null if nothing is known.</summary>
    public UncheckedNames? Unchecked { get; init; }

    /// <summary>The defaults of all proxies; an empty record if there is no such entry.</summary>
    public ProxyDefaults Proxies =>
        find(ConfigEntryKinds.ProxyDefaults, ProxyDefaults.Global)?.As<ProxyDefaults>() ?? ProxyDefaults.Empty;

    /// <summary>
    /// The exports, in which each sameness group is replaced by its peers; an empty record if there is no such entry.
    /// </summary>
    public ExportedServices Exports =>
        find(ConfigEntryKinds.ExportedServices, ExportedServices.Default)
            ?.As<ExportedServices>()
            .WithGroupsExpanded(FindGroup)
        ?? ExportedServices.Empty;

    /// <summary>The sameness group to which services without a resolver fail over; null if there is none.</summary>
    public SamenessGroup? DefaultGroup =>
        list(ConfigEntryKinds.SamenessGroup)
            .Select(static it => it.As<SamenessGroup>())
            .FirstOrDefault(static it => it.DefaultForFailover);

    public ConfigEntry? Find(string kind, string name) => find(kind, name);

    public IEnumerable<ConfigEntry> ListKind(string kind) => list(kind);

    public ServiceDefaults? FindDefaults(string service) =>
        find(ConfigEntryKinds.ServiceDefaults, service)?.As<ServiceDefaults>();

    public ServiceRouter? FindRouter(string service) =>
        find(ConfigEntryKinds.ServiceRouter, service)?.As<ServiceRouter>();

    public ServiceSplitter? FindSplitter(string service) =>
        find(ConfigEntryKinds.ServiceSplitter, service)?.As<ServiceSplitter>();

    public ServiceResolver? FindResolver(string service) =>
        find(ConfigEntryKinds.ServiceResolver, service)?.As<ServiceResolver>();

    public SamenessGroup? FindGroup(string name) => find(ConfigEntryKinds.SamenessGroup, name)?.As<SamenessGroup>();

    internal IEnumerable<ConfigEntry> Linked(string kind, string key) =>
        linked?.Invoke(kind, key) ?? (key == EntryLinks.Any ? list(kind) : []);

    /// <summary>Returns a new set in which one config entry is written or deleted.</summary>
    /// <param name="changedKind">The kind of the config entry that changes.</param>
    /// <param name="changedName">The name of that config entry.</param>
    /// <param name="written">The new config entry, or null for a deletion.</param>
    /// <param name="needsExactName">
    /// Whether a lookup with another spelling of the name misses the change, and finds the stored config entry.
    /// </param>
    internal EntrySet With(string changedKind, string changedName, ConfigEntry? written, bool needsExactName = false) =>
        new(
            (kind, name) =>
                kind == changedKind && (needsExactName ? name == changedName : NameCase.Same(name, changedName))
                    ? written
                    : find(kind, name),
            kind =>
                kind == changedKind
                    ? list(kind)
                        .Where(it => !NameCase.Same(it.Name, changedName))
                        .Concat(written is null ? [] : [written])
                    : list(kind),
            (kind, key) =>
                kind == changedKind
                    ? Linked(kind, key)
                        .Where(it => !NameCase.Same(it.Name, changedName))
                        .Concat(written is not null && key == EntryLinks.Any ? [written] : [])
                    : Linked(kind, key)
        );
}
