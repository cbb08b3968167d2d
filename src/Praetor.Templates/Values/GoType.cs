using Praetor.Templates.Functions;

namespace Praetor.Templates.Values;

#pragma warning disable CA1720 // The members are types, and have the names that Go gives them.

/// <summary>
/// What the language can do with the values of a type: the kinds of Go's reflect package that templates meet.
/// </summary>
public enum GoKind
{
    /// <summary><c>interface {}</c>: only of parameters, elements and fields.</summary>
    Any,

    /// <summary>Held as a C# <c>bool</c>.</summary>
    Bool,

    /// <summary>Held as <c>nint</c> (Go's <c>int</c>) or <c>long</c> (<c>int64</c>).</summary>
    Signed,

    /// <summary>Held as <c>ulong</c> (<c>uint64</c>) or <c>byte</c> (<c>uint8</c>).</summary>
    Unsigned,

    /// <summary>Held as a C# <c>double</c>.</summary>
    Float,

    /// <summary>Held as a <see cref="Foundation.Text.GoString"/>.</summary>
    String,

    /// <summary>Held as a <see cref="GoList"/>.</summary>
    List,

    /// <summary>Held as a <see cref="GoMap"/>.</summary>
    Map,

    /// <summary>Held as a <see cref="GoStruct"/>, or as a <see cref="GoNamed"/> if it has methods only.</summary>
    Struct,

    /// <summary>A pointer to a struct, held as the struct is.</summary>
    Pointer,

    /// <summary>Held as a <see cref="GoChannel"/>.</summary>
    Channel,
}

/// <summary>A field of a struct, under its name in templates.</summary>
public sealed record GoField(string Name, GoType Type);

/// <summary>
/// The Go type of a value. Templates see types: arguments are not converted, and errors and <c>%T</c> name them. Types
/// with equal names are equal.
/// </summary>
/// <param name="Name">As Go prints it: <c>[]string</c>, <c>*dependency.Node</c>.</param>
/// <param name="Kind">What the language can do with its values.</param>
public sealed record GoType(string Name, GoKind Kind)
{
    /// <summary>Takes every value, and null.</summary>
    public static readonly GoType Any = new("interface {}", GoKind.Any);

    /// <summary>The type of a C# <c>bool</c>.</summary>
    public static readonly GoType Bool = new("bool", GoKind.Bool);

    /// <summary>The type of a C# <c>nint</c>, and of integer literals.</summary>
    public static readonly GoType Int = new("int", GoKind.Signed);

    /// <summary>The type of a C# <c>long</c>.</summary>
    public static readonly GoType Int64 = new("int64", GoKind.Signed);

    /// <summary>The type of a C# <c>byte</c>, which indexing a string gives.</summary>
    public static readonly GoType Uint8 = new("uint8", GoKind.Unsigned);

    /// <summary>The type of a C# <c>ulong</c>.</summary>
    public static readonly GoType Uint64 = new("uint64", GoKind.Unsigned);

    /// <summary>The type of a C# <c>double</c>.</summary>
    public static readonly GoType Float64 = new("float64", GoKind.Float);

    /// <summary>The type of a C# <c>string</c>.</summary>
    public static readonly GoType String = new("string", GoKind.String);

    /// <summary>Go's <c>[]string</c>, which is no list of anything.</summary>
    public static readonly GoType StringList = ListOf(String);

    /// <summary>Go's <c>[]interface {}</c>, as JSON's arrays are.</summary>
    public static readonly GoType AnyList = ListOf(Any);

    /// <summary>Go's <c>map[string]interface {}</c>, as JSON's objects are.</summary>
    public static readonly GoType AnyMap = MapOf(String, Any);

    /// <summary>Of a list, a map or a channel; otherwise null.</summary>
    public GoType? Element { get; private init; }

    /// <summary>Of a map; otherwise null.</summary>
    public GoType? Key { get; private init; }

    /// <summary>The type that <see cref="Named"/> was called on; otherwise null.</summary>
    public GoType? Underlying { get; private init; }

    /// <summary>Of a struct or a pointer to one, in the order in which they print.</summary>
    public IReadOnlyList<GoField> Fields { get; init; } = [];

    /// <summary>
    /// Each gets the value as its first argument. One called <c>String</c> decides how the value prints.
    /// </summary>
    public FunctionSet? Methods { get; init; }

    /// <summary>
    /// Gives the value that JSON writes in place of a value of this type, as Go's <c>MarshalJSON</c> decides; null if
    /// its kind decides. It is not called for a nil pointer.
    /// </summary>
    public Func<GoObject, object?>? JsonForm { get; init; }

    /// <summary>Whether <c>nil</c> is a value of it.</summary>
    public bool CanBeNil => Kind is GoKind.Any or GoKind.List or GoKind.Map or GoKind.Pointer or GoKind.Channel;

    /// <summary>What a missing key of a map with such elements gives.</summary>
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
    public static GoType ListOf(GoType element) => new($"[]{element}", GoKind.List) { Element = element };

    /// <summary>The type <c>map[key]element</c>.</summary>
    public static GoType MapOf(GoType key, GoType element) =>
        new($"map[{key}]{element}", GoKind.Map) { Key = key, Element = element };

    /// <summary>The type <c>&lt;-chan element</c>.</summary>
    public static GoType ChannelOf(GoType element) => new($"<-chan {element}", GoKind.Channel) { Element = element };

    /// <summary>A type of its own with the values of this one, as <c>type Tags []string</c> declares it.</summary>
    public GoType Named(string name, FunctionSet? methods = null) =>
        this with
        {
            Name = name,
            Underlying = this,
            Methods = methods,
        };

    /// <summary>Whether a parameter of this type takes a value of the other.</summary>
    public bool Accepts(GoType other) =>
        Kind == GoKind.Any
        || this == other
        || (Kind is GoKind.List or GoKind.Map && (this == other.Underlying || Underlying == other));

    /// <inheritdoc/>
    public bool Equals(GoType? other) => Name == other?.Name;

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Name);

    /// <summary>The type's name, for errors.</summary>
    public override string ToString() => Name;

    /// <summary>The value of this integer type; what does not fit wraps, as in Go's conversions.</summary>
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
