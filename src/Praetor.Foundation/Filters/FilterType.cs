namespace Praetor.Foundation.Filters;

/// <summary>
/// How filters compare values of a type. Praetor.Generators puts these together for the records of the model.
/// </summary>
public abstract class FilterType<T>
{
    /// <summary>Binds a comparison to values of this type.</summary>
    /// <returns>The predicate, or null if the comparison is invalid. The binding then has the error.</returns>
    internal abstract Func<T, bool>? Bind(FilterBinding binding);

    /// <summary>Whether lists of this type can be searched for a value.</summary>
    internal virtual bool HasEquality => false;

    /// <summary>Binds an equality test with the comparison's value, for types that support equality.</summary>
    /// <returns>The predicate, or null if the comparison is invalid. The binding then has the error.</returns>
    internal virtual Func<T, bool>? BindEquality(FilterBinding binding) => null;
}
