namespace Praetor.Foundation.Text;

/// <summary>
/// Sends a header with several values as Go does: a line for each. .NET's HTTP client would join them with commas.
/// </summary>
public static class GoHeader
{
    /// <summary>
    /// Joins the values into one value that embeds the additional header lines. Returns an empty list if there are no
    /// values. Use it only with <c>TryAddWithoutValidation</c> and HTTP/1.1, where the client writes a value unchanged.
    /// Line breaks inside a value become spaces, to prevent header injection.
    /// </summary>
    /// <param name="name">The header's name.</param>
    /// <param name="values">Of <c>Host</c> and <c>User-Agent</c> only the first is sent.</param>
    public static IReadOnlyList<string> Lines(string name, IReadOnlyList<string> values)
    {
        var sent = name.ToUpperInvariant() is "HOST" or "USER-AGENT" ? values.Take(1) : values;
        return values.Count == 0
            ? []
            : [string.Join($"\r\n{name}: ", sent.Select(static value => value.ReplaceLineEndings(" ")))];
    }
}
