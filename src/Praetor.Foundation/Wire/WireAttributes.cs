namespace Praetor.Foundation.Wire;

/// <summary>Tells Praetor.Generators to implement <see cref="IWireRecord{TSelf}"/> for a partial record.</summary>
/// <remarks>Fields of base records are flattened into the map, as Go does with embedded structs.</remarks>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class WireRecordAttribute : Attribute;

/// <summary>Tells Praetor.Generators to implement <see cref="IJsonRecord{TSelf}"/> for a partial record.</summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class JsonRecordAttribute : Attribute
{
    /// <summary>The qualified Go type name for error messages. The default is <c>structs.NAME</c>.</summary>
    public string? GoType { get; set; }

    /// <summary>
    /// Whether Consul decodes the type by a method of its own: error texts then name its fields <c>.Alias.NAME</c>.
    /// </summary>
    public bool DecodesItself { get; set; }

    /// <summary>Whether unknown members are skipped instead of rejected.</summary>
    public bool IgnoresUnknown { get; set; }

    /// <summary>Names of members that are skipped, because old clients still send them.</summary>
    public string[]? Ignores { get; set; }
}

/// <summary>Customizes the msgpack encoding of a property.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class WireFieldAttribute : Attribute
{
    /// <summary>Whether the key is left out while the value is Go's zero value.</summary>
    public bool OmitEmpty { get; set; }

    /// <summary>
    /// A class in the record's namespace whose static <c>Write</c> and <c>Read</c> replace the generated code.
    /// </summary>
    public string? Codec { get; set; }

    /// <summary>Whether the property has no msgpack form.</summary>
    public bool Ignore { get; set; }
}

/// <summary>Customizes the JSON encoding of a property.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class JsonFieldAttribute : Attribute
{
    /// <summary>The name that is written, where its case differs from that in msgpack.</summary>
    public string? Spelling { get; set; }

    /// <summary>Further names that are understood when reading.</summary>
    public string[]? Aliases { get; set; }

    /// <summary>Whether the member is left out while the value is Go's zero value, or empty.</summary>
    public bool OmitEmpty { get; set; }

    /// <summary>Whether the property has no JSON form.</summary>
    public bool Ignore { get; set; }

    /// <summary>
    /// Whether the members of the property's record are flattened into the containing object, like an embedded struct
    /// in Go.
    /// </summary>
    public bool Inline { get; set; }

    /// <summary>The properties to omit when the record is inlined.</summary>
    public string[]? Except { get; set; }

    /// <summary>Further names that are understood only where the property's record is inlined.</summary>
    public string[]? InlinedAliases { get; set; }

    /// <summary>Go's name of the type in error texts, if it does not follow from the property's.</summary>
    public string? GoType { get; set; }

    /// <summary>How a duration is written and read.</summary>
    public DurationForm Duration { get; set; }
}

/// <summary>The forms a duration takes in Consul's JSON.</summary>
public enum DurationForm
{
    /// <summary>Written and read as a number of nanoseconds.</summary>
    Number,

    /// <summary>Written as Go text, read as text or nanoseconds.</summary>
    Text,

    /// <summary>Written as a number of nanoseconds, read as text or nanoseconds.</summary>
    NumberReadsText,

    /// <summary>Written as nanoseconds; read as text or a number, where a value below 1000 counts as seconds.</summary>
    LockDelay,
}
