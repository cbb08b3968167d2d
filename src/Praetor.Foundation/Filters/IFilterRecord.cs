namespace Praetor.Foundation.Filters;

/// <summary>A record that filters can be applied to.</summary>
public interface IFilterRecord<TSelf>
{
    /// <summary>The fields that can be selected.</summary>
    static abstract FilterType<TSelf> FilterType { get; }
}

/// <summary>
/// Tells Praetor.Generators to implement <see cref="IFilterRecord{TSelf}"/> for a record that also has codecs.
/// </summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class FilterRecordAttribute : Attribute;

/// <summary>
/// Controls whether filters can select a property. Raft indexes are excluded even without this attribute.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FilterFieldAttribute : Attribute
{
    /// <summary>Hides the property from filters.</summary>
    public bool Ignore { get; set; }

    /// <summary>The name of a computed property of the same type, which filters read instead of this one.</summary>
    public string? Value { get; set; }
}
