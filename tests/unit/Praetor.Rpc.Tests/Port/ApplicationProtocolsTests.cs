using System.Net.Security;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Port;

public sealed class ApplicationProtocolsTests
{
    [Theory]
    [InlineData("consul/rpc-multi", (byte)ConnectionKind.MultiplexedCalls)]
    [InlineData("consul/rpc-single", (byte)ConnectionKind.Calls)]
    [InlineData("consul/raft", (byte)ConnectionKind.Raft)]
    [InlineData("consul/rpc-snapshot", (byte)ConnectionKind.Snapshot)]
    [InlineData("consul/rpc-grpc", (byte)ConnectionKind.Grpc)]
    [InlineData("consul/wan-gossip/packet", (byte)ConnectionKind.GossipPackets)]
    [InlineData("consul/wan-gossip/stream", (byte)ConnectionKind.GossipStream)]
    public void Each_kind_of_connection_can_be_chosen_in_the_handshake(string name, byte kind)
    {
        var protocol = new SslApplicationProtocol(name);

        Assert.Contains(protocol, ApplicationProtocols.All);
        Assert.Equal((ConnectionKind)kind, ApplicationProtocols.FindKind(protocol));
        Assert.Equal(protocol, ApplicationProtocols.GetName((ConnectionKind)kind));
    }

    [Fact]
    public void Unknown_ALPN_name_selects_no_protocol() =>
        Assert.Null(ApplicationProtocols.FindKind(SslApplicationProtocol.Http2));
}
