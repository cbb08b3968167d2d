using System.Net;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class ByteBudgetTests
{
    /// <summary>Bug: the budgets added up to 3 GB whatever the machine had, and a server with 1 GiB ran out of memory.</summary>
    [Fact]
    public void Budget_gets_half_of_what_the_others_leave_of_their_pool()
    {
        var pool = new BudgetPool(400);
        var (replies, requests) = (new ByteBudget(1000) { Pool = pool }, new ByteBudget(1000) { Pool = pool });

        Assert.False(replies.TryTake(101, IPAddress.Loopback));
        Assert.True(replies.TryTake(200));
        Assert.False(replies.TryTake(1));
        Assert.False(requests.TryTake(101));
        replies.Give(200);
        Assert.True(requests.TryTake(200));
    }

    [Fact]
    public void Client_may_take_half_of_the_budget_that_other_clients_leave_free()
    {
        var budget = new ByteBudget(1000);

        Assert.True(budget.TryTake(500, IPAddress.Loopback));
        Assert.False(budget.TryTake(1, IPAddress.Loopback));
        Assert.False(budget.TryTake(251, IPAddress.IPv6Loopback));
        Assert.True(budget.TryTake(250, IPAddress.IPv6Loopback));
        budget.Give(500, IPAddress.Loopback);
        Assert.True(budget.TryTake(250, IPAddress.IPv6Loopback));
    }

    [Fact]
    public void Claim_holds_only_above_its_free_size_and_until_it_is_disposed()
    {
        var budget = new ByteBudget(1000);
        using var small = new BudgetClaim(budget, client: null, bytesFree: 10);
        var large = new BudgetClaim(budget, client: null, bytesFree: 10);

        Assert.True(large.TryResize(1000));
        Assert.True(small.TryResize(10));
        Assert.False(small.TryResize(11));
        large.Dispose();
        large.TryResize(500);
        Assert.Equal(0, budget.Held);
    }
}
