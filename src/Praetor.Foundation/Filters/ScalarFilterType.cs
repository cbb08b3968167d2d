using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>Parses a number or a boolean as Go does.</summary>
internal delegate GoNumberFault ScalarReader<T>(string text, out T value);

/// <summary>Compares numbers or booleans for equality.</summary>
/// <param name="function">The name of Go's parsing function, for error messages.</param>
/// <param name="read">Parses the value of a comparison.</param>
internal sealed class ScalarFilterType<T>(string function, ScalarReader<T> read) : FilterType<T>
    where T : struct, IEquatable<T>
{
    internal override bool HasEquality => true;

    internal override Func<T, bool>? Bind(FilterBinding binding)
    {
        if (!binding.Accepts(FilterOperator.Equal) || BindEquality(binding) is not { } equals)
        {
            return null;
        }

        return binding.Operator.IsNegative() ? value => !equals(value) : equals;
    }

    internal override Func<T, bool>? BindEquality(FilterBinding binding)
    {
        var fault = read(binding.Value, out var wanted);
        if (fault == GoNumberFault.None)
        {
            return wanted.Equals;
        }

        binding.RejectValue(GoNumber.Describe(function, binding.Value, fault));
        return null;
    }
}
