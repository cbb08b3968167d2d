using Praetor.Templates.Library;
using Xunit;

namespace Praetor.Templates.Tests.Library;

public sealed class PatternCacheTests
{
    [Fact]
    public void Expression_is_compiled_once_until_others_fill_the_cache()
    {
        var cache = new PatternCache();
        var first = cache.Read("^a+$");
        cache.Read("b");
        Assert.Same(first, cache.Read("^a+$"));

        for (var other = 0; other < 10_000; other++)
        {
            cache.Read($"{other}");
        }

        Assert.NotSame(first, cache.Read("^a+$"));
    }
}
