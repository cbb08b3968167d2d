namespace Praetor.Foundation.Filters;

/// <summary>Selects a field of a record. A whole record cannot be compared.</summary>
internal sealed class RecordFilterType<T>(IReadOnlyList<FilterField<T>> fields) : FilterType<T>
{
    internal override Func<T, bool>? Bind(FilterBinding binding)
    {
        if (binding.IsSelected)
        {
            binding.Accepts();
            return null;
        }

        var name = binding.TakeName();
        foreach (var field in fields)
        {
            if (field.Name == name)
            {
                return field.Bind(binding);
            }
        }

        binding.RejectSelector();
        return null;
    }
}
