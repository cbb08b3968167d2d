using Praetor.Dns.Answers;
using Xunit;

namespace Praetor.Dns.Tests.Answers;

public sealed class RandomOrderTests
{
    [Fact]
    public void Every_order_is_drawn_about_equally_often()
    {
        var order = new RandomOrder(new Random(1));

        var counts = Enumerable.Range(0, 24_000).CountBy(_ => Draw(order)).ToList();

        Assert.Equal(24, counts.Count);
        Assert.All(counts, drawn => Assert.Equal("0123", string.Concat(drawn.Key.Order())));
        Assert.All(counts, drawn => Assert.InRange(drawn.Value, 850, 1150));
    }

    private static string Draw(RandomOrder order)
    {
        order.Begin(4);
        return $"{order.Next()}{order.Next()}{order.Next()}{order.Next()}";
    }
}
