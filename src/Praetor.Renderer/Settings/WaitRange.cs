namespace Praetor.Renderer.Settings;

/// <summary>
/// How long a changed output is held back: until no data has come for <paramref name="Min"/>, and at most for
/// <paramref name="Max"/>.
/// </summary>
internal readonly record struct WaitRange(TimeSpan Min, TimeSpan Max)
{
    /// <summary>Reads <c>min[:max]</c>; the maximum is four times the minimum unless it is given.</summary>
    /// <exception cref="FormatException">The text is not a valid range.</exception>
    public static WaitRange Parse(string text)
    {
        var range = text.Split(':', StringSplitOptions.TrimEntries) switch
        {
            [""] => throw new FormatException("wait: cannot be empty"),
            var parts when parts.Any(static part => part.StartsWith('-')) => throw new FormatException(
                "wait: cannot be negative"
            ),
            [var min] => new WaitRange(Setting.ParseDuration(min), Setting.ParseDuration(min) * 4),
            [var min, var max] => new WaitRange(Setting.ParseDuration(min), Setting.ParseDuration(max)),
            _ => throw new FormatException("wait: invalid format"),
        };
        return range.Min <= range.Max ? range : throw new FormatException("wait: min must be less than max");
    }
}
