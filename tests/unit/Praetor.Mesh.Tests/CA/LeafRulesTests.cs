using Praetor.Foundation.Signing;
using Praetor.Mesh.CA;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Mesh.Tests.CA;

public sealed class LeafRulesTests
{
    private const string Web = "spiffe://a.consul/ns/default/dc/dc1/svc/web";
    private const string Server = "spiffe://a.consul/agent/server/dc/dc1";

    [Theory]
    [InlineData("", "invalid number of URIs: 0")]
    [InlineData(Web + " " + Server, "invalid number of URIs: 2")]
    [InlineData("spiffe://a.consul", "must be a service, mesh-gateway, or agent ID")]
    [InlineData("spiffe://a.consul/ns/other/dc/dc1/svc/web", "default namespace")]
    [InlineData("spiffe://a.consul/ap/other/gateway/mesh/dc/dc1", "default namespace and partition")]
    [InlineData("spiffe://a.consul/ns/default/dc/dc2/svc/web", "different datacenter: dc2, we are dc1")]
    [InlineData("spiffe://a.consul/agent/client/dc/dc2/id/n", "different datacenter: dc2, we are dc1")]
    [InlineData("spiffe://b.consul/ns/default/dc/dc1/svc/web", "different trust domain: b.consul, we are a.consul")]
    public void Signing_request_needs_exactly_one_identity_in_this_datacenter(string uris, string fault) =>
        Assert.Contains(
            fault,
            Check(new() { Uris = uris.Split(' ', StringSplitOptions.RemoveEmptyEntries) }).Error?.Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("spiffe://A.Consul/ap/default/ns/default/dc/dc1/svc/%77eb", Web)]
    [InlineData("spiffe://unknown/agent/client/dc/dc1/id/n", "spiffe://a.consul/agent/client/dc/dc1/id/n")]
    public void Leaf_certificate_gets_the_checked_identity_and_no_subject(string requested, string granted)
    {
        var names = Check(new() { Uris = [requested], CommonName = "server.dc1.consul" }).Value;
        Assert.Equal((granted, ""), (Assert.Single(names.Uris), names.CommonName));
    }

    [Theory]
    [InlineData(Web, "server.dc1.consul", false)]
    [InlineData(Web, "SERVER.dc2.consul.", false)]
    [InlineData(Web, "*.dc1.consul", false)]
    [InlineData(Web, "s*.dc1.consul", false)]
    [InlineData(Web, "*.*.consul", false)]
    [InlineData(Web, "n1.server.dc1.consul", false)]
    [InlineData(Web, "*.dc1.peering.a.consul", false)]
    [InlineData(Web, "server.dc1.peering.a.consul", false)]
    [InlineData(Server, "server.dc1.consul", false)]
    [InlineData(Server, "server.dc1.peering.a.consul", true)]
    [InlineData(Web, "*.ingress.consul", true)]
    [InlineData(Web, "*.ingress.dc1.consul", true)]
    [InlineData(Web, "*.example.com", true)]
    [InlineData(Web, "localhost", true)]
    public void Name_of_a_server_is_never_signed(string uri, string name, bool granted) =>
        Assert.Equal(granted, Check(new() { Uris = [uri], Dns = [name] }).Error is null);

    [Theory]
    [InlineData("spiffe://a.consul/ns/default/dc/dc1/svc/admin", false)]
    [InlineData("x,URI=spiffe:", false)]
    [InlineData("x;By=y", false)]
    [InlineData("*.consul/ns/default/dc/dc1/svc/admin", false)]
    [InlineData("server\0.dc1.consul", false)]
    [InlineData("a\r\nb", false)]
    [InlineData("_Grpc.my-host1.example.com.", true)]
    public void DNS_name_that_could_pass_for_another_identity_is_never_signed(string name, bool granted) =>
        Assert.Equal(granted, Check(new() { Uris = [Web], Dns = ["localhost", name] }).Error is null);

    [Fact]
    public void Mail_address_and_short_RSA_key_are_rejected()
    {
        Assert.NotNull(Check(new() { Uris = [Web], Emails = ["a@example.com"] }).Error);
        Assert.NotNull(Check(new() { Uris = [Web] }, rsaBits: 2047).Error);
    }

    private static RpcResult<SubjectNames> Check(SubjectNames names, int rsaBits = 2048) =>
        LeafRules
            .ReadIdentity(new SigningRequest(new SubjectKey("", "rsa", rsaBits), names))
            .TryGet(out var id, out var error)
            ? new LeafRules("a.consul", "dc1", "consul.").ValidateNames(id, names)
            : error;
}
