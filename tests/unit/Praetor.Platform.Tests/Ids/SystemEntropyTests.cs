using Praetor.Platform.Ids;
using Xunit;

namespace Praetor.Platform.Tests.Ids;

public sealed class SystemEntropyTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(16)]
    [InlineData(257)]
    [InlineData(100_000)]
    public void Fills_the_whole_buffer_and_differently_each_time(int length)
    {
        var (first, second) = (new byte[length], new byte[length]);
        new SystemEntropy().Fill(first);
        new SystemEntropy().Fill(second);

        // 16 bytes in a row are zero, or equal in both, once in 2^128 runs.
        for (var at = 0; at + 16 <= length; at += 16)
        {
            Assert.NotEqual(new byte[16], first[at..(at + 16)]);
            Assert.NotEqual(first[at..(at + 16)], second[at..(at + 16)]);
        }
    }
}
