namespace Praetor.Foundation.Decoding;

/// <summary>
/// Tells Praetor.Generators to implement <see cref="IShapedRecord"/> for a record that also has codecs.
/// </summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class ShapedRecordAttribute : Attribute;

/// <summary>A record that <see cref="WeakDecoder"/> can read.</summary>
public interface IShapedRecord
{
    /// <summary>The fields that a text may set.</summary>
    static abstract RecordShape Shape { get; }
}

/// <summary>What kind of value is expected at a place.</summary>
public abstract record ValueShape
{
    public static readonly ValueShape Text = new TextShape();
    public static readonly ValueShape Boolean = new BooleanShape();
    public static readonly ValueShape Real = new RealShape();
    public static readonly ValueShape Duration = new DurationShape();
    public static readonly ValueShape Time = new TimeShape();

    /// <summary>Any value; it is kept as it is.</summary>
    public static readonly ValueShape Untyped = new UntypedShape();

    public static ValueShape Whole(long min, ulong max) => new WholeShape(min, max);

    public static ValueShape CreateList(ValueShape element) => new ListShape(element);

    public static ValueShape CreateMap(ValueShape element) => new MapShape(element);
}

/// <summary>A record with the fields that a text may set.</summary>
public sealed record RecordShape(IReadOnlyList<FieldShape> Fields) : ValueShape
{
    /// <summary>Returns the field that a key names, or null.</summary>
    public FieldShape? Find(string key) => Fields.FirstOrDefault(field => field.IsNamed(key));
}

/// <summary>A field of a record.</summary>
/// <param name="Value">What it holds.</param>
/// <param name="Name">Its name in msgpack.</param>
/// <param name="Aliases">Further names that texts may use.</param>
public sealed record FieldShape(ValueShape Value, string Name, params string[] Aliases)
{
    /// <summary>
    /// Whether a key names this field. The comparison ignores case and underscores, because handwritten files use names
    /// such as <c>mesh_gateway</c>.
    /// </summary>
    public bool IsNamed(string key)
    {
        var joined = key.Replace("_", "", StringComparison.Ordinal);
        return string.Equals(joined, Name, StringComparison.OrdinalIgnoreCase)
            || Aliases.Contains(key, StringComparer.OrdinalIgnoreCase);
    }
}

internal sealed record TextShape : ValueShape;

internal sealed record BooleanShape : ValueShape;

internal sealed record RealShape : ValueShape;

internal sealed record DurationShape : ValueShape;

internal sealed record TimeShape : ValueShape;

internal sealed record UntypedShape : ValueShape;

internal sealed record WholeShape(long Min, ulong Max) : ValueShape
{
    /// <summary>Go's name of the type, for errors.</summary>
    public string GoType => Min < 0 ? "int" : "uint";
}

internal sealed record ListShape(ValueShape Element) : ValueShape;

internal sealed record MapShape(ValueShape Element) : ValueShape;
