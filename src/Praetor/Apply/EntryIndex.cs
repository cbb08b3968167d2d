using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;

namespace Praetor.Apply;

/// <summary>The config entries in memory, against which the servers' own checks try each change.</summary>
internal sealed class EntryIndex
{
    private readonly Dictionary<string, SortedDictionary<string, ConfigEntry>> _kinds = [];
    private readonly Dictionary<(string Kind, string Key), SortedSet<string>> _links = [];

    // Without this, each change would check all intentions, and a run would be quadratic.
    private UncheckedNames? _unchecked;

    /// <summary>While the intentions of one service are invalid, the servers also reject unrelated changes.</summary>
    public bool HasInvalidIntentions() =>
        GetKind(ConfigEntryKinds.ServiceIntentions)
            .Values.Any(it => EntryChecks.ValidateWrite(Entries, it) is not null);

    private EntrySet Entries => new(Find, kind => GetKind(kind).Values, ListLinked) { Unchecked = _unchecked };

    /// <summary>Stores a config entry without any check.</summary>
    public void Put(ConfigEntry entry)
    {
        _unchecked = null;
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
        var fault = isDeletion
            ? EntryChecks.ValidateDeletion(Entries, entry)
            : EntryChecks.ValidateWrite(Entries, ProxyProtocol.Filled(entry));
        if (fault is not null)
        {
            return fault;
        }

        var known = UncheckedNames.After(_unchecked, entry.Kind, entry.Name, isDeletion);
        if (isDeletion)
        {
            Remove(entry);
        }
        else
        {
            Put(entry);
        }

        _unchecked = known;
        return null;
    }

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
}
