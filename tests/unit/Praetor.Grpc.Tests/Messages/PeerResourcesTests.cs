using Praetor.Foundation.Limits;
using Praetor.Grpc.Messages;
using Praetor.Model.Catalog;
using Praetor.Model.PeerStreams;
using Xunit;

namespace Praetor.Grpc.Tests.Messages;

public sealed class PeerResourcesTests
{
    [Fact]
    public void Encoding_ends_once_a_resource_is_too_long_to_be_sent()
    {
        var instance = new CheckServiceNode { Node = new Node { Datacenter = new string('d', 1 << 20) } };

        var encoded = PeerResources.Encode(new InstancesResource([.. Enumerable.Repeat(instance, 40)]));

        Assert.InRange(encoded.Length, SizeLimits.Peers.MessageBytes + 1, 2 * SizeLimits.Peers.MessageBytes);
    }
}
