using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;

namespace Praetor.Apply;

/// <summary>The config entries in memory, against which the servers' own checks try each change.</summary>
internal sealed class EntryIndex
{
    private readonly Dictionary<string, SortedDictionary<string, ConfigEntry>> _kinds = [];
    private readonly Dictionary<(string Kind, string Key), SortedSet<string>> _links = [];

    private List<string> _invalid = [];

    public bool HasInvalidIntentions => _invalid.Count > 0;

    /// <summary>While the intentions of one service are invalid, the servers also reject unrelated changes.</summary>
    public void FindInvalidIntentions() =>
        _invalid = [
            .. from entry in GetKind(ConfigEntryKinds.ServiceIntentions).Values
            where EntryChecks.ValidateWrite(CreateSet(entry), entry) is not null
            select entry.Name,
        ];

    public void Put(ConfigEntry entry)
    {
        Remove(entry);
        var name = NameCase.Lower(entry.Name);
        GetKind(entry.Kind)[name] = ProxyProtocol.Filled(entry);
        foreach (var key in EntryLinks.ListKeys(entry))
        {
            _links.TryAdd((entry.Kind, NameCase.Lower(key)), new(StringComparer.Ordinal));
            _links[(entry.Kind, NameCase.Lower(key))].Add(name);
        }
    }

    /// <summary>Makes the change, or returns the error with which the servers would reject it.</summary>
    public string? TryChange(ConfigEntry entry, bool isDeletion)
    {
        var entries = CreateSet(entry);
        var fault = isDeletion
            ? EntryChecks.ValidateDeletion(entries, entry)
            : EntryChecks.ValidateWrite(entries, ProxyProtocol.Filled(entry));
        if (fault is null && isDeletion)
        {
            Remove(entry);
        }
        else if (fault is null)
        {
            Put(entry);
        }

        return fault;
    }

    private EntrySet CreateSet(ConfigEntry changed) => new(Find, kind => List(kind, changed), ListLinked);

    private void Remove(ConfigEntry entry)
    {
        var name = NameCase.Lower(entry.Name);
        if (GetKind(entry.Kind).Remove(name, out var stored))
        {
            foreach (var key in EntryLinks.ListKeys(stored))
            {
                _links[(entry.Kind, NameCase.Lower(key))].Remove(name);
            }
        }
    }

    private SortedDictionary<string, ConfigEntry> GetKind(string kind) =>
        _kinds.TryGetValue(kind, out var entries) ? entries : _kinds[kind] = new(StringComparer.Ordinal);

    private ConfigEntry? Find(string kind, string name) => GetKind(kind).GetValueOrDefault(NameCase.Lower(name));

    private IEnumerable<ConfigEntry> ListLinked(string kind, string key) =>
        _links.TryGetValue((kind, NameCase.Lower(key)), out var names) ? names.Select(it => GetKind(kind)[it]) : [];

    /// <summary>
    /// A change to one service can invalidate only the intentions of the services that route to it. Listing all
    /// intentions for each change would make a run quadratic.
    /// </summary>
    private IEnumerable<ConfigEntry> List(string kind, ConfigEntry changed)
    {
        var affectsAll =
            changed.Kind
            is ConfigEntryKinds.ProxyDefaults
                or ConfigEntryKinds.SamenessGroup
                or ConfigEntryKinds.JwtProvider;
        if (kind != ConfigEntryKinds.ServiceIntentions || affectsAll)
        {
            return GetKind(kind).Values;
        }

        // The empty key finds the config entries that name too many services for the index.
        List<string> reached = [changed.Name, ""];
        var seen = new HashSet<string>(reached, NameCase.Comparer);
        for (var at = 0; at < reached.Count; at++)
        {
            var service = reached[at];
            var sources = RoutingEntries.Kinds.SelectMany(it => ListLinked(it, service));
            reached.AddRange(sources.Select(static it => it.Name).Where(seen.Add));
        }

        return reached.Concat(_invalid).Select(it => Find(kind, it)).OfType<ConfigEntry>();
    }
}
