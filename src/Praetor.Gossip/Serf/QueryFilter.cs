using System.Buffers;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>
/// Selects the members that a query is for: by name, or by a regular expression for the value of a tag. Expressions are
/// matched without backtracking, so that none takes long.
/// </summary>
internal static class QueryFilter
{
    private const byte Nodes = 0;
    private const byte Tag = 1;

    /// <summary>Serf's size limit for a whole query, so no valid query has a longer expression.</summary>
    private const int ExpressionLengthMax = 1024;

    /// <summary>Encodes the filters for these node names and tags. Returns null if there are no filters.</summary>
    public static IReadOnlyList<byte[]>? Encode(IReadOnlyList<string>? nodes, IReadOnlyDictionary<string, string>? tags)
    {
        List<byte[]> filters = [.. (tags ?? WireMap<string>.Empty).Select(tag => EncodeTagFilter(tag.Key, tag.Value))];
        if (nodes is not null)
        {
            filters.Add(EncodeNodeFilter(nodes));
        }

        return filters.Count > 0 ? filters : null;
    }

    /// <summary>Encodes a filter that selects the nodes with these names.</summary>
    public static byte[] EncodeNodeFilter(IReadOnlyList<string> names)
    {
        var output = new ArrayBufferWriter<byte>(64);
        output.Write([Nodes]);
        var writer = new MsgPackWriter(output);
        MsgPackCollections.WriteList(ref writer, names, SerfPushPull.WriteName);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Encodes a filter that selects members by the value of a tag. A missing tag counts as empty.</summary>
    /// <param name="tag">The tag's name.</param>
    /// <param name="expression">A regular expression that is found anywhere in its value.</param>
    public static byte[] EncodeTagFilter(string tag, string expression)
    {
        var output = new ArrayBufferWriter<byte>(64);
        output.Write([Tag]);
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(2);
        writer.WriteString("Expr");
        writer.WriteString(expression);
        writer.WriteString("Tag");
        writer.WriteString(tag);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>
    /// Whether all filters of a query match a member. Returns false if the tag filters together exceed the size limit
    /// of a query.
    /// </summary>
    public static bool AllFit(IReadOnlyList<byte[]> filters, string name, IReadOnlyDictionary<string, string> tags) =>
        filters.Sum(static filter => filter is [Tag, ..] ? filter.Length : 0) <= ExpressionLengthMax
        && filters.All(filter => Fits(filter, name, tags));

    /// <summary>Whether a filter matches a member; a malformed filter matches none.</summary>
    public static bool Fits(ReadOnlySpan<byte> filter, string name, IReadOnlyDictionary<string, string> tags)
    {
        if (filter.IsEmpty)
        {
            return false;
        }

        try
        {
            var reader = new MsgPackReader(filter[1..]);
            return filter[0] switch
            {
                Nodes => MsgPackCollections
                    .ReadList(ref reader, static (ref r) => r.ReadString())
                    ?.Contains(name, StringComparer.Ordinal)
                    ?? false,
                Tag => FitsTag(ref reader, tags),
                _ => false,
            };
        }
        catch (WireFormatException)
        {
            return false;
        }
    }

    private static bool FitsTag(ref MsgPackReader reader, IReadOnlyDictionary<string, string> tags)
    {
        var (tag, expression) = ("", "");
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            switch (reader.ReadString())
            {
                case "Expr":
                    expression = reader.ReadString();
                    break;
                case "Tag":
                    tag = reader.ReadString();
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        return expression.Length <= ExpressionLengthMax
            && GoPattern.TryRead(expression, out var pattern, out _)
            && pattern.IsMatch(tags.GetValueOrDefault(tag, ""));
    }
}
