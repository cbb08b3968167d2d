using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// Phrases that were removed from the code and the docs because readers did not understand them at once or could not
/// search for them. Add one when you have replaced it everywhere.
/// </summary>
public sealed class PlainWords
{
    private static readonly Dictionary<string, string> Phrases = new(StringComparer.OrdinalIgnoreCase)
    {
        ["as good as lost"] = "lost",
        ["came to nothing"] = "failed, was refused",
        ["falls silent"] = "stops answering",
        ["former life"] = "before the restart",
        ["goodbye"] = "leave message",
        ["in chorus"] = "at the same time",
        ["in vain"] = "without success, failed",
        ["nobody"] = "no client, no caller: the one that is meant",
        ["passed over"] = "skipped, ignored",
        ["passes over"] = "skips, ignores",
        ["patience"] = "timeout",
        ["read over"] = "skipped, ignored",
        ["reads over"] = "skips, ignores",
        ["rumour"] = "broadcast, message",
        ["surprise"] = "unexpected exception",
        ["takes office"] = "becomes leader",
        ["the dice"] = "random, the random number generator",
        ["told on"] = "rebroadcast",
        ["unfolds"] = "decompresses",
        ["somebody"] = "a client, a caller: the one that is meant",
        ["wait to be told"] = "are waiting to be sent",
        ["whoever"] = "the caller, the process: the one that is meant",
        ["word spreads"] = "the broadcast spreads",
    };

    [Fact]
    public void Phrases_that_were_replaced_do_not_return()
    {
        var any = new Regex($@"\b({string.Join('|', Phrases.Keys)})\b", RegexOptions.IgnoreCase);

        var wrong =
            from line in Repository
                .Lines("src", ".cs")
                .Concat(Repository.Lines("tests", ".cs"))
                .Concat(Repository.Lines("docs", ".md"))
                .Concat(Repository.Lines(".", "README.md", "CONTRIBUTING.md"))
            where !line.Place.StartsWith("tests/unit/Praetor.Conventions.Tests/", StringComparison.Ordinal)
            // The names of tests are sentences too.
            from Match found in any.Matches(line.Line.Replace('_', ' '))
            select $"{line.Place}: \"{found.Value}\"; write: {Phrases[found.Value]}";

        Assert.Empty(wrong);
    }
}
