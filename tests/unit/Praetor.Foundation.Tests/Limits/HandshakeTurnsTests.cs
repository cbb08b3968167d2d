using System.Net;
using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class HandshakeTurnsTests
{
    [Fact]
    public async Task Addresses_whose_handshakes_have_failed_delay_no_new_address()
    {
        await FloodAsync(network: 1, static () => { });

        await FloodAsync(network: 1, static () => SucceedAtOnce(IPAddress.Parse("fd00::1")));
    }

    [Fact]
    public async Task New_addresses_delay_no_handshake_of_a_known_address()
    {
        var known = IPAddress.Parse("fd00::2");
        SucceedAtOnce(known);

        await FloodAsync(network: 2, () => SucceedAtOnce(known));
        await FloodAsync(network: 3, () => SucceedAtOnce(known));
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

    private static void SucceedAtOnce(IPAddress address)
    {
        using var turns = new HandshakeTurns(address);
        Assert.True(turns.ResumeAsync(100, CancellationToken.None).AsTask().IsCompleted);
        turns.Succeed();
    }

    /// <summary>More addresses than there are turns begin a handshake each. All of them fail after the action.</summary>
    private static async Task FloodAsync(byte network, Action meanwhile)
    {
        var handshakes = Enumerable
            .Range(0, Environment.ProcessorCount + 1)
            .Select(host => new HandshakeTurns(new IPAddress([10, network, (byte)(host >> 8), (byte)host])))
            .ToList();
        var turns = handshakes.ConvertAll(static it => it.ResumeAsync(100, CancellationToken.None).AsTask());
        try
        {
            Assert.Contains(turns, static turn => !turn.IsCompleted);
            meanwhile();
        }
        finally
        {
            await Task.WhenAll(turns.Zip(handshakes, FailAsync));
        }

        static async Task FailAsync(Task turn, HandshakeTurns handshake)
        {
            await turn;
            handshake.Dispose();
        }
    }
}
