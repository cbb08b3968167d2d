namespace Praetor.Foundation.Filters;

/// <summary>
/// How filters compare values of a type. Praetor.Generators puts these together for the records of the model.
/// </summary>
public abstract class FilterType<T>
{
    /// <summary>Binds a comparison to values of this type.</summary>
    /// <returns>Whether a value matches; null if the comparison is refused, and the binding says why.</returns>
    internal abstract Func<T, bool>? Bind(FilterBinding binding);

    /// <summary>Whether lists of this type can be searched for a value.</summary>
    internal virtual bool HasEquality => false;

    /// <summary>Binds whether a value equals that of the comparison, for types with equality.</summary>
    /// <returns>Null if the comparison is refused, and the binding says why.</returns>
    internal virtual Func<T, bool>? BindEquality(FilterBinding binding) => null;
}
