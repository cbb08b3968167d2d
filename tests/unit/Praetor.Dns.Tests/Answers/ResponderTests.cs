using System.Net;
using Praetor.Dns.Messages;
using Praetor.Dns.Tests.Fakes;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Dns.Tests.Answers;

public sealed class ResponderTests
{
    private const string Soa = "consul. 0 SOA ns.consul. hostmaster.consul. 1800000000 3600 600 86400 0";

    private readonly FakeCatalog _catalog = new();

    [Fact]
    public void Node_gets_its_address_and_its_metadata()
    {
        _catalog.AddNode("foo", "10.1.0.1", ("empty", ""), ("key", "value"), ("rfc1035-x", "plain text"));

        var response = Ask("FOO.node.consul", RecordType.A);

        Assert.Equal("qr aa rd", response.Flags);
        Assert.Equal(["FOO.node.consul. 0 A 10.1.0.1"], response.Answers);
        Assert.Equal(
            ["FOO.node.consul. 0 TXT empty=", "FOO.node.consul. 0 TXT key=value", "FOO.node.consul. 0 TXT plain text"],
            response.Extras
        );
    }

    [Theory]
    [InlineData("web.service.http.port.consul", 80)]
    [InlineData("web.service.metrics.port.consul", 9090)]
    [InlineData("web.service.metrics.port.dc1.dc.consul", 9090)]
    [InlineData("web.service.dc1.dc.metrics.port.consul", 9090)]
    [InlineData("_web._tcp.service.metrics.port.consul", 9090)]
    [InlineData("web.service.query.port.consul", 81)]
    public void Named_port_selects_the_instances_that_have_it(string name, int port)
    {
        NamedPort[] ports =
        [
            new()
            {
                Name = "http",
                Port = 80,
                Default = true,
            },
            new() { Name = "Metrics", Port = 9090 },
            new() { Name = "query", Port = 81 },
        ];
        _catalog.Add(_catalog.AddNode("a", "10.1.0.1"), new NodeService { Service = "web", Ports = ports });
        _catalog.Add("b", "10.1.0.2", "web", 80);

        Assert.Equal([$"{name}. 0 SRV 1 1 {port} a.node.dc1.consul."], Ask(name, RecordType.Srv).Answers);
        Assert.Equal(3, Ask("web.service.missing.port.consul", RecordType.Srv).Code);
    }

    [Theory]
    [InlineData("dc2", true, "10.9.0.1", "10.9.0.2", 9080, "0a090002.addr.dc1.consul")]
    [InlineData("dc1", true, "10.1.0.1", "10.1.0.2", 80, "0a010002.addr.dc1.consul")]
    [InlineData("dc2", false, "10.1.0.1", "10.1.0.2", 80, "0a010002.addr.dc1.consul")]
    public void Other_datacenters_get_WAN_addresses_if_translation_is_configured(
        string own,
        bool translates,
        string nodeAddress,
        string serviceAddress,
        int port,
        string target
    )
    {
        var node = _catalog.AddNode("foo", "10.1.0.1") with
        {
            TaggedAddresses = new SortedList<string, string> { ["lan"] = "10.1.0.1", ["wan"] = "10.9.0.1" },
        };
        var tagged = new SortedList<string, ServiceAddress>
        {
            ["wan"] = new ServiceAddress { Address = "10.9.0.2", Port = 9080 },
        };
        var web = new NodeService
        {
            Service = "web",
            Address = "10.1.0.2",
            Port = 80,
            TaggedAddresses = tagged,
        };
        _catalog.Add(node, web, HealthStatus.Passing);
        _catalog.Add(node, new NodeService { Service = "db", Port = 1 }, HealthStatus.Passing);
        var settings = Client.Settings with { Datacenter = own, TranslateWanAddresses = translates };

        const string Web = "web.service.dc1.consul";
        Assert.Equal([$"{Web}. 0 A {serviceAddress}"], Ask(Web, RecordType.A, settings).Answers);
        Assert.Equal([$"{Web}. 0 SRV 1 1 {port} {target}."], Ask(Web, RecordType.Srv, settings).Answers);
        Assert.Equal(
            [$"db.service.dc1.consul. 0 A {nodeAddress}"],
            Ask("db.service.dc1.consul", RecordType.A, settings).Answers
        );
    }

    [Fact]
    public void Node_metadata_is_omitted_from_address_responses_if_configured()
    {
        _catalog.AddNode("foo", "10.1.0.1", ("key", "value"));
        var settings = Client.Settings with { NodeMetaTxt = false };

        Assert.Empty(Ask("foo.node.consul", RecordType.A, settings).Extras);
        Assert.Equal(["foo.node.consul. 0 TXT key=value"], Ask("foo.node.consul", RecordType.Txt, settings).Answers);
    }

    [Theory]
    [InlineData("a=b", "v", "a`=b=v")]
    [InlineData(" a ", "v", "` a` =v")]
    [InlineData("a`", "v", "a``=v")]
    [InlineData("a", "x`y", "a=x``y")]
    [InlineData("rfc1035-a", "x`y", "x`y")]
    [InlineData("RFC1035-a", "a=b", "a=b")]
    public void Node_metadata_is_encoded_as_in_RFC_1464(string key, string value, string text)
    {
        _catalog.AddNode("foo", "10.1.0.1", (key, value));

        Assert.Equal([$"foo.node.consul. 0 TXT {text}"], Ask("foo.node.consul", RecordType.Txt).Answers);
    }

    [Fact]
    public void Node_without_a_record_of_the_asked_type_gets_an_empty_response_without_SOA()
    {
        _catalog.AddNode("foo", "10.1.0.1");
        _catalog.AddNode("six", "2001:db8::1");

        foreach (var response in new[] { Ask("foo.node.consul", RecordType.Srv), Ask("six.node.consul", RecordType.A) })
        {
            Assert.Equal(0, response.Code);
            Assert.Empty(response.Answers);
            Assert.Empty(response.Authority);
        }

        Assert.Equal(["six.node.consul. 0 AAAA 2001:db8::1"], Ask("six.node.consul", RecordType.Any).Answers);
    }

    [Fact]
    public void Node_whose_address_is_an_external_host_name_gets_a_CNAME()
    {
        _catalog.AddNode("ext", "www.example.org");

        Assert.Equal(["ext.node.consul. 0 CNAME www.example.org."], Ask("ext.node.consul", RecordType.A).Answers);
        Assert.Empty(Ask("ext.node.consul", RecordType.Cname).Answers);
    }

    /// <summary>Bug: the alias was returned alone, and resolvers took it for a response without addresses.</summary>
    [Fact]
    public void CNAME_within_our_zone_comes_with_the_records_of_its_target()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.AddNode("front", "web.service.consul");
        _catalog.Add(
            _catalog.AddNode("b", "10.1.0.2"),
            new NodeService { Service = "site", Address = "FRONT.node.consul" }
        );

        Assert.Equal(
            [
                "site.service.consul. 0 CNAME FRONT.node.consul.",
                "FRONT.node.consul. 0 CNAME web.service.consul.",
                "web.service.consul. 0 A 10.1.0.1",
            ],
            Ask("site.service.consul", RecordType.A).Answers
        );
        Assert.Equal(
            ["site.service.consul. 0 CNAME FRONT.node.consul.", "FRONT.node.consul. 0 CNAME web.service.consul."],
            Ask("site.service.consul", RecordType.Aaaa).Answers
        );
    }

    [Fact]
    public void The_target_of_an_SRV_record_within_our_own_zone_comes_with_its_address()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.Add(
            _catalog.AddNode("b", "10.1.0.2"),
            new NodeService
            {
                Service = "site",
                Address = "web.service.consul",
                Port = 81,
            }
        );

        var response = Ask("site.service.consul", RecordType.Srv);

        Assert.Equal(["site.service.consul. 0 SRV 1 1 81 web.service.consul."], response.Answers);
        Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], response.Extras);
    }

    [Fact]
    public void Service_whose_address_is_its_own_DNS_name_gets_the_address_of_its_node()
    {
        var service = new NodeService
        {
            Service = "self",
            Address = "self.service.consul",
            Port = 81,
        };
        _catalog.Add(_catalog.AddNode("b", "10.1.0.2"), service);

        var response = Ask("Self.service.consul", RecordType.Srv);

        Assert.Equal(["Self.service.consul. 0 SRV 1 1 81 b.node.dc1.consul."], response.Answers);
        Assert.Equal(["b.node.dc1.consul. 0 A 10.1.0.2"], response.Extras);
        Assert.Equal(["Self.service.consul. 0 A 10.1.0.2"], Ask("Self.service.consul", RecordType.A).Answers);
    }

    [Fact]
    public void Aliases_that_lead_round_in_a_circle_are_followed_once()
    {
        _catalog.AddNode("ping", "pong.node.consul");
        _catalog.AddNode("pong", "ping.node.consul");

        Assert.Equal(
            ["ping.node.consul. 0 CNAME pong.node.consul.", "pong.node.consul. 0 CNAME ping.node.consul."],
            Ask("ping.node.consul", RecordType.A).Answers
        );
    }

    /// <summary>
    /// Bug: one DNS query became 3,600 queries of the catalog; later 33 queries, however long their replies were.
    /// </summary>
    [Theory]
    [InlineData(0, 17, 34)]
    [InlineData(20_000, 2, 2)]
    public void Instances_that_are_aliases_of_each_other_cost_a_bounded_number_of_queries(
        int tagLength,
        int queriesMin,
        int queriesMax
    )
    {
        string[] tags = [.. Enumerable.Range(0, 16).Select(static number => $"t{number}")];
        foreach (var tag in tags)
        {
            var service = new NodeService
            {
                Service = "web",
                Tags = [.. tags, new string('x', tagLength)],
                Address = $"{tag}.web.service.consul",
            };
            _catalog.Add(_catalog.AddNode(tag, "10.1.0.1"), service);
        }

        Ask("web.service.consul", RecordType.A);

        Assert.InRange(_catalog.Requests.Count, queriesMin, queriesMax);
    }

    [Theory]
    [InlineData("nope.node.consul")]
    [InlineData("nope.service.consul")]
    [InlineData("web.service.dc2.consul")]
    [InlineData("foo.node.dc2.consul")]
    [InlineData("consul")]
    public void Unknown_name_gets_NXDOMAIN(string name)
    {
        _catalog.Add("foo", "10.1.0.1", "web", 80);

        var response = Ask(name, RecordType.A);

        Assert.Equal((3, "qr aa rd"), (response.Code, response.Flags));
        Assert.Empty(response.Answers);
        Assert.Equal([Soa], response.Authority);
    }

    [Fact]
    public void Service_gets_each_address_of_its_instances_once()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.Add("b", "10.1.0.2", "web", 81, HealthStatus.Warning);
        _catalog.Add("c", "10.1.0.3", "web", 82, HealthStatus.Critical);
        _catalog.Add("d", "10.1.0.1", "web", 83);
        _catalog.Add("e", "2001:db8::1", "web", 83);

        Assert.Equal(
            ["web.service.consul. 0 A 10.1.0.1", "web.service.consul. 0 A 10.1.0.2"],
            Ask("web.service.consul", RecordType.A).Answers.Order()
        );
        Assert.Equal(["web.service.consul. 0 AAAA 2001:db8::1"], Ask("web.service.consul", RecordType.Aaaa).Answers);
        Assert.Equal(3, Ask("web.service.consul", RecordType.Txt).Answers.Count);
        Assert.Equal([Soa], Ask("web.service.consul", RecordType.Ptr).Authority);
    }

    /// <summary>A service that has only IPv4 addresses is served by a loop of its own.</summary>
    [Fact]
    public void IPv4_address_shared_by_two_instances_appears_once_in_the_response()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.Add("b", "10.1.0.2", "web", 80);
        _catalog.Add("c", "10.1.0.1", "web", 81);

        Assert.Equal(
            ["web.service.consul. 0 A 10.1.0.1", "web.service.consul. 0 A 10.1.0.2"],
            Ask("web.service.consul", RecordType.A).Answers.Order()
        );
    }

    [Fact]
    public void The_addresses_of_a_service_have_its_TTL_also_after_an_alias()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.AddNode("front", "web.service.consul");
        var settings = Client.Settings with
        {
            NodeTtl = 5,
            ServiceTtl = new SortedList<string, uint> { ["web"] = 7 },
        };

        Assert.Equal(["web.service.consul. 7 A 10.1.0.1"], Ask("web.service.consul", RecordType.A, settings).Answers);
        Assert.Equal(
            ["front.node.consul. 5 CNAME web.service.consul.", "web.service.consul. 7 A 10.1.0.1"],
            Ask("front.node.consul", RecordType.A, settings).Answers
        );
    }

    [Fact]
    public void SRV_targets_name_the_node_or_the_address_of_the_service()
    {
        var node = _catalog.AddNode("a", "10.1.0.1", ("k", "v"));
        var weights = new Weights { Passing = 5, Warning = 2 };
        _catalog.Add(
            node,
            new NodeService
            {
                Service = "web",
                Port = 80,
                Weights = weights,
            },
            "passing",
            "warning"
        );
        _catalog.Add(
            _catalog.AddNode("b", "10.1.0.2"),
            new NodeService
            {
                Service = "web",
                Address = "2001:db8::9",
                Port = 81,
            }
        );
        _catalog.Add(
            _catalog.AddNode("c", "10.1.0.3"),
            new NodeService
            {
                Service = "web",
                Address = "svc.example.net",
                Port = 82,
            }
        );

        var response = Ask("web.service.consul", RecordType.Srv);

        Assert.Equal(
            [
                "web.service.consul. 0 SRV 1 1 81 20010db8000000000000000000000009.addr.dc1.consul.",
                "web.service.consul. 0 SRV 1 1 82 svc.example.net.",
                "web.service.consul. 0 SRV 1 2 80 a.node.dc1.consul.",
            ],
            response.Answers.Order()
        );
        Assert.Equal(
            [
                "20010db8000000000000000000000009.addr.dc1.consul. 0 AAAA 2001:db8::9",
                "a.node.dc1.consul. 0 A 10.1.0.1",
                "a.node.dc1.consul. 0 TXT k=v",
            ],
            response.Extras.Order()
        );
    }

    [Fact]
    public void Instances_with_the_same_address_and_port_give_one_SRV_record()
    {
        var node = _catalog.AddNode("a", "10.1.0.1");
        _catalog.Add(
            node,
            new NodeService
            {
                ID = "1",
                Service = "web",
                Port = 80,
            }
        );
        _catalog.Add(
            node,
            new NodeService
            {
                ID = "2",
                Service = "web",
                Port = 80,
            }
        );
        _catalog.Add(
            node,
            new NodeService
            {
                ID = "3",
                Service = "web",
                Port = 81,
            }
        );

        Assert.Equal(2, Ask("web.service.consul", RecordType.Srv).Answers.Count);
    }

    [Fact]
    public void Service_gets_at_most_one_CNAME_and_none_if_it_has_an_address()
    {
        var node = _catalog.AddNode("a", "10.1.0.1");
        _catalog.Add(node, new NodeService { Service = "web", Address = "one.example.net" });
        _catalog.Add(node, new NodeService { Service = "web", Address = "two.example.net" });

        Assert.EndsWith(".example.net.", Assert.Single(Ask("web.service.consul", RecordType.A).Answers));

        _catalog.Add(node, new NodeService { Service = "web" });
        Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], Ask("web.service.consul", RecordType.A).Answers);
    }

    [Fact]
    public void Query_type_selects_the_IPv4_or_IPv6_address()
    {
        var node = _catalog.AddNode("a", "10.1.0.1") with
        {
            TaggedAddresses = new SortedList<string, string> { ["lan_ipv6"] = "2001:db8::5" },
        };
        _catalog.Add(node, new NodeService { Service = "web" });

        Assert.Equal(["web.service.consul. 0 AAAA 2001:db8::5"], Ask("web.service.consul", RecordType.Aaaa).Answers);
        Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], Ask("web.service.consul", RecordType.A).Answers);
    }

    [Fact]
    public void SOA_and_NS_responses_name_the_servers()
    {
        _catalog.Add("alpha", "127.0.0.1", "consul", 8300);
        _catalog.Add("under_score", "127.0.0.2", "consul", 8300);
        string[] glue = ["alpha.node.dc1.consul. 0 A 127.0.0.1"];
        string[] servers = ["consul. 0 NS alpha.node.dc1.consul."];

        var soa = Ask("bogus.consul", RecordType.Soa);
        Assert.Equal([Soa], soa.Answers);
        Assert.Equal(servers, soa.Authority);
        Assert.Equal(glue, soa.Extras);

        var names = Ask("consul", RecordType.NS);
        Assert.Equal(servers, names.Answers);
        Assert.Equal(glue, names.Extras);
    }

    [Fact]
    public void Query_in_the_alternative_domain_gets_names_of_that_domain()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        var settings = Client.Settings with { AltDomain = "alt.test." };

        Assert.Equal(
            ["web.service.alt.test. 0 SRV 1 1 80 a.node.dc1.alt.test."],
            Ask("web.service.alt.test", RecordType.Srv, settings).Answers
        );
        Assert.StartsWith("alt.test. ", Ask("x.alt.test", RecordType.A, settings).Authority[0]);
        // As in Consul, where the zone's own name is not below it.
        Assert.StartsWith("consul. ", Ask("alt.test", RecordType.A, settings).Authority[0]);
    }

    [Fact]
    public void Addr_name_gets_the_address_that_it_encodes()
    {
        var a = Ask("0a010001.addr.consul", RecordType.A);
        Assert.Equal(["0a010001.addr.consul. 0 A 10.1.0.1"], a.Answers);

        var srv = Ask("0a010001.addr.consul", RecordType.Srv);
        Assert.Empty(srv.Answers);
        Assert.Equal(["0a010001.addr.consul. 0 A 10.1.0.1"], srv.Extras);

        Assert.Equal(3, Ask("zz.addr.consul", RecordType.A).Code);
    }

    /// <summary>Bug: the agent relied on the server to leave them out.</summary>
    [Fact]
    public void Critical_instances_that_a_server_of_Consul_sends_are_omitted()
    {
        _catalog.IsConsul = true;
        _catalog.Add("a", "10.1.0.1", "web", 80, HealthStatus.Passing);
        _catalog.Add("b", "10.1.0.2", "web", 80, HealthStatus.Critical);

        Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], Ask("web.service.consul", RecordType.A).Answers);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Reverse_lookup_finds_nodes_and_then_services(bool isConsul)
    {
        _catalog.IsConsul = isConsul;
        _catalog.AddNode("foo", "10.1.0.1");
        _catalog.Add(_catalog.AddNode("b", "10.1.0.2"), new NodeService { Service = "web", Address = "10.9.0.2" });

        Assert.Equal(
            ["1.0.1.10.in-addr.arpa. 0 PTR foo.node.dc1.consul."],
            Ask("1.0.1.10.in-addr.arpa", RecordType.Ptr).Answers
        );
        Assert.Equal(
            ["2.0.9.10.in-addr.arpa. 0 PTR web.service.dc1.consul."],
            Ask("2.0.9.10.in-addr.arpa", RecordType.A).Answers
        );

        var unknown = Ask("9.9.9.9.in-addr.arpa", RecordType.Ptr);
        Assert.Equal((3, "qr aa rd"), (unknown.Code, unknown.Flags));
        Assert.Contains(" SOA ", Assert.Single(unknown.Authority), StringComparison.Ordinal);
        Assert.Equal(2, Ask("1.10.in-addr.arpa", RecordType.Ptr).Code);
    }

    [Fact]
    public void Reverse_lookup_ignores_the_tagged_addresses_that_a_Consul_server_finds()
    {
        _catalog.IsConsul = true;
        var tagged = new SortedList<string, ServiceAddress> { ["wan"] = new() { Address = "10.9.0.2" } };
        _catalog.Add(_catalog.AddNode("b", "10.1.0.2"), new NodeService { Service = "web", TaggedAddresses = tagged });

        Assert.Empty(Ask("2.0.9.10.in-addr.arpa", RecordType.Ptr).Answers);
    }

    [Fact]
    public void Configured_domain_is_lower_cased_in_responses()
    {
        _catalog.AddNode("foo", "10.1.0.1");
        var client = new Client(_catalog, Client.Settings with { Domain = "Corp.EXAMPLE." });

        Assert.Equal(
            ["1.0.1.10.in-addr.arpa. 0 PTR foo.node.dc1.corp.example."],
            client.Ask("1.0.1.10.in-addr.arpa", RecordType.Ptr).Answers
        );
    }

    [Fact]
    public void Domain_below_home_arpa_is_no_reverse_zone()
    {
        _catalog.AddNode("foo", "10.1.0.1");
        var client = new Client(_catalog, Client.Settings with { Domain = "consul.home.arpa." });

        Assert.Single(client.Ask("foo.node.consul.home.arpa", RecordType.A).Answers);
    }

    [Fact]
    public void Names_outside_our_zones_are_rejected_without_recursors()
    {
        var response = Ask("example.com", RecordType.A, edns: 4096);

        Assert.Equal((5, "qr rd"), (response.Code, response.Flags));
        Assert.Empty(response.Extras);
    }

    [Fact]
    public void Zone_transfers_and_other_opcodes_get_NOTIMP()
    {
        Assert.Equal((4, "qr aa rd"), (Ask("consul", RecordType.Axfr).Code, Ask("consul", RecordType.Axfr).Flags));

        var notQuery = Client.Query("foo.node.consul", RecordType.A);
        notQuery[2] |= 2 << 3;
        var response = new Client(_catalog, Client.Settings).AskRaw(notQuery);
        Assert.Equal([0, 7, 0x91, 0x04, 0, 0, 0, 0, 0, 0, 0, 0], response);
    }

    [Fact]
    public void Error_of_a_server_gets_SERVFAIL()
    {
        _catalog.Error = new RpcError(RpcErrorCode.NoLeader, WellKnownErrors.NoLeader);

        Assert.Equal(
            (2, 0),
            (Ask("web.service.consul", RecordType.A).Code, Ask("a.node.consul", RecordType.A).Authority.Count)
        );
        Assert.Equal(2, Ask("1.0.1.10.in-addr.arpa", RecordType.Ptr).Code);
        // The zone is ours all the same.
        Assert.Equal([Soa], Ask("consul", RecordType.Soa).Answers);
    }

    [Fact]
    public void Stale_result_that_is_too_old_is_read_again_from_the_leader()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.LastContact = TimeSpan.FromMinutes(2);

        Ask("web.service.consul", RecordType.A, Client.Settings with { StaleMax = TimeSpan.FromMinutes(1) });

        Assert.Equal([true, false], _catalog.Requests.Cast<ServiceSpecificRequest>().Select(it => it.AllowStale));
    }

    [Fact]
    public void Client_subnet_option_is_echoed_with_scope_zero()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80);
        var query = Client.Query("web.service.consul", RecordType.A, 4096, option: [0, 8, 0, 7, 0, 1, 24, 9, 10, 1, 2]);

        var response = Decoded.Read(new Client(_catalog, Client.Settings).AskRaw(query));

        Assert.Equal(["OPT 4096 00080007000118000a0102"], response.Extras);
    }

    /// <summary>Goal: the server learns who asks, and the client where else the response is good.</summary>
    [Theory]
    [InlineData("", "10.0.0.9", "")]
    [InlineData("0007000118000a0102", "10.1.2.0", " 00080007000118180a0102")]
    [InlineData("000a00023000200100000db8", "2001:0:db8::", " 0008000a00023030200100000db8")]
    public void Prepared_query_is_executed_with_the_address_of_the_DNS_client(
        string subnet,
        string client,
        string returned
    )
    {
        var instance = _catalog.Add("a", "10.1.0.1", "web", 80);
        _catalog.Queries["near"] = new PreparedQueryExecuteResponse { Service = "web", Nodes = [instance] };
        byte[] option = subnet.Length == 0 ? [] : [0, 8, .. Convert.FromHexString(subnet)];
        var query = Client.Query("near.query.consul", RecordType.A, 4096, option: option);

        var response = Decoded.Read(new Client(_catalog, Client.Settings).AskRaw(query));

        Assert.Equal(["near.query.consul. 0 A 10.1.0.1"], response.Answers);
        Assert.Equal([$"OPT 4096{returned}"], response.Extras);
        var request = Assert.IsType<PreparedQueryExecuteRequest>(Assert.Single(_catalog.Requests));
        Assert.Equal((client, ""), (request.Source.IP, request.Source.Node));
    }

    [Theory]
    [InlineData("9s", 9)]
    [InlineData("", 30)]
    public void The_response_of_a_prepared_query_keeps_its_order_and_has_its_TTL(string configured, int ttl)
    {
        var nodes = Enumerable
            .Range(0, 5)
            .Select(i => _catalog.Add($"n{i}", $"10.1.0.{i}", "web", i, "passing"))
            .ToList();
        _catalog.Queries["all"] = new PreparedQueryExecuteResponse
        {
            Service = "web",
            Nodes = nodes,
            Dns = new QueryDnsOptions { Ttl = configured },
        };
        var settings = Client.Settings with { ServiceTtl = new SortedList<string, uint> { ["web"] = 30 } };

        var addresses = Ask("_all._tcp.query.consul", RecordType.A, settings, 4096).Answers;
        Assert.Equal(Enumerable.Range(0, 5).Select(i => $"_all._tcp.query.consul. {ttl} A 10.1.0.{i}"), addresses);

        var services = Ask("all.query.consul", RecordType.Srv, settings, 4096).Answers;
        Assert.Equal(
            Enumerable.Range(0, 5).Select(i => $"all.query.consul. {ttl} SRV 1 1 {i} n{i}.node.dc1.consul."),
            services
        );
    }

    [Theory]
    [InlineData(1, new[] { 6 })]
    [InlineData(10, new[] { 6, 0 })]
    public void Prepared_query_asks_for_all_instances_only_if_a_sample_has_too_few_addresses(
        int instancesPerAddress,
        int[] limits
    )
    {
        var nodes = Enumerable
            .Range(0, 100)
            .Select(i => _catalog.Add($"n{i}", $"10.1.0.{i / instancesPerAddress}", "web", i));
        _catalog.Queries["many"] = new PreparedQueryExecuteResponse { Service = "web", Nodes = [.. nodes] };

        var response = Ask("many.query.consul", RecordType.A);

        Assert.Equal(Enumerable.Range(0, 3).Select(i => $"many.query.consul. 0 A 10.1.0.{i}"), response.Answers);
        Assert.Equal(limits, _catalog.Requests.Cast<PreparedQueryExecuteRequest>().Select(static it => it.Limit));
    }

    [Fact]
    public void Prepared_query_without_results_gets_NXDOMAIN()
    {
        _catalog.Queries["none"] = new PreparedQueryExecuteResponse { Service = "web" };

        foreach (var name in new[] { "none.query.consul", "unknown.query.consul" })
        {
            var response = Ask(name, RecordType.A);
            Assert.Equal(3, response.Code);
            Assert.Equal([Soa], response.Authority);
        }
    }

    [Fact]
    public void Virtual_name_gets_the_virtual_IP_of_its_service()
    {
        _catalog.VirtualIPs["web"] = "240.0.0.1";
        var settings = Client.Settings with { NodeTtl = 5 };

        Assert.Equal(["web.virtual.consul. 5 A 240.0.0.1"], Ask("web.virtual.consul", RecordType.A, settings).Answers);
        var none = Ask("db.virtual.consul", RecordType.A);
        Assert.Equal((0, 0, 0), (none.Code, none.Answers.Count, none.Authority.Count));
    }

    [Theory]
    [InlineData("Aaaa")]
    [InlineData("Srv")]
    [InlineData("Txt")]
    public void Virtual_IP_is_an_additional_record_for_another_query_type(string type)
    {
        _catalog.VirtualIPs["web"] = "240.0.0.1";

        var response = Ask("web.virtual.consul", Enum.Parse<RecordType>(type));

        Assert.Equal((0, 0), (response.Code, response.Answers.Count));
        Assert.Equal(["web.virtual.consul. 0 A 240.0.0.1"], response.Extras);
    }

    /// <summary>A server of Consul 1.22 can send the IPv6 form.</summary>
    [Theory]
    [InlineData("240.0.0.7")]
    [InlineData("2000::ffff:0:7")]
    public void IPv6_node_returns_each_form_of_a_virtual_IP_for_its_record_type(string fromServer)
    {
        _catalog.VirtualIPs["web"] = fromServer;
        var settings = Client.Settings with { IsIPv6Node = true };

        Assert.Equal(["web.virtual.consul. 0 A 240.0.0.7"], Ask("web.virtual.consul", RecordType.A, settings).Answers);
        Assert.Equal(
            ["web.virtual.consul. 0 AAAA 2000::ffff:0:7"],
            Ask("web.virtual.consul", RecordType.Aaaa, settings).Answers
        );
    }

    [Theory]
    [InlineData(0x0000, 0x8400)]
    [InlineData(0x0100, 0x8500)]
    [InlineData(0x0110, 0x8510)]
    [InlineData(0x0120, 0x8500)]
    public void Response_copies_the_RD_and_CD_flags_of_the_query(int asked, int expected)
    {
        _catalog.AddNode("foo", "10.1.0.1");
        var query = Client.Query("foo.node.consul", RecordType.A);
        (query[2], query[3]) = ((byte)(asked >> 8), (byte)asked);

        var response = new Client(_catalog, Client.Settings).AskRaw(query);

        Assert.Equal(expected, (response[2] << 8) | response[3]);
    }

    [Fact]
    public void Shuffling_produces_every_order_of_the_instances()
    {
        for (var i = 0; i < 3; i++)
        {
            _catalog.Add($"n{i}", $"10.1.0.{i}", "web", 80);
        }

        var client = new Client(_catalog, Client.Settings);
        var commands = Enumerable
            .Range(0, 200)
            .Select(_ => string.Join(' ', client.Ask("web.service.consul", RecordType.A).Answers))
            .Distinct();

        Assert.Equal(6, commands.Count());
    }

    [Fact]
    public void A_response_costs_no_allocation_for_its_records()
    {
        // Goal: nothing of ours on the heap. Method: a server that always gives the same complete response. A debug
        // build has the state of an async method there, once per query.
        for (var i = 0; i < 20; i++)
        {
            _catalog.Add($"n{i}", $"10.1.0.{i}", "web", 80, HealthStatus.Passing);
        }

        var link = new SameResponse(_catalog);
        var responder = new Praetor.Dns.Answers.Responder(
            new Praetor.Dns.Questions.Zones(Client.Settings),
            link,
            new Praetor.Dns.Recursion.Recursors(Client.Seams),
            Client.Metrics,
            new FixedTime(1),
            new Random(1)
        );
        var query = Client.Query("web.service.consul", RecordType.Srv, 4096);
        var response = new byte[65535];
        var client = new IPEndPoint(IPAddress.Loopback, 4000).Serialize();
        void Ask() => responder.Begin(query, Transport.Udp, client, response, CancellationToken.None);
        Ask();

        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var i = 0; i < 100; i++)
        {
            Ask();
        }

        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) / 100, 0, 250);
    }

    private Decoded Ask(string name, RecordType type, DnsSettings? settings = null, int? edns = null) =>
        new Client(_catalog, settings ?? Client.Settings).Ask(name, type, edns: edns);

    private sealed class SameResponse(FakeCatalog catalog) : IServerLink
    {
        private object? _response;

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            if (_response is null)
            {
                var call = catalog.CallAsync(method, request, cancellationToken).AsTask();
                Assert.True(call.IsCompletedSuccessfully);
                _response = call.Result.Value;
            }

            return new((TReply)_response!);
        }
    }
}
