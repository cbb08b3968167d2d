using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// A summary of up to three plain words only repeats the name. One that names a value, a route or a member says more,
/// and may be short.
/// </summary>
public sealed partial class Summaries
{
    [Fact]
    public void Summary_has_more_than_three_words_or_names_code()
    {
        var wrong =
            from file in Repository.Files("src", ".cs")
            from Match summary in ShortSummary().Matches(file.Text)
            let line = file.Text.AsSpan(0, summary.Index).Count('\n') + 1
            select $"{file.Path}:{line}: give units, range, what empty means, the caller or the source; or leave the summary out";

        Assert.Empty(wrong);
    }

    [GeneratedRegex(@"<summary>(?:\s|///)*(?:(?>[^\s<]+)(?:\s|///)*){1,3}</summary>")]
    private static partial Regex ShortSummary();
}
