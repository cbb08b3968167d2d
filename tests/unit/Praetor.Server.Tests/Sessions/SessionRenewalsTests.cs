using Praetor.Server.Sessions;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

public sealed class SessionRenewalsTests
{
    private readonly SessionRenewals _renewals = new();

    [Fact]
    public void Session_does_not_expire_while_its_renewal_waits_for_the_leader()
    {
        Assert.True(_renewals.TryRenew("a"));
        Assert.False(_renewals.TryBeginExpiry("a"));

        Assert.Equal(["a"], _renewals.TakeRenewed());
        Assert.True(_renewals.TryBeginExpiry("a"));
    }

    [Fact]
    public void Session_is_not_renewed_until_the_outcome_of_its_destruction_is_known()
    {
        Assert.True(_renewals.TryBeginExpiry("a"));
        Assert.True(_renewals.TryBeginExpiry("b"));
        Assert.False(_renewals.TryRenew("a"));
        Assert.Empty(_renewals.TakeRenewed());

        _renewals.EndExpiry("a");
        Assert.True(_renewals.TryRenew("a"));
        Assert.False(_renewals.TryRenew("b"));

        _renewals.EndAllExpiries();
        Assert.True(_renewals.TryRenew("b"));
    }
}
