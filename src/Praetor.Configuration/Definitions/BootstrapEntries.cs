using System.Globalization;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;

namespace Praetor.Configuration.Definitions;

/// <summary>Reads the <c>config_entries.bootstrap</c> of files.</summary>
internal static class BootstrapEntries
{
    /// <summary>Returns the normalized config entries. Invalid ones are omitted and added to the problems.</summary>
    public static IReadOnlyList<ConfigEntry> Read(IReadOnlyList<ObjectNode> texts, List<ConfigProblem> problems)
    {
        var entries = new List<ConfigEntry>();
        for (var at = 0; at < texts.Count; at++)
        {
            var place = string.Create(CultureInfo.InvariantCulture, $"config_entries.bootstrap[{at}]");
            if (!ConfigEntryText.TryReadKind(texts[at], out var kind, out var fault))
            {
                problems.Add(new($"{place}: {fault}", "config_entries.bootstrap"));
            }
            else if (Read(ConfigEntryKinds.Get(kind), texts[at], out fault) is { } entry)
            {
                entries.Add(entry);
            }
            else
            {
                problems.Add(new($"{place}: {fault}", "config_entries.bootstrap"));
            }
        }

        return entries;
    }

    private static ConfigEntry? Read(ConfigEntryKind kind, ObjectNode text, out string? fault)
    {
        if (!ConfigEntryText.TryRead(kind, text, out var entry, out fault))
        {
            return null;
        }

        var normalized = kind.Normalize(entry);
        fault = kind.Validate(normalized);
        return fault is null ? normalized : null;
    }
}
