using Praetor.Model.ConfigEntries;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.PeerStreams;
using Xunit;

namespace Praetor.Server.Tests.Peerings;

public sealed class PeeringErrorTests
{
    /// <summary>Bug: the error's code said that nothing was written.</summary>
    [Fact]
    public void Error_after_the_peering_was_stored_says_that_the_write_may_have_been_applied() =>
        PlayedPeer.Run(static async peer =>
        {
            var mesh = new MeshConfig { Peering = new() { PeerThroughMeshGateways = true } };
            await peer.Server.CallAsync(
                ConfigEntryMethods.Apply,
                new ConfigEntryRequest(ConfigEntry.Create("mesh", mesh))
            );

            var result = await peer.Server.TryAsync(
                PeeringMethods.GenerateToken,
                new() { PeerName = "b" },
                CancellationToken.None
            );

            Assert.Contains("no mesh gateway instances", result.Error?.Text, StringComparison.Ordinal);
            Assert.True(result.Error?.Code.MayHaveBeenApplied);
        });
}
