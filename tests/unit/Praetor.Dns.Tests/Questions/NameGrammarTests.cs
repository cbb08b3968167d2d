using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Tests.Fakes;
using Xunit;

namespace Praetor.Dns.Tests.Questions;

public sealed class NameGrammarTests
{
    [Theory]
    [InlineData("web.service.consul", "service web @dc1")]
    [InlineData("v1.web.service.consul", "service web #v1 @dc1")]
    [InlineData("a.b.c.web.service.consul", "service web #a.b.c @dc1")]
    [InlineData("WEB.Service.CONSUL", "service web @dc1")]
    [InlineData("web.service.dc2.consul", "service web @dc2")]
    [InlineData("web.service.dc2.dc.consul", "service web @dc2")]
    [InlineData("web.service.east.peer.consul", "service web @dc1 peer east")]
    [InlineData("_web._tcp.service.consul", "service web @dc1")]
    [InlineData("_web._udp.service.consul", "service web #udp @dc1")]
    [InlineData("_web._v1.service.dc2.consul", "service web #v1 @dc2")]
    [InlineData("web._tcp.service.consul", "service _tcp #web @dc1")]
    [InlineData("_web.service.consul", "service _web @dc1")]
    [InlineData("service.node.service.consul", "service node #service @dc1")]
    [InlineData("web.connect.consul", "connect web @dc1")]
    [InlineData("web.ingress.dc2.consul", "ingress web @dc2")]
    [InlineData("foo.node.consul", "node foo @dc1")]
    [InlineData("foo.bar.node.dc2.consul", "node foo.bar @dc2")]
    [InlineData("foo.node.east.peer.consul", "node foo @dc1 peer east")]
    [InlineData("my.Query.query.consul", "query my.query @dc1")]
    [InlineData("_my._tcp.query.dc2.consul", "query my @dc2")]
    [InlineData("_my._udp.query.consul", "query my @dc1")]
    [InlineData("_my.dotted.name._tcp.query.consul", "query my.dotted.name @dc1")]
    [InlineData("_my.name.query.consul", "query _my.name @dc1")]
    [InlineData("my.query.east.peer.consul", "nothing")]
    [InlineData("query.consul", "nothing")]
    [InlineData("web.virtual.consul", "virtual web @dc1")]
    [InlineData("web.virtual.east.consul", "virtual web @dc1 peer east")]
    [InlineData("web.virtual.east.peer.consul", "virtual web @dc1 peer east")]
    [InlineData("0a010001.addr.consul", "address 10.1.0.1")]
    [InlineData("0a010001.addr.dc1.consul", "address 10.1.0.1")]
    [InlineData("20010db8000000000000000000000001.addr.consul", "address 2001:db8::1")]
    [InlineData("zz.addr.consul", "nothing")]
    [InlineData("zzzzzzzz.addr.consul", "nothing")]
    [InlineData("a.0a010001.addr.consul", "nothing")]
    [InlineData("consul", "nothing")]
    [InlineData("service.consul", "nothing")]
    [InlineData("foo.consul", "nothing")]
    [InlineData("web.service.dc1.ap.consul", "nothing")]
    [InlineData("web.service.east.peer.dc1.dc.consul", "nothing")]
    [InlineData("web.service.a.b.c.consul", "nothing")]
    [InlineData("we b.service.consul", "nothing")]
    [InlineData("_web._tcp.consul", "nothing")]
    [InlineData("4.3.2.1.in-addr.arpa", "reverse 1.2.3.4")]
    [InlineData("in-addr.arpa", "reverse -")]
    [InlineData("4.3.2.999.in-addr.arpa", "reverse -")]
    [InlineData("1.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa", "reverse 2001:db8::1")]
    [InlineData("x.ip6.arpa", "reverse -")]
    [InlineData("example.com", null)]
    [InlineData("xconsul", null)]
    [InlineData("foo.node.consul.extra", null)]
    [InlineData(".", null)]
    public void Name_is_parsed_into_its_lookup(string name, string? meaning)
    {
        Assert.Equal(meaning, Describe(Read(name, RecordType.A)));
    }

    [Theory]
    [InlineData("_web._tcp.consul", "service web @dc1")]
    [InlineData("_web._v1.consul", "service web #v1 @dc1")]
    [InlineData("_web._tcp.dc2.consul", "service web @dc2")]
    [InlineData("web.consul", "nothing")]
    public void SRV_query_with_an_RFC_2782_name_needs_no_service_label(string name, string meaning)
    {
        Assert.Equal(meaning, Describe(Read(name, RecordType.Srv)));
    }

    [Theory]
    [InlineData("web.service.alt.consul", "alt.consul")]
    [InlineData("web.service.consul", "consul")]
    public void Name_belongs_to_the_longest_matching_zone(string name, string zone)
    {
        var settings = Client.Settings with { AltDomain = "alt.consul" };

        Assert.Equal(zone, new Zones(settings).Read(DnsName.FromText(name), RecordType.A)?.Zone.Text);
    }

    [Theory]
    [InlineData("web", 30)]
    [InlineData("api-main", 40)]
    [InlineData("api-main-2", 50)]
    [InlineData("other", 5)]
    public void Service_TTL_is_chosen_by_exact_name_and_then_by_longest_prefix(string service, uint ttl)
    {
        var ttls = new ServiceTtls(
            new SortedList<string, uint>
            {
                ["web"] = 30,
                ["api*"] = 40,
                ["api-main-*"] = 50,
                ["*"] = 5,
            }
        );

        Assert.Equal(ttl, ttls.Find(service));
    }

    [Fact]
    public void Lookup_asks_the_server_to_filter_instances_by_health()
    {
        var lenient = Assert.IsType<Lookup.Service>(Read("web.service.consul", RecordType.A)!.Lookup);
        var strict = Assert.IsType<Lookup.Service>(
            new Zones(Client.Settings with { OnlyPassing = true })
                .Read(DnsName.FromText("web.service.consul"), RecordType.A)!
                .Lookup
        );

        Assert.Equal((1, 2), (lenient.Request.HealthFilterType, strict.Request.HealthFilterType));
    }

    private static Question? Read(string name, RecordType type)
    {
        var lower = DnsName.FromText(name)!;
        DnsName.ToLower(lower, lower);
        return new Zones(Client.Settings).Read(lower, type);
    }

    private static string? Describe(Question? question) =>
        question?.Lookup switch
        {
            null => null,
            Lookup.Service { Request: var it } => (
                it.Connect ? "connect"
                : it.Ingress ? "ingress"
                : "service"
            )
                + $" {it.ServiceName}"
                + (it.TagFilter ? $" #{Assert.Single(it.ServiceTags!)}" : "")
                + Place(it.Datacenter, it.PeerName),
            Lookup.Node { Request: var it } => $"node {it.Node}" + Place(it.Datacenter, it.PeerName),
            Lookup.Query { Request: var it } => $"query {it.QueryIDOrName}" + Place(it.Datacenter, ""),
            Lookup.Virtual { Request: var it } => $"virtual {it.ServiceName}" + Place(it.Datacenter, it.PeerName),
            Lookup.Address it => $"address {it.Value}",
            Lookup.Reverse it => $"reverse {it.Value?.ToString() ?? "-"}",
            Lookup.Nothing => "nothing",
            _ => question.Lookup.ToString(),
        };

    private static string Place(string datacenter, string peer) =>
        $" @{datacenter}" + (peer.Length > 0 ? $" peer {peer}" : "");
}
