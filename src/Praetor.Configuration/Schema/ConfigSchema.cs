using Praetor.Foundation;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Schema;

/// <summary>The tree of declared keys of one kind of object: the whole configuration, a service, a check.</summary>
internal sealed class ConfigSchema
{
    private readonly Section _root = new();
    private readonly bool _joinedNames;

    /// <param name="joinedNames">
    /// Whether a key may also be written without its underscores, as definitions of services and checks can.
    /// </param>
    public ConfigSchema(bool joinedNames, params ReadOnlySpan<KeyGroup> groups)
    {
        _joinedNames = joinedNames;
        var keys = new List<ConfigKey>();
        foreach (var group in groups)
        {
            keys.AddRange(group.All);
        }

        Keys = keys;
        foreach (var key in keys)
        {
            Place(key, key.Path);
            foreach (var alias in key.Aliases)
            {
                Place(key, alias);
            }
        }
    }

    /// <summary>All keys in order of declaration.</summary>
    public IReadOnlyList<ConfigKey> Keys { get; }

    /// <summary>Whether an object may have a key or a section with this name.</summary>
    public bool Has(string name) => _root.Members.ContainsKey(name);

    /// <summary>Reads an object. Unknown keys and wrong values go to <paramref name="errors"/>.</summary>
    /// <param name="prefix">The path of the object itself, with a dot at its end unless it is the root.</param>
    /// <param name="source">The file, for messages.</param>
    public RawConfig Decode(ObjectNode node, string prefix, string source, DecodeErrors errors)
    {
        var raw = new RawConfig();
        var seen = new Dictionary<ConfigKey, (string Spelling, ValueNode Value)>();
        DecodeSection(node, _root, prefix, prefix);
        return raw;

        // The two prefixes are the path of the section as it is declared, and as the text spells it.
        void DecodeSection(ObjectNode block, Section section, string declared, string spelled)
        {
            foreach (var entry in block.Entries)
            {
                if (!section.Members.TryGetValue(entry.Key, out var member))
                {
                    errors.Unknown(declared + entry.Key);
                }
                else if (member.Key is { } key)
                {
                    if (key.Decode(entry.Value, declared + member.Name, errors) is { } value)
                    {
                        CheckSpelling(key, spelled + entry.Key, entry.Value);
                        raw.Add(key, value, $"{source}:{entry.Position}");
                    }
                }
                else if (
                    entry.Value is not (NullNode or ListNode { Items: [] })
                    && ValueKinds.ReadObject(entry.Value, declared + member.Name, errors) is { } below
                )
                {
                    DecodeSection(below, member.Section, $"{declared}{member.Name}.", $"{spelled}{entry.Key}.");
                }
            }
        }

        void CheckSpelling(ConfigKey key, string spelling, ValueNode value)
        {
            if (
                !key.Collects
                && seen.TryGetValue(key, out var earlier)
                && earlier.Spelling != spelling
                && GoValue.Show(earlier.Value) != GoValue.Show(value)
            )
            {
                errors.AddSpellingConflict(spelling, earlier.Spelling);
            }

            seen[key] = (spelling, value);
        }
    }

    private void Place(ConfigKey key, string path)
    {
        var section = _root;
        var names = path.Split('.');
        foreach (var name in names[..^1])
        {
            if (!section.Members.TryGetValue(name, out var member))
            {
                member = new Member(name, null, new Section());
                Place(section, member);
            }

            Invariant.Check(member.Key is null, $"{path} is not below a key");
            section = member.Section;
        }

        Place(section, new Member(names[^1], key, new Section()));
    }

    private void Place(Section section, Member member)
    {
        Invariant.Check(section.Members.TryAdd(member.Name, member), $"{member.Name} is declared once");
        if (_joinedNames)
        {
            section.Members.TryAdd(member.Name.Replace("_", "", StringComparison.Ordinal), member);
        }
    }

    private sealed class Section
    {
        public SortedList<string, Member> Members { get; } = new(StringComparer.OrdinalIgnoreCase);
    }

    private sealed record Member(string Name, ConfigKey? Key, Section Section);
}
