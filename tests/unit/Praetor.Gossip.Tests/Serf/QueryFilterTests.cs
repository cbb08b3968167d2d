using Praetor.Gossip.Serf;
using Xunit;

namespace Praetor.Gossip.Tests.Serf;

public sealed class QueryFilterTests
{
    /// <summary>Bug: one packet with 2,000 short expressions held the loop for two seconds.</summary>
    [Theory]
    [InlineData(10, true)]
    [InlineData(100, false)]
    public void Expressions_are_limited_in_total(int count, bool fits) =>
        Assert.Equal(
            fits,
            QueryFilter.AllFit(
                [.. Enumerable.Repeat(QueryFilter.EncodeTagFilter("role", ".*"), count)],
                "a",
                new Dictionary<string, string>()
            )
        );
}
