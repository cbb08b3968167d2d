using System.Globalization;

namespace Praetor.Foundation.Text;

/// <summary>Several errors as one text, in the layout of HashiCorp's multierror that Consul's users know.</summary>
public static class MultiError
{
    // More than a person reads. An error may quote what others quote too, so all of them could be far longer than the
    // input.
    private const int LengthMax = 16 * 1024;

    /// <summary>
    /// The first errors, up to the one with which they reach 16,384 characters. Later ones are not computed.
    /// </summary>
    public static IReadOnlyList<string> First(IEnumerable<string> errors)
    {
        var (first, length) = (new List<string>(), 0);
        using var next = errors.GetEnumerator();
        while (length < LengthMax && next.MoveNext())
        {
            first.Add(next.Current);
            length += next.Current.Length;
        }

        return first;
    }

    /// <summary>The text, which ends with an empty line.</summary>
    public static string Format(IReadOnlyList<string> errors) =>
        string.Create(CultureInfo.InvariantCulture, $"{errors.Count} error{(errors.Count == 1 ? "" : "s")} occurred:\n")
        + string.Concat(errors.Select(error => $"\t* {error}\n"))
        + "\n";
}
