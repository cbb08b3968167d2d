using Praetor.Mesh.Spiffe;
using Xunit;

namespace Praetor.Mesh.Tests.Spiffe;

public sealed class SpiffeUriTests
{
    [Fact]
    public void Each_kind_of_SPIFFE_ID_survives_a_round_trip()
    {
        (string Uri, SpiffeId Id)[] cases =
        [
            ("spiffe://a.consul", new CASpiffeId("a.consul")),
            ("spiffe://a.consul/ns/default/dc/dc1/svc/web", new ServiceSpiffeId("a.consul", "dc1", "web")),
            ("spiffe://a.consul/ns/default/dc/dc1/svc/a%2Fb%20%C3%A4", new ServiceSpiffeId("a.consul", "dc1", "a/b ä")),
            (
                "spiffe://a.consul/ap/p/ns/n/dc/dc1/svc/web",
                new ServiceSpiffeId("a.consul", "dc1", "web") { Partition = "p", Namespace = "n" }
            ),
            ("spiffe://unknown/agent/client/dc/dc1/id/n1", new AgentSpiffeId("unknown", "dc1", "n1")),
            ("spiffe://a.consul/agent/server/dc/dc1", new ServerSpiffeId("a.consul", "dc1")),
            ("spiffe://a.consul/gateway/mesh/dc/dc1", new MeshGatewaySpiffeId("a.consul", "dc1")),
        ];

        foreach (var (uri, id) in cases)
        {
            Assert.True(SpiffeUri.TryParse(uri, out var read, out _));
            Assert.Equal(id, read);
            Assert.Equal(uri, id.ToString());
        }
    }

    [Theory]
    [InlineData("spiffe://consul")]
    [InlineData("spiffe://a.consul/")]
    [InlineData("spiffe://a.consul/ns/default/dc/dc1/svc/")]
    [InlineData("spiffe://a.consul/ns/default/dc/dc1/svc/x/../admin")]
    [InlineData("spiffe://a.consul/ns/default/dc/dc1/svc/web?x")]
    [InlineData("spiffe://a.consul/ns/default/dc/dc1/svc/web%2")]
    [InlineData("spiffe://b@a.consul/ns/default/dc/dc1/svc/web")]
    [InlineData("spiffe://a.consul/ap/p/agent/server/dc/dc1")]
    public void Malformed_SPIFFE_ID_is_rejected(string uri)
    {
        Assert.False(SpiffeUri.TryParse(uri, out _, out var fault));
        Assert.Equal($"SPIFFE ID is not in the expected format: {uri}", fault);
    }

    [Fact]
    public void URI_with_another_scheme_is_rejected()
    {
        Assert.False(SpiffeUri.TryParse("https://a.consul", out _, out var fault));
        Assert.Equal("SPIFFE ID must have 'spiffe' scheme", fault);
    }
}
