namespace Praetor.Generators;

/// <summary>
/// The generator's model of a record. It must have value equality, so that the incremental pipeline can skip unchanged
/// records.
/// </summary>
internal sealed record RecordModel(
    string Namespace,
    string Name,
    bool IsWire,
    bool IsJson,
    bool IsFilter,
    bool IsShaped,
    string GoType,
    bool DecodesItself,
    bool IgnoresUnknown,
    EquatableList<string> Ignores,
    EquatableList<FieldModel> Fields,
    EquatableList<FieldModel> JsonFields
);

/// <summary>One property of a record, its own or a base record's.</summary>
internal sealed record FieldModel(string Property, string WireName, TypeModel Type, WireRules Wire, JsonRules Json)
{
    /// <summary>The containing property if this field is inlined from a nested record, and otherwise empty.</summary>
    public string Owner { get; init; } = "";

    /// <summary>The name that JSON is written with, where its case differs from that in msgpack.</summary>
    public string? JsonSpelling { get; init; }

    /// <summary>Whether filter expressions cannot select it.</summary>
    public bool IsFilterIgnored { get; init; }

    /// <summary>The property that filter expressions read instead of this one, or null.</summary>
    public string? FilterValue { get; init; }

    /// <summary>The C# expression of its value.</summary>
    public string Value => GetValue("this");

    /// <summary>The C# expression of its value in another record of the same type.</summary>
    public string GetValue(string record) =>
        Owner.Length == 0 ? $"{record}.{Property}" : $"{record}.{Owner}.{Property}";

    /// <summary>The C# statement that gives it a value while the record is constructed.</summary>
    public string Assign(string value) =>
        Owner.Length == 0
            ? $"this.{Property} = {value};"
            : $"this.{Owner} = this.{Owner} with {{ {Property} = {value} }};";
}

/// <summary>How a property is encoded in msgpack.</summary>
internal sealed record WireRules(bool Ignore, bool OmitEmpty, string? Codec);

/// <summary>How a property is encoded in JSON.</summary>
internal sealed record JsonRules(
    bool Ignore,
    bool OmitEmpty,
    string GoType,
    string Duration,
    EquatableList<string> Aliases,
    EquatableList<string> InlinedAliases
);

/// <summary>A property's type, as far as codecs care.</summary>
/// <param name="Kind">Which form it has.</param>
/// <param name="Name">Its C# name, in full, with <c>?</c> where null is allowed.</param>
/// <param name="IsNullable">Whether it may be null.</param>
/// <param name="Element">The element type of a list, a map or a nullable value.</param>
internal sealed record TypeModel(TypeKindModel Kind, string Name, bool IsNullable, TypeModel? Element);

internal enum TypeKindModel
{
    Text,
    Boolean,
    Nullable,
    Signed32,
    Unsigned32,
    Signed64,
    Unsigned64,
    Real32,
    Real,
    Duration,
    Time,
    Key,
    Bytes,
    Untyped,
    Record,
    List,
    Map,
}
