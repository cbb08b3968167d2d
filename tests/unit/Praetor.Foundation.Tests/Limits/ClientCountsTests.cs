using System.Net;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class ClientCountsTests
{
    private const int TotalMax = 1024;
    private const int PerClientMax = 128;

    [Fact]
    public void Clients_together_cannot_exceed_the_total_limit()
    {
        var places = new ClientCounts<IPAddress>(TotalMax);
        var taken = 0;
        for (var n = 0; n < 2 * TotalMax; n++)
        {
            taken += places.TryEnter(ComputeAddress(n), PerClientMax) ? 1 : 0;
        }

        Assert.Equal(TotalMax, taken);
        places.Leave(ComputeAddress(0));
        Assert.True(places.TryEnter(ComputeAddress(5000), PerClientMax));
        Assert.False(places.TryEnter(ComputeAddress(5001), PerClientMax));
    }

    [Fact]
    public void Client_at_its_limit_is_admitted_again_after_it_releases_a_connection()
    {
        var places = new ClientCounts<IPAddress>(TotalMax);
        for (var n = 0; n < PerClientMax; n++)
        {
            Assert.True(places.TryEnter(ComputeAddress(1), PerClientMax));
        }

        Assert.False(places.TryEnter(ComputeAddress(1), PerClientMax));
        Assert.True(places.TryEnter(ComputeAddress(2), PerClientMax));
        places.Leave(ComputeAddress(1));
        Assert.True(places.TryEnter(ComputeAddress(1), PerClientMax));
    }

    private static IPAddress ComputeAddress(int number) => new([10, 0, (byte)(number >> 8), (byte)number]);
}
