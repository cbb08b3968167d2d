using System.Net;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class DecodeTurnsTests
{
    /// <summary>Bugs: bodies that ended together took all threads; a caller whose turn came before it had begun to wait went on outside of it.</summary>
    [Fact]
    public async Task Work_after_the_wait_uses_half_of_the_processors()
    {
        var running = 0;
        var seen = await Task.WhenAll(Enumerable.Range(0, 200).Select(DecodeAsync));

        Assert.InRange(seen.Max(), 1, Math.Max(1, Environment.ProcessorCount / 2));

        async Task<int> DecodeAsync(int client)
        {
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            var early = TurnAsync(client, CancellationToken.None);
            await TurnAsync(client, CancellationToken.None);
            Assert.False(early.IsCompleted);
            await early;
            var beside = Interlocked.Increment(ref running);
            Thread.SpinWait(20_000);
            Interlocked.Decrement(ref running);
            return beside;
        }
    }

    [Fact]
    public Task Caller_that_has_gone_gets_no_turn() =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(static async () =>
            await TurnAsync(1, new CancellationToken(canceled: true))
        );

    private static ValueTask<int> TurnAsync(int client, CancellationToken cancellationToken) =>
        DecodeTurns.AfterAsync(ValueTask.FromResult((client, 1L << 20)), new IPAddress(client), cancellationToken);
}
