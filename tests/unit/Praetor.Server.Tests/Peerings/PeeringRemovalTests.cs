using Praetor.Model.Peerings;
using Praetor.Server.Tests.PeerStreams;
using Xunit;

namespace Praetor.Server.Tests.Peerings;

public sealed class PeeringRemovalTests
{
    /// <summary>
    /// Bug: rounds that only waited used up the rate limit, so Terraform still read a peering that it had deleted.
    /// </summary>
    [Fact]
    public void Deleted_peering_disappears_at_once_while_the_writes_stay_below_the_rate_limit() =>
        PlayedPeer.Run(static async peer =>
        {
            for (var round = 0; round < 30; round++)
            {
                await peer.Server.CallAsync(PeeringMethods.GenerateToken, new() { PeerName = "other" });
                await peer.PassAsync(0.1);
                await peer.Server.CallAsync(PeeringMethods.Delete, new() { Peering = new() { Name = "other" } });
                await peer.PassAsync(0.01);

                Assert.Null((await peer.Server.CallAsync(PeeringMethods.Read, new() { Name = "other" })).Peering);
            }
        });
}
