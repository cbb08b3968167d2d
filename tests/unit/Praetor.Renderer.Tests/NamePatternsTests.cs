using Praetor.Renderer.Commands;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class NamePatternsTests
{
    /// <summary>Bug: a class matched nothing, so a command inherited the secrets that a denylist named.</summary>
    [Theory]
    [InlineData("AWS_[AS]*", "AWS_SECRET", true)]
    [InlineData("AWS_[AS]*", "AWS_REGION", false)]
    [InlineData("*_[0-9]", "A_B_7", true)]
    [InlineData("*_[^0-9]", "A_B_7", false)]
    [InlineData("[^0-9]?", "AB", true)]
    [InlineData("A?", "A", false)]
    [InlineData("a*", "A", false)]
    [InlineData(@"[\]]\*", "]*", true)]
    [InlineData(@"\*", "A", false)]
    [InlineData("[A-", "A", false)]
    public void Pattern_has_the_syntax_of_Go(string pattern, string name, bool matches) =>
        Assert.Equal(matches, NamePatterns.MatchAny([pattern], name));
}
