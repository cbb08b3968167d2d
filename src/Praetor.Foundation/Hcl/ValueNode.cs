using System.Globalization;

namespace Praetor.Foundation.Hcl;

/// <summary>A position in a text. Lines and columns start at 1, and columns count UTF-16 code units.</summary>
public readonly record struct TextPosition(int Line, int Column)
{
    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Line}:{Column}");
}

/// <summary>
/// A value from HCL or JSON, with its position. Both formats use this tree, so that they can share a decoder. The only
/// difference is that HCL wraps every object in a list.
/// </summary>
public abstract record ValueNode(TextPosition Position)
{
    /// <summary>
    /// How a file spells this number or boolean, such as <c>1.10</c>. Null for other values, and for request bodies.
    /// </summary>
    public string? Literal { get; init; }

    /// <summary>The Go type a generic decoder would give this value: part of Consul's error texts.</summary>
    public abstract string GoType { get; }

    /// <summary>The Go kind of that type: part of Consul's error texts.</summary>
    public virtual string GoKind => GoType;
}

/// <summary>One member of an object. Keys may repeat; the order is that of the text.</summary>
public sealed record ObjectEntry(string Key, TextPosition Position, ValueNode Value)
{
    /// <summary>Whether this member of HCL replaced an earlier one with its key, even one with the same value.</summary>
    public bool IsRepeated { get; init; }
}

public sealed record ObjectNode(TextPosition Position, IReadOnlyList<ObjectEntry> Entries) : ValueNode(Position)
{
    /// <summary>An object without members.</summary>
    public static ObjectNode Empty { get; } = new(default, []);

    /// <summary>
    /// The first member of HCL that replaced a different value of its key. <see cref="Entries"/> lacks the earlier
    /// value.
    /// </summary>
    public ObjectEntry? FirstReplacement { get; init; }

    /// <inheritdoc/>
    public override string GoType => "map[string]interface {}";

    /// <inheritdoc/>
    public override string GoKind => "map";

    /// <summary>The last member of that name, ignoring case, or null.</summary>
    public ValueNode? Find(string key)
    {
        for (var at = Entries.Count - 1; at >= 0; at--)
        {
            if (string.Equals(Entries[at].Key, key, StringComparison.OrdinalIgnoreCase))
            {
                return Entries[at].Value;
            }
        }

        return null;
    }
}

public sealed record ListNode(TextPosition Position, IReadOnlyList<ValueNode> Items) : ValueNode(Position)
{
    /// <summary>
    /// Whether the parser built this list from blocks with the same name. False for a list in brackets.
    /// </summary>
    public bool IsBlocks { get; init; }

    /// <inheritdoc/>
    public override string GoType =>
        Items.Count > 0 && Items.All(item => item is ObjectNode) ? "[]map[string]interface {}" : "[]interface {}";

    /// <inheritdoc/>
    public override string GoKind => "slice";
}

public sealed record TextNode(TextPosition Position, string Text) : ValueNode(Position)
{
    /// <inheritdoc/>
    public override string GoType => "string";
}

/// <summary>A number. HCL distinguishes integers from floating-point numbers, and JSON does not.</summary>
/// <param name="Value">
/// The number; whole numbers beyond 2^53 lose digits here and keep them in <paramref name="Whole"/>.
/// </param>
/// <param name="Whole">The value of an HCL integer. Null for other numbers, including all JSON numbers.</param>
public sealed record NumberNode(TextPosition Position, double Value, long? Whole) : ValueNode(Position)
{
    /// <inheritdoc/>
    public override string GoType => Whole is null ? "float64" : "int";
}

public sealed record TruthNode(TextPosition Position, bool Value) : ValueNode(Position)
{
    /// <inheritdoc/>
    public override string GoType => "bool";
}

/// <summary>JSON's null: the same as leaving the member out.</summary>
public sealed record NullNode(TextPosition Position) : ValueNode(Position)
{
    /// <inheritdoc/>
    public override string GoType => "<nil>";
}
