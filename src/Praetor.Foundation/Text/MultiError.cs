using System.Globalization;

namespace Praetor.Foundation.Text;

/// <summary>Several errors as one text, in the layout of HashiCorp's multierror that Consul's users know.</summary>
public static class MultiError
{
    // More than a person reads. Many errors can quote the same input, so together they could be far longer than it.
    private const int LengthMax = 16 * 1024;

    /// <summary>
    /// Takes errors until their total length reaches 16,384 characters. Later errors are not computed.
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
