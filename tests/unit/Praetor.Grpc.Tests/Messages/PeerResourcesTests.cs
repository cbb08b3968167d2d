using Praetor.Foundation.Limits;
using Praetor.Grpc.Messages;
using Praetor.Model.Catalog;
using Praetor.Model.PeerStreams;
using Xunit;

namespace Praetor.Grpc.Tests.Messages;

public sealed class PeerResourcesTests
{
    [Fact]
    public void Resources_of_Consul_1_22_are_written_as_Consul_writes_them()
    {
        var responses = File.ReadLines("Captures/peer-stream-1.22.txt")
            .Select(static it => Protos.ReplicationMessage.Parser.ParseFrom(Convert.FromHexString(it)).Response)
            .OfType<Protos.ReplicationMessage.Types.Response>();
        var ports = new List<string>();
        foreach (var response in responses)
        {
            var resource = PeerResources.Decode(response.ResourceUrl, response.Resource);
            Assert.NotNull(resource);

            // Go writes the pairs of a map in random order.
            Assert.Equal(response.Resource.Value.Order(), PeerResources.Encode(resource).Order());
            ports.AddRange(
                from instance in (resource as InstancesResource)?.Instances ?? []
                from port in instance.Service?.Ports ?? []
                select $"{port.Name} {port.Port} {port.Default}"
            );
        }

        Assert.Equal(["http 8080 True", "metrics 9090 False"], ports);
    }

    [Fact]
    public void Encoding_ends_once_a_resource_is_too_long_to_be_sent()
    {
        var instance = new CheckServiceNode { Node = new Node { Datacenter = new string('d', 1 << 20) } };

        var encoded = PeerResources.Encode(new InstancesResource([.. Enumerable.Repeat(instance, 40)]));

        Assert.InRange(encoded.Length, SizeLimits.Peers.MessageBytes + 1, 2 * SizeLimits.Peers.MessageBytes);
    }
}
