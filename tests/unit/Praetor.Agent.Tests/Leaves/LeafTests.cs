using Praetor.Agent.Leaves;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Agent.Tests.Leaves;

public sealed class LeafTests
{
    private static readonly DateTimeOffset Signed = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>
    /// Bug: a server whose clock had been an hour ahead showed peers a certificate that was not yet valid, until it was
    /// restarted.
    /// </summary>
    [Theory]
    [InlineData(1, -60, true)]
    [InlineData(1, 2, false)]
    // The leader's clock is ahead, so a new leaf would be as early.
    [InlineData(-60, -59, false)]
    public void Leaf_certificate_is_replaced_when_the_clock_is_set_back_before_its_beginning(
        int fetchedMinute,
        int minute,
        bool isEarly
    )
    {
        var leaf = new Leaf
        {
            Certificate = new IssuedCert
            {
                ValidAfter = GoTime.From(Signed),
                ValidBefore = GoTime.From(Signed.AddDays(3)),
            },
            AuthorityKeyId = "",
            Roots = new(1, "", "", Signed),
            Fetched = Signed.AddMinutes(fetchedMinute),
            RenewAt = Signed.AddDays(2),
            RotationDelay = TimeSpan.Zero,
            KeptUntil = default,
        };

        Assert.Equal(isEarly, leaf.IsEarlyAt(Signed.AddMinutes(minute)));
    }
}
