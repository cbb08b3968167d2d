using System.IO.Pipelines;
using Praetor.Foundation.Backups;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Backups;

public sealed class StallLimitedStreamTests
{
    /// <summary>Bug: the verification of a backup waited for an hour without a word.</summary>
    [Fact]
    public async Task Read_fails_after_a_minute_without_a_byte()
    {
        var (clock, download) = (new TimerClock(), new Pipe());
        await using var stream = new StallLimitedStream(download.Reader.AsStream(), clock);
        var (buffer, token) = (new byte[1], TestContext.Current.CancellationToken);

        var slow = stream.ReadAsync(buffer, token);
        clock.Advance(TimeSpan.FromSeconds(59));
        await download.Writer.WriteAsync(new byte[1], token);
        Assert.Equal(1, await slow);

        var stalled = stream.ReadAsync(buffer, token);
        clock.Advance(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<IOException>(stalled.AsTask);
    }
}
