using System.Diagnostics;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Foundation.Tests.Text;

public sealed class GoPatternTests
{
    [Theory]
    [InlineData("[", "missing closing ]: `[`")]
    [InlineData("a[b", "missing closing ]: `[b`")]
    [InlineData("(a", "missing closing ): `(a`")]
    [InlineData("a)", "unexpected ): `a)`")]
    [InlineData("*a", "missing argument to repetition operator: `*`")]
    [InlineData("a\\", "trailing backslash at end of expression: ``")]
    [InlineData("(?=a)b", "invalid or unsupported Perl syntax: `(?=`")]
    [InlineData("(a)\\1", "invalid escape sequence: `\\1`")]
    public void A_wrong_expression_is_rejected_with_the_error_text_of_Go(string text, string words)
    {
        Assert.False(GoPattern.TryRead(text, out _, out var error));

        Assert.Equal("error parsing regexp: " + words, error);
    }

    [Fact]
    public void An_expression_matches_anywhere_in_a_text()
    {
        Assert.True(GoPattern.TryRead("li.*e", out var pattern, out _));

        Assert.True(pattern.IsMatch("alive"));
    }

    [Theory]
    [InlineData("(aaaaaaaaaaaa){1000}")]
    [InlineData("(abcdefghijklm){500}(abcdefghijklm){500}")]
    [InlineData("(|||||||||||||){1000}")]
    public void Expression_that_expands_too_far_is_rejected(string text)
    {
        Assert.False(GoPattern.TryRead(text, out _, out var error));

        Assert.Equal($"error parsing regexp: expression too large: `{text}`", error);
    }

    [Theory]
    [InlineData("^([0-9]{1,3}\\.){3}[0-9]{1,3}$", "10.0.12.250")]
    [InlineData("([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}", "1:22:333:4444:5:6:7:8")]
    [InlineData("a{1000}", null)]
    [InlineData("[]{3000}]x{2}", "{xx")]
    [InlineData("\\{5000}", "{5000}")]
    [InlineData("{5000", "{5000")]
    public void Typical_expressions_are_accepted(string text, string? match)
    {
        Assert.True(GoPattern.TryRead(text, out var pattern, out var error), error);

        Assert.True(pattern.IsMatch(match ?? new string('a', 1000)));
    }

    /// <summary>What Go's FindStringSubmatch returns.</summary>
    [Theory]
    [InlineData("^geo-db-(.*?)-([^\\-]+?)$", "geo-db-customer-master", "geo-db-customer-master", "customer", "master")]
    [InlineData("(a+)(a*)", "baaa", "aaa", "aaa", "")]
    [InlineData("(a+?)(a*)", "baaa", "aaa", "a", "aa")]
    [InlineData("(?U)(a+)(a*?)", "baaa", "aaa", "a", "aa")]
    [InlineData("(a|ab)(c|bcd)?", "abcd", "abcd", "a", "bcd")]
    [InlineData("(?:x)(?P<y>y)(z)?", "-xy-", "xy", "y", "")]
    [InlineData("(?:(a)|b)*", "ab", "ab", "a")]
    [InlineData("(\\d+){2}", "1234", "1234", "4")]
    [InlineData("(a*)*", "b", "", "")]
    [InlineData("(|a)*", "aa", "")]
    [InlineData("(ü)(.)", "süß", "üß", "ü", "ß")]
    [InlineData("\\b(\\w+)$", "one two", "two", "two")]
    public void Groups_capture_the_same_text_as_in_Go(string expression, string text, params string[] groups)
    {
        Assert.True(GoPattern.TryRead(expression, out var pattern, out var error), error);

        Assert.Equal(groups, pattern.Groups(text)!.Take(groups.Length));
        Assert.True(pattern.IsMatch(text));
    }

    /// <summary>Bug: each was within the limit on steps, and took seconds and hundreds of megabytes to read.</summary>
    [Theory]
    [InlineData("(?i)", @"[^\pL]", 7000, "")]
    [InlineData("(?i)[", @"\PL", 3000, "]")]
    [InlineData("(?i)", @"[\x{1}-\x{10ffff}]", 3000, "")]
    [InlineData("", @"\PL", 9000, "")]
    [InlineData("[", "[:a", 20_000, "]")]
    [InlineData("", "(", 1_000_000, "")]
    [InlineData(@"(?i)\Q", "k", 1_000_000, "")]
    [InlineData("a{1000}", "(?i)*", 900, "")]
    public void Expression_that_is_too_costly_to_parse_is_rejected_early(
        string head,
        string part,
        int times,
        string tail
    )
    {
        var text = head + string.Concat(Enumerable.Repeat(part, times)) + tail;
        Assert.True(GoPattern.TryRead(@"(?i)^\pL[\pL\pN]{0,62}$", out _, out _));
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.False(GoPattern.TryRead(text, out _, out var error));

        Assert.StartsWith("error parsing regexp: expression too large", error, StringComparison.Ordinal);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 32 << 20);
    }

    [Fact]
    public void There_are_no_groups_without_a_match()
    {
        Assert.True(GoPattern.TryRead("^a(b)$", out var pattern, out _));

        Assert.Null(pattern.Groups("abc"));
    }

    [Fact]
    public void Nested_repetition_does_not_cause_exponential_matching_time()
    {
        Assert.True(GoPattern.TryRead("(a+)+$", out var pattern, out _));

        var began = Stopwatch.GetTimestamp();
        Assert.False(pattern.IsMatch(new string('a', 10_000) + "b"));
        Assert.InRange(Stopwatch.GetElapsedTime(began), TimeSpan.Zero, TimeSpan.FromSeconds(10));
    }
}
