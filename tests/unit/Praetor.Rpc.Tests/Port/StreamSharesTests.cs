using System.Net;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Port;

/// <summary>Bug: every address could keep 80,000 calls waiting, gigabytes each.</summary>
public sealed class StreamSharesTests
{
    private const int Free = 64;
    private const int Sum = 3000;

    private readonly StreamShares _shares = new(Sum * 96 * 1024);

    [Fact]
    public void Address_gets_a_third_for_its_waits_and_still_opens_streams_for_writes() =>
        Assert.Equal((Free + 1000, Free + 1000), (WaitAll(1), OpenAll(1)));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void All_addresses_together_get_the_sum_and_a_further_one_is_still_served(bool endsWaits)
    {
        var streams = 0;
        for (var number = 1; number <= 100; number++)
        {
            var waits = WaitAll(number);
            streams += waits + OpenAll(number);
            for (; endsWaits && waits > 0; waits--)
            {
                _shares.EndWait(Address(number));
            }
        }

        Assert.InRange(streams - (100 * 2 * Free), Sum - 2, Sum);
        Assert.Equal((Free, Free), (WaitAll(101), OpenAll(101)));
    }

    [Fact]
    public void Share_of_closed_streams_is_available_to_other_addresses()
    {
        for (var left = WaitAll(1); left > 0; left--)
        {
            _shares.EndWait(Address(1));
            _shares.Close(Address(1));
        }

        Assert.Equal(Free + 1000, WaitAll(2));
    }

    private static IPAddress Address(int number) => new(number);

    /// <summary>Opens a stream for each wait, until one is refused.</summary>
    private int WaitAll(int number)
    {
        var count = 0;
        for (; _shares.TryOpen(Address(number)); count++)
        {
            if (!_shares.TryBeginWait(Address(number)))
            {
                _shares.Close(Address(number));
                break;
            }
        }

        return count;
    }

    private int OpenAll(int number) =>
        Enumerable.Repeat(Address(number), int.MaxValue).TakeWhile(_shares.TryOpen).Count();
}
