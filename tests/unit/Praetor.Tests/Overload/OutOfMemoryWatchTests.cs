using Praetor.Overload;
using Xunit;

namespace Praetor.Tests.Overload;

public sealed class OutOfMemoryWatchTests
{
    /// <summary>Each letter of <paramref name="checks"/> says whether an allocation has failed before one check.</summary>
    [Theory]
    [InlineData("FFFFFFF", true, true, true)]
    [InlineData("-------", true, false, true)]
    [InlineData("F------", true, true, false)]
    [InlineData("FFFFFF-FFFFFF", true, true, false)]
    [InlineData("FFFFFFFFFFFFF", false, true, false)]
    public void Process_exits_only_if_its_heap_stays_full_and_allocations_keep_failing(
        string checks,
        bool isHeapFull,
        bool canAllocate,
        bool exits
    )
    {
        var watch = new OutOfMemoryWatch();
        var results = checks.Select(it =>
        {
            watch.Observe(it == 'F' ? new InsufficientMemoryException() : new IOException());
            return watch.MustExit(() => isHeapFull, () => canAllocate);
        });

        Assert.Equal(exits ? checks.Length - 1 : -1, results.ToList().IndexOf(true));
    }
}
