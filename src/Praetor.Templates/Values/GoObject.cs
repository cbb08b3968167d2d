namespace Praetor.Templates.Values;

/// <summary>A value that carries its Go type, because no C# type implies it.</summary>
public abstract class GoObject(GoType type)
{
    /// <summary>Decides which functions take the value, and which fields and methods it has.</summary>
    public GoType Type { get; } = type;

    /// <summary>Whether it is the nil of a list, map or pointer type. JSON writes that as null.</summary>
    public virtual bool IsNil => false;
}

/// <summary>A slice, which templates cannot change.</summary>
/// <param name="type">A list type.</param>
/// <param name="items">Values of the element type; null for nil.</param>
public sealed class GoList(GoType type, IReadOnlyList<object?>? items) : GoObject(type)
{
    /// <summary>Empty if the list is nil.</summary>
    public IReadOnlyList<object?> Items => items ?? [];

    /// <inheritdoc/>
    public override bool IsNil => items is null;
}

/// <summary>A map, which functions may change.</summary>
public sealed class GoMap : GoObject
{
    private readonly bool _isNil;

    /// <param name="type">A map type.</param>
    /// <param name="entries">The entries, or null for a nil map. If keys repeat, the last entry wins.</param>
    public GoMap(GoType type, IEnumerable<(object Key, object? Value)>? entries)
        : base(type)
    {
        _isNil = entries is null;
        foreach (var (key, value) in entries ?? [])
        {
            Entries[key] = value;
        }
    }

    /// <summary>The entries sorted by key. Printing and <c>range</c> use this order.</summary>
    public SortedDictionary<object, object?> Entries { get; } = new(GoValues.KeyOrder);

    /// <inheritdoc/>
    public override bool IsNil => _isNil && Entries.Count == 0;
}

/// <summary>A struct, or a pointer to one.</summary>
/// <param name="type">A struct or pointer type.</param>
/// <param name="values">One for each of the type's fields; null for a nil pointer.</param>
public sealed class GoStruct(GoType type, IReadOnlyList<object?>? values) : GoObject(type)
{
    /// <summary>In the order of the type's fields; empty for a nil pointer.</summary>
    public IReadOnlyList<object?> Values => values ?? [];

    /// <inheritdoc/>
    public override bool IsNil => values is null;

    /// <summary>Gets a field's value. Returns false if there is no such field or the pointer is nil.</summary>
    public bool TryGet(string field, out object? value)
    {
        for (var at = 0; at < Values.Count; at++)
        {
            if (Type.Fields[at].Name == field)
            {
                value = Values[at];
                return true;
            }
        }

        value = null;
        return false;
    }
}

/// <summary>
/// A number or string of a named type, such as a duration, or a struct of which templates see only the methods, such as
/// a time.
/// </summary>
/// <param name="type">From <see cref="GoType.Named"/>, or a struct or pointer type with methods.</param>
/// <param name="value">The number or string, or whatever the methods work on.</param>
public sealed class GoNamed(GoType type, object value) : GoObject(type)
{
    /// <summary>The number or string, or whatever the methods work on.</summary>
    public object Value { get; } = value;
}

/// <summary>
/// A channel. Each item is received only once, even if several <c>range</c> actions read the channel.
/// </summary>
/// <param name="type">From <see cref="GoType.CreateChannel"/>.</param>
/// <param name="receive">Gives the next item, or null at the end.</param>
public sealed class GoChannel(GoType type, Func<object?> receive) : GoObject(type)
{
    internal IEnumerable<object> Receive()
    {
        while (receive() is { } item)
        {
            yield return item;
        }
    }
}
