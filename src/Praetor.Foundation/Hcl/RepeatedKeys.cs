using Praetor.Foundation.Decoding;

namespace Praetor.Foundation.Hcl;

/// <summary>
/// Finds a key that a file sets to two different values, of which a decoder would keep only the last. That happens, for
/// example, when two files are joined into one.
/// </summary>
/// <param name="isMerged">Whether the decoder merges the blocks with this key into one object.</param>
/// <param name="isCollected">Whether the decoder uses every value of this member if an object repeats it.</param>
public sealed class RepeatedKeys(Func<string, bool> isMerged, Func<ObjectEntry, bool> isCollected)
{
    /// <summary>The rules for a decoder that uses every repeated block and list, and so can lose only a single value.</summary>
    public static RepeatedKeys OfSingleValues { get; } =
        new(isMerged: static _ => false, isCollected: static it => it.Value is ListNode or ObjectNode);

    /// <summary>Returns a sentence about the first such key, or null.</summary>
    public string? Validate(ObjectNode root) =>
        Find(root) is { } entry ? $"At {entry.Position}: {entry.Key}: set more than once, with different values" : null;

    private ObjectEntry? Find(ObjectNode root)
    {
        // Not recursive, because JSON may be nested deeply.
        var pending = new Queue<(string Key, ValueNode Value)>([("", root)]);
        while (pending.TryDequeue(out var next))
        {
            IReadOnlyList<ValueNode> values = [next.Value];
            if (next.Value is ListNode list)
            {
                values = list.Items;
                if (!isMerged(next.Key) || !values.All(static it => it is ObjectNode))
                {
                    values.ToList().ForEach(it => pending.Enqueue(("", it)));
                    continue;
                }
            }

            var blocks = values.OfType<ObjectNode>().ToList();
            if (FindAmong(blocks) is { } repeated)
            {
                return repeated;
            }

            blocks.SelectMany(static it => it.Entries).ToList().ForEach(it => pending.Enqueue((it.Key, it.Value)));
        }

        return null;
    }

    private ObjectEntry? FindAmong(List<ObjectNode> blocks)
    {
        var first = new Dictionary<string, ValueNode>(StringComparer.Ordinal);
        return blocks.Select(static it => it.FirstReplacement).FirstOrDefault(static it => it is not null)
            ?? blocks
                .SelectMany(static it => it.Entries)
                .FirstOrDefault(it =>
                    !isCollected(it)
                    && !first.TryAdd(it.Key, it.Value)
                    && GoValue.Show(first[it.Key]) != GoValue.Show(it.Value)
                );
    }
}
