using Praetor.Acl.Tokens;
using Xunit;

namespace Praetor.Acl.Tests.Tokens;

public sealed class BoundedCacheTests
{
    [Fact]
    public void Cache_keeps_a_value_in_use_and_evicts_unused_ones()
    {
        var cache = new BoundedCache<int, string>(generationSize: 10);
        for (var key = 0; key < 100; key++)
        {
            cache.Set(key, "value");
            Assert.NotNull(cache.Find(0));
        }

        Assert.All(Enumerable.Range(1, 79), key => Assert.Null(cache.Find(key)));
    }

    [Fact]
    public void Removed_value_does_not_return_from_the_old_generation()
    {
        var cache = new BoundedCache<int, string>(generationSize: 2);
        cache.Set(1, "old");
        cache.Set(2, "fills the generation");
        cache.Set(1, "new");
        cache.Remove(1);

        Assert.Null(cache.Find(1));
    }
}
