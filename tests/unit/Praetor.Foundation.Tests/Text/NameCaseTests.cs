using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Foundation.Tests.Text;

public sealed class NameCaseTests
{
    /// <summary>
    /// The hash is that of <c>strings.ToLower</c> of the same text in Go 1.19, which has Unicode 13 as Go 1.20 does.
    /// </summary>
    [Fact]
    public void Every_character_has_the_lower_case_that_Go_gives_it()
    {
        var all = string.Concat(Enumerable.Range(0, 0x110000).Where(Rune.IsValid).Select(char.ConvertFromUtf32));

        var lower = NameCase.Lower(all);

        Assert.Equal(
            "C84F4FB3CBD255E4FC65CD4BE081BE829763F872D353D0676034874389407151",
            Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(lower)))
        );
        Assert.True(NameCase.Same(all, lower));
    }

    [Theory]
    [InlineData("kafka", "KAFKA", true)]
    [InlineData("kafka", "\u212aafka", true)]
    [InlineData("id", "\u0130d", true)]
    [InlineData("sql", "\u017fql", false)]
    [InlineData("\u03c3", "\u03c2", false)]
    [InlineData("web", "web2", false)]
    public void Names_are_the_same_if_their_lower_case_is(string left, string right, bool isSame)
    {
        Assert.Equal(isSame, NameCase.Same(left, right));
        Assert.Equal(isSame, NameCase.Lower(left) == NameCase.Lower(right));
        Assert.Equal(isSame, new HashSet<string>([left], NameCase.Comparer).Contains(right));
    }
}
