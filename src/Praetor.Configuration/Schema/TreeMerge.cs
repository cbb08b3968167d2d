using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Schema;

/// <summary>
/// Merges objects whose keys are not declared: key by key, objects recursively, later values winning.
/// </summary>
internal static class TreeMerge
{
    /// <summary>Merges the objects of two files. A later list replaces an earlier list.</summary>
    public static ObjectNode Merge(ObjectNode earlier, ObjectNode later) => Merge(earlier, later, joinsLists: false);

    /// <summary>Merges repeated blocks as if they were one block, which keeps all lists and nested blocks.</summary>
    public static ObjectNode Join(ObjectNode earlier, ObjectNode later) => Merge(earlier, later, joinsLists: true);

    private static ObjectNode Merge(ObjectNode earlier, ObjectNode later, bool joinsLists)
    {
        var entries = new List<ObjectEntry>(earlier.Entries);
        foreach (var entry in later.Entries)
        {
            var at = entries.FindIndex(existing => existing.Key == entry.Key);
            if (at < 0)
            {
                entries.Add(entry);
            }
            else if (entries[at].Value is ObjectNode below && entry.Value is ObjectNode above)
            {
                entries[at] = entry with { Value = Merge(below, above, joinsLists) };
            }
            else if (joinsLists && entries[at].Value is ListNode first && entry.Value is ListNode second)
            {
                entries[at] = entry with { Value = first with { Items = [.. first.Items, .. second.Items] } };
            }
            else
            {
                entries[at] = entry;
            }
        }

        return earlier with
        {
            Entries = entries,
        };
    }
}
