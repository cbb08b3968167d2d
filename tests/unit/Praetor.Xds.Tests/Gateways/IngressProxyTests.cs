using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Queries;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Gateways;

public sealed class IngressProxyTests
{
    private const string Kind = ServiceKinds.IngressGateway;

    private static readonly ConfigEntry Ingress = Entry<IngressGateway>(
        Kind,
        """
        {'Name':'gw','Listeners':[
         {'Port':80,'Protocol':'http','Services':[{'Name':'a','Hosts':['x.org']},{'Name':'b','Hosts':['X.org','x.org:80']}]},
         {'Port':443,'Protocol':'http','TLS':{'Enabled':true},'Services':[{'Name':'b','Hosts':['y.org:443']}]}]}
        """
    );

    /// <summary>Bug: a matcher for SPIFFE IDs made Envoy demand a certificate from browsers.</summary>
    [Fact]
    public void Listener_with_TLS_has_no_matcher_for_client_certificates()
    {
        var chain = new RenderedGateway(Kind, new([AllHttp, Ingress])).Listeners[1].FilterChains[0];

        Assert.Equal(0, UnpackTls(chain).CombinedValidationContext.DefaultValidationContext.CalculateSize());
    }

    [Fact]
    public void Leaf_certificate_includes_the_ingress_DNS_wildcards_and_all_configured_hosts()
    {
        var gateway = new RenderedGateway(Kind, new([AllHttp, Ingress]));
        var chain = gateway.Listeners[1].FilterChains[0];

        Assert.Equal(
            "gw *.ingress.consul *.ingress.dc1.consul x.org X.org y.org\n",
            gateway.FindCertificate(chain).CertificateChain.InlineString
        );
    }

    [Fact]
    public void Only_the_port_whose_leaf_certificate_is_denied_is_closed()
    {
        var gateway = new RenderedGateway(
            Kind,
            new([AllHttp, Ingress]) { Denies = it => it is ServiceLeafQuery { DnsNames.Length: > 0 } }
        );

        Assert.Equal("http:0.0.0.0:80", Assert.Single(gateway.Listeners).Name);
    }

    [Fact]
    public void Mesh_gateway_mode_of_the_gateway_does_not_customize_the_chain_of_a_service()
    {
        var gateway = new RenderedGateway(Kind, new([AllHttp, Ingress]), meshGatewayMode: "local");

        Assert.Equal(
            ["a.default.dc1.internal.td.consul", "b.default.dc1.internal.td.consul"],
            gateway.Clusters.Select(static it => it.Name)
        );
    }

    [Fact]
    public void Service_keeps_its_own_limits_when_an_earlier_listener_reaches_it_through_a_wildcard()
    {
        var entry = Entry<IngressGateway>(
            Kind,
            """
            {'Name':'gw','Defaults':{'MaxConnections':5},'Listeners':[
             {'Port':80,'Protocol':'http','Services':[{'Name':'*'}]},
             {'Port':81,'Protocol':'http','Services':[{'Name':'a','MaxConnections':7}]}]}
            """
        );
        var link = new GatewayService
        {
            Service = new() { Name = "a" },
            Port = 80,
            Protocol = "http",
            FromWildcard = true,
        };

        var gateway = new RenderedGateway(Kind, new([AllHttp, entry]) { Links = [link] });

        Assert.Equal(2, gateway.Listeners.Count);
        Assert.Equal(7u, Assert.Single(gateway.Clusters).CircuitBreakers.Thresholds[0].MaxConnections);
    }

    [Fact]
    public void No_domain_is_in_two_virtual_hosts()
    {
        var hosts = new RenderedGateway(Kind, new([AllHttp, Ingress])).Routes[0].VirtualHosts;

        Assert.Equal(["a x.org", "b x.org:80"], hosts.Select(it => $"{it.Name} {string.Join(' ', it.Domains)}"));
    }

    /// <summary>Bug: the CA rejected the certificate, and the gateway closed its port for all hosts.</summary>
    [Fact]
    public void Host_that_looks_like_a_server_is_left_out_of_the_leaf_certificate()
    {
        var entry = Entry<IngressGateway>(
            Kind,
            "{'Name':'gw','TLS':{'Enabled':true},'Listeners':[{'Port':80,'Protocol':'http','Services':[{'Name':'a','Hosts':['server.x.org','x.org']}]}]}"
        );

        var gateway = new RenderedGateway(Kind, new([AllHttp, entry]));
        var chain = gateway.Listeners[0].FilterChains[0];

        Assert.Equal(
            "gw *.ingress.consul *.ingress.dc1.consul x.org\n",
            gateway.FindCertificate(chain).CertificateChain.InlineString
        );
    }

    [Fact]
    public void Service_with_a_faulty_router_leaves_the_others_of_its_port_alone()
    {
        var router = Entry<ServiceRouter>(
            ConfigEntryKinds.ServiceRouter,
            "{'Name':'a','Routes':[{'Match':{'HTTP':{'PathRegex':'('}}},{'Destination':{'ResponseHeaders':{'Set':{'h':'%REQ%'}}}}]}"
        );

        var gateway = new RenderedGateway(Kind, new([AllHttp, Ingress, router]));

        var hosts = gateway.Routes[0].VirtualHosts;
        Assert.Equal([500u, null], hosts[0].Routes.Select(it => it.DirectResponse?.Status));
        Assert.NotNull(Assert.Single(hosts[1].Routes).Route_);
    }
}
