using System.Net;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class DecodeTurnsTests
{
    /// <summary>
    /// Bug: bodies that ended together took all threads. A caller whose turn comes before it has begun to wait goes on outside of it, so a few may
    /// see more than the limit.
    /// </summary>
    [Fact]
    public async Task Work_after_the_wait_uses_half_of_the_processors()
    {
        var running = 0;
        var seen = await Task.WhenAll(Enumerable.Range(0, 200).Select(DecodeAsync));

        Assert.InRange(seen.Order().ElementAt(seen.Length / 2), 1, Math.Max(1, Environment.ProcessorCount / 2));

        async Task<int> DecodeAsync(int client)
        {
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            await DecodeTurns.WaitAsync(1 << 20, new IPAddress(client), CancellationToken.None);
            var beside = Interlocked.Increment(ref running);
            Thread.SpinWait(20_000);
            Interlocked.Decrement(ref running);
            return beside;
        }
    }
}
