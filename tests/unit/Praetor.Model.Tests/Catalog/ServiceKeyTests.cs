using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class ServiceKeyTests
{
    [Theory]
    [InlineData("Web", "east", true)]
    [InlineData("web", "EAST", true)]
    [InlineData("web", "", false)]
    [InlineData("east", "web", false)]
    public void Only_the_named_comparer_finds_another_spelling(string name, string peer, bool isSameService)
    {
        var (stored, requested) = (new ServiceKey("web", "east"), new ServiceKey(name, peer));

        Assert.NotEqual(stored, requested);
        Assert.Equal(isSameService, new HashSet<ServiceKey>([stored], ServiceKey.IgnoringCase).Contains(requested));
    }
}
