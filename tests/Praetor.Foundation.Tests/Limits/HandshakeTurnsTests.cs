using System.Net;
using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class HandshakeTurnsTests
{
    [Fact]
    public async Task Handshakes_of_one_address_compute_one_after_the_other()
    {
        using var first = new HandshakeTurns(IPAddress.Loopback);
        using var second = new HandshakeTurns(IPAddress.Loopback);
        await first.ResumeAsync(100, CancellationToken.None);

        var waiting = second.ResumeAsync(100, CancellationToken.None);

        Assert.False(waiting.IsCompleted);
        first.Pause();
        await waiting;
    }

    [Fact]
    public void Handshake_reads_no_more_than_its_limit()
    {
        using var turns = new HandshakeTurns(IPAddress.Loopback);
        turns.Count(turns.Pause() - 1);

        Assert.Equal(1, turns.Pause());
        turns.Count(1);
        Assert.Throws<IOException>(() => turns.Pause());
    }
}
