using System.Text;
using System.Text.Json;
using Praetor.Foundation.Wire;

namespace Praetor.Foundation.Hcl;

/// <summary>
/// Reads a JSON document into the neutral tree, in which configuration is decoded. Errors have Go's text
/// (encoding/json), since Consul passes those on to users.
/// </summary>
public static class JsonTree
{
    private static readonly JsonReaderOptions Reading = new() { MaxDepth = GoJsonGrammar.MaxDepth };

    /// <summary>Reads a whole text that holds one object, or null.</summary>
    /// <param name="text">The text.</param>
    /// <param name="node">The object; an empty one for null.</param>
    /// <param name="error">Go's error text; empty otherwise.</param>
    public static bool TryRead(string text, out ObjectNode node, out string error, bool allowsTrailingCommas = false)
    {
        node = ObjectNode.Empty;
        error = "";
        try
        {
            var utf8 = Encoding.UTF8.GetBytes(text);
            GoJsonGrammar.CheckDocument(utf8, allowsTrailingCommas);
            var reader = new Utf8JsonReader(utf8, Reading with { AllowTrailingCommas = allowsTrailingCommas });
            reader.Read();
            if (reader.TokenType == JsonTokenType.Null)
            {
                return true;
            }

            var value = Value(ref reader, new Positions(utf8) { IsFile = true });
            node = value as ObjectNode ?? throw JsonFormatException.Mismatch(Kind(value), node.GoType);
            return true;
        }
        catch (JsonFormatException wrong)
        {
            error = wrong.Message;
            return false;
        }
    }

    /// <summary>Reads the first value of a text; what follows it is ignored, as Go's decoder of streams does.</summary>
    /// <exception cref="JsonFormatException">There is none, or it breaks JSON's grammar.</exception>
    public static ValueNode ReadFirst(ReadOnlySpan<byte> utf8)
    {
        var text = GoJsonGrammar.FirstValue(utf8);
        var reader = new Utf8JsonReader(text, Reading);
        reader.Read();
        return Value(ref reader, new Positions(text.ToArray()));
    }

    private static string Kind(ValueNode value) =>
        value switch
        {
            ListNode => "array",
            TextNode => "string",
            NumberNode => "number",
            _ => "bool",
        };

    private static ValueNode Value(ref Utf8JsonReader reader, Positions positions)
    {
        var position = positions.Locate(reader.TokenStartIndex);
        var isSpelled = reader.TokenType is JsonTokenType.Number or JsonTokenType.True or JsonTokenType.False;
        var literal = isSpelled && positions.IsFile ? Encoding.UTF8.GetString(reader.ValueSpan) : null;
        return reader.TokenType switch
        {
            JsonTokenType.StartObject => Object(ref reader, position, positions),
            JsonTokenType.StartArray => List(ref reader, position, positions),
            JsonTokenType.String => new TextNode(position, JsonText.Read(ref reader)),
            JsonTokenType.Number => new NumberNode(position, Number(ref reader), null) { Literal = literal },
            JsonTokenType.Null => new NullNode(position),
            var token => new TruthNode(position, token == JsonTokenType.True) { Literal = literal },
        };
    }

    private static ObjectNode Object(ref Utf8JsonReader reader, TextPosition position, Positions positions)
    {
        var entries = new List<ObjectEntry>();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var keyPosition = positions.Locate(reader.TokenStartIndex);
            var key = JsonText.Read(ref reader);
            reader.Read();
            entries.Add(new ObjectEntry(key, keyPosition, Value(ref reader, positions)));
        }

        return new ObjectNode(position, entries);
    }

    private static ListNode List(ref Utf8JsonReader reader, TextPosition position, Positions positions)
    {
        var items = new List<ValueNode>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            items.Add(Value(ref reader, positions));
        }

        return new ListNode(position, items);
    }

    private static double Number(ref Utf8JsonReader reader) =>
        reader.TryGetDouble(out var value) && double.IsFinite(value)
            ? value
            : throw JsonFormatException.Mismatch("number " + Encoding.UTF8.GetString(reader.ValueSpan), "float64");

    /// <summary>Converts byte offsets to lines and columns. The offsets must not decrease.</summary>
    private sealed class Positions(byte[] utf8)
    {
        private int _line = 1;
        private int _column = 1;
        private int _offset;

        /// <summary>Whether the text is a file, and not a request body.</summary>
        public bool IsFile { get; init; }

        public TextPosition Locate(long offset)
        {
            var passed = utf8.AsSpan(_offset, (int)offset - _offset);
            if (passed.LastIndexOf((byte)'\n') is >= 0 and var lineEnd)
            {
                _line += passed.Count((byte)'\n');
                _column = 1;
                passed = passed[(lineEnd + 1)..];
            }

            _column += Encoding.UTF8.GetCharCount(passed);
            _offset = (int)offset;
            return new TextPosition(_line, _column);
        }
    }
}
