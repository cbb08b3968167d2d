using System.Collections;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class TagConditionTests
{
    [Theory]
    [InlineData("a B", "", true)]
    [InlineData("a d", "", false)]
    [InlineData("a", "d", true)]
    [InlineData("a", "C", false)]
    [InlineData("", "d", true)]
    public void Tag_matching_gives_the_same_result_for_few_and_for_many_tags(
        string required,
        string excluded,
        bool isMet
    )
    {
        string[] tags = ["A", "a", "b", "c"];
        foreach (var times in (int[])[1, 10])
        {
            Assert.Equal(isMet, new TagCondition(Repeat(required, times), Repeat(excluded, times)).IsMetBy(tags));
        }

        static string[] Repeat(string words, int times) =>
            string.Join(' ', Enumerable.Repeat(words, times)).Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Bug: 1,000 wanted tags and an instance with 100,000 took two seconds for each request.</summary>
    [Fact]
    public void Tags_of_an_instance_are_not_read_once_for_each_wanted_tag()
    {
        var tags = new CountedTags([.. Enumerable.Repeat("a", 100), "b"]);
        var request = new ServiceSpecificRequest { TagFilter = true, ServiceTags = [.. Enumerable.Repeat("b", 1000)] };

        Assert.Single(request.Select([new ServiceNode { ServiceTags = tags }]));
        Assert.InRange(tags.Passes, 1, 2);
    }

    private sealed class CountedTags(IReadOnlyList<string> tags) : IReadOnlyList<string>
    {
        public int Passes { get; private set; }

        public int Count => tags.Count;

        public string this[int index] => throw new NotSupportedException();

        public IEnumerator<string> GetEnumerator()
        {
            Passes++;
            return tags.GetEnumerator();
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
