using Praetor.Templates.Printing;
using Praetor.Templates.Values;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Praetor.Templates.Library.Formats;

/// <summary>Builds values from the events of YamlDotNet's parser, with the types that Go's yaml.v2 uses.</summary>
internal sealed class YamlReader(IParser parser, CancellationToken cancellationToken)
{
    public const string TagPrefix = "tag:yaml.org,2002:";

    private static readonly GoType MapType = GoType.CreateMap(GoType.Any, GoType.Any);

    // The placeholder for an anchor whose value is still being read. It detects a value that contains itself.
    private static readonly object Unfinished = new();

    private readonly Dictionary<AnchorName, object?> _anchors = [];

    // Values that aliases copy count towards the size limit, so that a short text cannot exhaust the memory.
    private readonly ValueWalk _walk = new();

    /// <summary>The value of the first document; null if there is none.</summary>
    /// <exception cref="TemplateException">The text is not valid YAML, or the value is too large.</exception>
    public static object? Read(string text, CancellationToken cancellationToken)
    {
        try
        {
#pragma warning disable RS0030 // The parser takes only a TextReader; this one reads a string.
            using var reader = new StringReader(text.TrimStart('\ufeff'));
#pragma warning restore RS0030
            var parser = new Parser(reader);
            parser.Consume<StreamStart>();
            return parser.TryConsume<DocumentStart>(out _)
                ? new YamlReader(parser, cancellationToken).ReadValue()
                : null;
        }
        catch (YamlException failure)
        {
            throw new TemplateException($"yaml: line {failure.Start.Line}: {failure.Message}");
        }
        catch (Exception failure) when (failure is InvalidOperationException or ArgumentException)
        {
            // The scanner throws these exceptions for some unclosed brackets and invalid tags.
            throw new TemplateException("yaml: the text is not well-formed");
        }
    }

    private static object? ResolveScalar(Scalar scalar)
    {
        if (scalar.Tag.IsEmpty)
        {
            return scalar.Style == ScalarStyle.Plain ? YamlScalars.Resolve(scalar.Value) : scalar.Value;
        }

        var tag = scalar.Tag.Value.Replace(TagPrefix, "!!", StringComparison.Ordinal);
        return (tag, YamlScalars.Resolve(scalar.Value)) switch
        {
            ("!!binary", _) => FormatFunctions.FromBase64(scalar.Value),
            ("!!float", nint whole) => (double)whole,
            (not ("!!null" or "!!bool" or "!!int" or "!!float"), _) => scalar.Value,
            var (_, value) when GetTag(value) == tag => value,
            var (_, value) => throw new TemplateException(
                $"yaml: cannot decode {GetTag(value)} `{scalar.Value}` as a {tag}"
            ),
        };
    }

    private static string GetTag(object? value) =>
        value switch
        {
            null => "!!null",
            bool => "!!bool",
            double => "!!float",
            string => "!!str",
            _ => "!!int",
        };

    private static void MergeInto(GoMap map, object? merged)
    {
        // If several maps are merged, the first takes precedence.
        foreach (var source in (merged as GoList)?.Items.Reverse() ?? [merged])
        {
            var entries =
                (source as GoMap)?.Entries
                ?? throw new TemplateException("yaml: map merge requires map or sequence of maps as the value");
            foreach (var (key, value) in entries)
            {
                map.Entries[key] = value;
            }
        }
    }

    private object? ReadValue()
    {
        cancellationToken.ThrowIfCancellationRequested();
        using var level = _walk.Enter();
        if (parser.TryConsume<AnchorAlias>(out var alias))
        {
            if (!_anchors.TryGetValue(alias.Value, out var known))
            {
                throw new TemplateException($"yaml: unknown anchor '{alias.Value}' referenced");
            }

            if (known == Unfinished)
            {
                throw new TemplateException($"yaml: anchor '{alias.Value}' value contains itself");
            }

            return DeepValues.Copy(known, _walk);
        }

        var node = parser.Consume<NodeEvent>();
        _anchors[node.Anchor] = Unfinished;
        return _anchors[node.Anchor] = node switch
        {
            Scalar scalar => ResolveScalar(scalar),
            SequenceStart => ReadList(),
            _ => ReadMap(),
        };
    }

    private GoList ReadList()
    {
        List<object?> items = [];
        while (!parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadValue());
        }

        return new GoList(GoType.AnyList, items);
    }

    private GoMap ReadMap()
    {
        var map = new GoMap(MapType, []);
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var isMerge = parser.Current is Scalar { Value: "<<", Style: ScalarStyle.Plain };
            var (key, value) = (ReadValue(), ReadValue());
            if (key is null or GoObject)
            {
                throw new TemplateException(GoFormat.Sprintf("yaml: invalid map key: %#v", [key]));
            }

            if (isMerge)
            {
                MergeInto(map, value);
            }
            else
            {
                map.Entries[key] = value;
            }
        }

        return map;
    }
}
