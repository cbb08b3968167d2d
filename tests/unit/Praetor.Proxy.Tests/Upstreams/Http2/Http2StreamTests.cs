using Praetor.Foundation.Limits;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Upstreams.Http2;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams.Http2;

public sealed class Http2StreamTests
{
    private const int Budget = 64 << 20;

    private readonly ConnectionBudget _budget = new(static () => Budget, new StoppedClock());

    /// <summary>Bug: 14 unread downloads made the budget close a connection that all clients shared.</summary>
    [Fact]
    public void Windows_of_all_responses_grow_by_at_most_an_eighth_of_the_budget()
    {
        using var charge = _budget.Open(static () => { });

        var growths = Enumerable.Range(0, 30).Select(_ => ReadQuickly(new Http2Stream(new(charge, _budget)))).ToList();

        Assert.InRange(growths.Sum(), Budget / 16, Budget / 8);
        Assert.DoesNotContain(0, growths.Take(8));
    }

    [Fact]
    public void Finished_response_leaves_its_growth_to_later_responses()
    {
        using var charge = _budget.Open(static () => { });
        var first = new Http2Stream(new(charge, _budget));
        var growth = ReadQuickly(first);

        first.Close(failure: null);
        first.Release();

        Assert.Equal(growth, ReadQuickly(new Http2Stream(new(charge, _budget))));
    }

    /// <summary>Takes several windows of a response without delay, and returns the growth of the window.</summary>
    private static int ReadQuickly(Http2Stream stream)
    {
        Assert.Null(stream.ReceiveHeaders([(":status", "200")], endsStream: false, now: 0));
        var window = Http2Stream.DefaultWindow;
        for (var round = 0; round < 7; round++)
        {
            Assert.Null(stream.ReceiveData(new Frame(FrameType.Data, FrameFlags.None, 1, new byte[window])));
            stream.Body.Clear();
            window = stream.TakeCredit(now: 0, roundTrip: 1);
        }

        return window - Http2Stream.DefaultWindow;
    }
}
