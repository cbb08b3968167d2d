using Praetor.Templates.Functions;

namespace Praetor.Templates.Values;

#pragma warning disable CA1720 // The members are types, and have the names that Go gives them.

/// <summary>
/// The kinds of Go's reflect package that occur in templates. The kind of a type determines what a template can do with
/// its values.
/// </summary>
public enum GoKind
{
    /// <summary>Go's <c>interface {}</c>. Only parameters, elements and fields have this kind.</summary>
    Any,

    /// <summary>The value is a C# <c>bool</c>.</summary>
    Bool,

    /// <summary>The value is an <c>nint</c> (Go's <c>int</c>) or a <c>long</c> (<c>int64</c>).</summary>
    Signed,

    /// <summary>The value is a <c>ulong</c> (Go's <c>uint64</c>) or a <c>byte</c> (<c>uint8</c>).</summary>
    Unsigned,

    /// <summary>The value is a C# <c>double</c>.</summary>
    Float,

    /// <summary>The value is a string as <see cref="Foundation.Text.GoString"/> defines it.</summary>
    String,

    /// <summary>The value is a <see cref="GoList"/>.</summary>
    List,

    /// <summary>The value is a <see cref="GoMap"/>.</summary>
    Map,

    /// <summary>
    /// The value is a <see cref="GoStruct"/>, or a <see cref="GoNamed"/> if the type has only methods.
    /// </summary>
    Struct,

    /// <summary>A pointer to a struct, which is represented in the same way as the struct.</summary>
    Pointer,

    /// <summary>The value is a <see cref="GoChannel"/>.</summary>
    Channel,
}

/// <summary>A field of a struct, with the name that templates use for it.</summary>
public sealed record GoField(string Name, GoType Type);

/// <summary>
/// The Go type of a value. Types are visible in templates, because arguments are not converted, and because errors and
/// <c>%T</c> print the names of types. Two types are equal if their names are equal.
/// </summary>
/// <param name="Name">The name as Go prints it, such as <c>[]string</c> or <c>*dependency.Node</c>.</param>
/// <param name="Kind">Determines what a template can do with values of this type.</param>
public sealed record GoType(string Name, GoKind Kind)
{
    /// <summary>The type that accepts every value, including null.</summary>
    public static readonly GoType Any = new("interface {}", GoKind.Any);

    /// <summary>The type of a C# <c>bool</c>.</summary>
    public static readonly GoType Bool = new("bool", GoKind.Bool);

    /// <summary>The type of a C# <c>nint</c>, and of integer literals.</summary>
    public static readonly GoType Int = new("int", GoKind.Signed);

    /// <summary>The type of a C# <c>long</c>.</summary>
    public static readonly GoType Int64 = new("int64", GoKind.Signed);

    /// <summary>The type of a C# <c>byte</c>, which results from indexing a string.</summary>
    public static readonly GoType Uint8 = new("uint8", GoKind.Unsigned);

    /// <summary>The type of a C# <c>ulong</c>.</summary>
    public static readonly GoType Uint64 = new("uint64", GoKind.Unsigned);

    /// <summary>The type of a C# <c>double</c>.</summary>
    public static readonly GoType Float64 = new("float64", GoKind.Float);

    /// <summary>The type of a C# <c>string</c>.</summary>
    public static readonly GoType String = new("string", GoKind.String);

    /// <summary>Go's <c>[]string</c>, which is a different type from <see cref="AnyList"/>.</summary>
    public static readonly GoType StringList = CreateList(String);

    /// <summary>Go's <c>[]interface {}</c>, the type of JSON arrays.</summary>
    public static readonly GoType AnyList = CreateList(Any);

    /// <summary>Go's <c>map[string]interface {}</c>, the type of JSON objects.</summary>
    public static readonly GoType AnyMap = CreateMap(String, Any);

    /// <summary>The element type of a list, a map or a channel. It is null for other kinds.</summary>
    public GoType? Element { get; private init; }

    /// <summary>The key type of a map. It is null for other kinds.</summary>
    public GoType? Key { get; private init; }

    /// <summary>The type from which <see cref="Named"/> created this type. It is null for all other types.</summary>
    public GoType? Underlying { get; private init; }

    /// <summary>The fields of a struct or of a pointer to a struct, in the order in which they are printed.</summary>
    public IReadOnlyList<GoField> Fields { get; init; } = [];

    /// <summary>
    /// The methods of the type. Each method receives the value as its first argument. A method named <c>String</c>
    /// determines how the value is printed.
    /// </summary>
    public FunctionSet? Methods { get; init; }

    /// <summary>
    /// Returns the value that is written to JSON in place of a value of this type, like Go's <c>MarshalJSON</c>. If
    /// this property is null, the kind determines the JSON. The function is not called for a nil pointer.
    /// </summary>
    public Func<GoObject, object?>? JsonForm { get; init; }

    /// <summary>Whether <c>nil</c> is a value of this type.</summary>
    public bool CanBeNil => Kind is GoKind.Any or GoKind.List or GoKind.Map or GoKind.Pointer or GoKind.Channel;

    /// <summary>The zero value, which a map with elements of this type returns for a missing key.</summary>
    public object? Zero =>
        Kind switch
        {
            GoKind.List => new GoList(this, null),
            GoKind.Map => new GoMap(this, null),
            GoKind.Pointer => new GoStruct(this, null),
            GoKind.Struct => new GoStruct(this, [.. Fields.Select(static it => it.Type.Zero)]),
            GoKind.Bool => FromScalar(false),
            GoKind.String => FromScalar(""),
            GoKind.Float => FromScalar(0.0),
            GoKind.Signed or GoKind.Unsigned => FromInteger(0),
            _ => null,
        };

    /// <summary>The slice type <c>[]element</c>.</summary>
    public static GoType CreateList(GoType element) => new($"[]{element}", GoKind.List) { Element = element };

    /// <summary>The type <c>map[key]element</c>.</summary>
    public static GoType CreateMap(GoType key, GoType element) =>
        new($"map[{key}]{element}", GoKind.Map) { Key = key, Element = element };

    /// <summary>The type <c>&lt;-chan element</c>.</summary>
    public static GoType CreateChannel(GoType element) =>
        new($"<-chan {element}", GoKind.Channel) { Element = element };

    /// <summary>
    /// Creates a distinct type with the same values as this type, as <c>type Tags []string</c> does in Go.
    /// </summary>
    public GoType Named(string name, FunctionSet? methods = null) =>
        this with
        {
            Name = name,
            Underlying = this,
            Methods = methods,
        };

    /// <summary>Whether a parameter of this type accepts a value of the other type.</summary>
    public bool Accepts(GoType other) =>
        Kind == GoKind.Any
        || this == other
        || (Kind is GoKind.List or GoKind.Map && (this == other.Underlying || Underlying == other));

    /// <inheritdoc/>
    public bool Equals(GoType? other) => Name == other?.Name;

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Name);

    /// <summary>Returns the name of the type, for error messages.</summary>
    public override string ToString() => Name;

    /// <summary>
    /// Converts an integer to this type. A value that does not fit wraps around, as in Go's conversions.
    /// </summary>
    internal object FromInteger(Int128 value) =>
        FromScalar(
            (Underlying ?? this).Name switch
            {
                "int" => (object)unchecked((nint)value),
                "int64" => (object)unchecked((long)value),
                "uint8" => (object)unchecked((byte)value),
                _ => (object)unchecked((ulong)value),
            }
        );

    internal object FromScalar(object value) => Underlying is null ? value : new GoNamed(this, value);
}
