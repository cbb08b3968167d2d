using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Http.Rbac.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Gateways;

public sealed class ApiProxyTests
{
    private const string ToA = "{'Services':[{'Name':'a'}]}";

    private static readonly string[] Providers = ["default", "override", "rule", "service"];

    /// <summary>
    /// Bug: the gateway repeated a large splitter for each match until it failed, and so never got a new policy for
    /// another service.
    /// </summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(20, true)]
    [InlineData(200, true)]
    public void Rule_whose_matches_and_splitter_are_too_large_fails_without_affecting_others(int count, bool fails)
    {
        var headers = string.Join(',', Enumerable.Range(0, 60).Select(it => $"'h{it}':'{new string('v', 8000)}'"));
        var matches = Enumerable.Range(0, count).Select(it => $"{{'Path':{{'Match':'exact','Value':'/{it}'}} }}");

        var gateway = Render(
            "'Default':{JWT default}",
            $"{{'Matches':[{string.Join(',', matches)}],'Services':[{{'Name':'b'}}]}},{ToA}",
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $$"""{'Name':'b','Splits':[{'Weight':100,'RequestHeaders':{'Set':{ {{headers}} } } }]}"""
            )
        );

        Assert.Equal(fails, ListRoutes(gateway)[0].DirectResponse is not null);
        Assert.Equal("default", FormatIssuers(ListRoutes(gateway)[^1]));
    }

    /// <summary>
    /// Bug: changes of headers cost the gateway more than their bytes, for which alone the service was charged.
    /// </summary>
    [Fact]
    public void Splitter_with_many_short_header_names_fails_only_its_own_rules()
    {
        var names = string.Join(',', Enumerable.Repeat("''", 24_400));

        var gateway = Render(
            "'Default':{JWT default}",
            string.Join(',', Enumerable.Repeat("{'Services':[{'Name':'a'},{'Name':'b'}]}", 42).Append(ToA)),
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $$"""{'Name':'b','Splits':[{'Weight':100,'RequestHeaders':{'Remove':[{{names}}]} }]}"""
            )
        );

        Assert.NotNull(ListRoutes(gateway)[^2].DirectResponse);
        Assert.Equal("default", FormatIssuers(ListRoutes(gateway)[^1]));
    }

    /// <summary>The rules are one without a policy, one with its own, and one with a policy of a service too.</summary>
    [Theory]
    [InlineData("'Hostname':''", "|rule|rule service")]
    [InlineData("'Default':{JWT default}", "default|rule|rule service")]
    [InlineData("'Default':{JWT default},'Override':{JWT override}", "override|override|override")]
    public void Each_route_requires_the_JWTs_of_the_policies_that_apply(string listener, string required)
    {
        var gateway = Render(
            listener,
            $$"""
            {{ToA}},{'Filters':{JWT rule},'Services':[{'Name':'a'}]},
            {'Filters':{JWT rule},'Services':[{'Name':'a'},{'Name':'b','Filters':{JWT service} }]}
            """
        );

        var manager = UnpackManager(Assert.Single(gateway.Listeners).FilterChains[0]);
        Assert.Equal(["jwt_authn", "rbac", "router"], manager.HttpFilters.Select(it => it.Name.Split('.')[^1]));
        Assert.Equal(("80_jwt", true), (manager.Rds.RouteConfigName, manager.NormalizePath));
        Assert.Equal(required, string.Join('|', ListRoutes(gateway).Select(FormatIssuers)));
    }

    [Theory]
    [InlineData("{JWT rule}", "/admin", "tcp", "/admin")]
    [InlineData("{JWT rule}", "/admin(", "a", "")]
    public void Protected_rule_that_cannot_be_served_does_not_fall_through_to_an_unprotected_rule(
        string filters,
        string path,
        string service,
        string pattern
    )
    {
        var gateway = Render(
            "'Hostname':''",
            $$"""{{ToA}},{'Filters':{{filters}},'Matches':[{'Path':{'Match':'regex','Value':'{{path}}'} }],'Services':[{'Name':'{{service}}'}]}""",
            Entry<ServiceResolver>(ConfigEntryKinds.ServiceResolver, "{'Name':'tcp','DefaultSubset':'none'}")
        );

        var first = ListRoutes(gateway)[0];
        Assert.Equal((500u, pattern), (first.DirectResponse.Status, first.Match.SafeRegex?.Regex ?? ""));
    }

    [Fact]
    public void Rule_with_a_missing_provider_requires_a_token_that_no_filter_verifies()
    {
        var gateway = Render("'Hostname':''", "{'Filters':{JWT missing},'Services':[{'Name':'a'}]}");

        var rules = ListRoutes(gateway)[0].TypedPerFilterConfig["envoy.filters.http.rbac"].Unpack<RBACPerRoute>();
        Assert.Equal(
            "jwt_payload_missing",
            rules.Rbac.Rules.Policies.Values.Single().Principals[0].Metadata.Path[0].Key
        );
        Assert.Equal(
            ["rbac", "router"],
            UnpackManager(gateway.Listeners[0].FilterChains[0]).HttpFilters.Select(it => it.Name.Split('.')[^1])
        );
    }

    /// <summary>Bug: the service received <c>//cart</c> for <c>/shop/cart</c>.</summary>
    [Theory]
    [InlineData("/v1.0", "/", @"^/v1\.0(/?)(.*)")]
    [InlineData("/shop/", "/", null)]
    [InlineData("/shop", "/new/", null)]
    public void Only_a_rewrite_that_would_give_a_leading_double_slash_uses_a_pattern(
        string prefix,
        string path,
        string? pattern
    )
    {
        var gateway = Render(
            "'Hostname':''",
            $$"""{'Matches':[{'Path':{'Match':'prefix','Value':'{{prefix}}'} }],'Filters':{'URLRewrite':{'Path':'{{path}}'} },'Services':[{'Name':'a'}]}"""
        );

        var action = Assert.Single(ListRoutes(gateway)).Route_;
        Assert.Equal(
            (pattern, pattern is null ? path : ""),
            (action.RegexRewrite?.Pattern.Regex, action.PrefixRewrite)
        );
    }

    /// <summary>Bug: the write was rejected.</summary>
    [Fact]
    public void Negative_timeout_of_a_rule_disables_the_timeout()
    {
        const string Rule = "{'Filters':{'TimeoutFilter':{'RequestTimeout':-1}},'Services':[{'Name':'a'}]}";

        Assert.Null(RenderedSidecar.Json<HttpRoute>($"{{'Name':'r','Rules':[{Rule}]}}").Fault());
        Assert.Equal(new(), Assert.Single(ListRoutes(Render("'Hostname':''", Rule))).Route_.Timeout);
    }

    [Fact]
    public void Retries_timeouts_response_headers_and_the_size_of_headers_reach_Envoy()
    {
        var gateway = Render(
            "'MaxRequestHeadersKB':96",
            """
            {'Filters':{'RetryFilter':{'NumRetries':3,'RetryOnStatusCodes':[503]},'TimeoutFilter':{'RequestTimeout':1000000000}},
             'ResponseFilters':{'Headers':[{'Set':{'h':'rule'},'Remove':['r']}]},
             'Services':[{'Name':'a','Filters':{'TimeoutFilter':{'RequestTimeout':2000000000}},'ResponseFilters':{'Headers':[{'Set':{'h':'service'}}]}}]}
            """
        );

        var route = Assert.Single(ListRoutes(gateway));
        Assert.Equal(
            (3u, "retriable-status-codes"),
            (route.Route_.RetryPolicy.NumRetries, route.Route_.RetryPolicy.RetryOn)
        );
        Assert.Equal(2, route.Route_.Timeout.Seconds);
        Assert.Equal(
            ("service", "r"),
            (Assert.Single(route.ResponseHeadersToAdd).Header.Value, Assert.Single(route.ResponseHeadersToRemove))
        );
        Assert.Equal(96u, UnpackManager(gateway.Listeners[0].FilterChains[0]).MaxRequestHeadersKb);
    }

    [Theory]
    [InlineData("'Hostname':''", 80u)]
    [InlineData("'MaxRequestHeadersKB':96", 96u)]
    public void Header_limit_of_the_proxy_applies_unless_the_listener_has_its_own(string listener, uint expected)
    {
        var config = new Dictionary<string, object?> { ["max_request_headers_kb"] = 80L };

        var gateway = new RenderedGateway(ServiceKinds.ApiGateway, BuildNodes(listener, ToA), config: config);

        Assert.Equal(expected, UnpackManager(gateway.Listeners[0].FilterChains[0]).MaxRequestHeadersKb);
    }

    [Fact]
    public void Splitter_of_a_service_is_flattened_into_the_rule()
    {
        var gateway = Render(
            "'Hostname':''",
            "{'Services':[{'Name':'a','Weight':1},{'Name':'c','Weight':3}]}",
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                "{'Name':'a','Splits':[{'Weight':20},{'Weight':80,'Service':'b'}]}"
            )
        );

        Assert.Equal(
            ["a500", "b2000", "c7500"],
            ListRoutes(gateway)[0].Route_.WeightedClusters.Clusters.Select(it => $"{it.Name[0]}{it.Weight}")
        );
    }

    [Fact]
    public void Each_certificate_gets_a_filter_chain_with_its_SNI_names_and_the_TLS_version_of_the_listener()
    {
        var gateway = Render(
            "'TLS':{'MinVersion':'TLSv1_3','Certificates':[{'Name':'x.org'},{'Name':'y.org'},{'Kind':'file-system-certificate','Name':'f'}]}",
            ToA,
            Inline("x.org"),
            Inline("y.org"),
            Entry<FileSystemCertificate>(
                ConfigEntryKinds.FileSystemCertificate,
                "{'Name':'f','Certificate':'/c','PrivateKey':'/k'}"
            )
        );

        var chains = gateway.Listeners[0].FilterChains;
        Assert.Equal(
            ["x.org both.org", "y.org", ""],
            chains.Select(it => string.Join(' ', it.FilterChainMatch?.ServerNames ?? []))
        );
        Assert.All(
            chains,
            it =>
                Assert.Equal(TlsParameters.Types.TlsProtocol.Tlsv13, UnpackTls(it).TlsParams.TlsMinimumProtocolVersion)
        );
        var secret = Assert.Single(gateway.Secrets, it => it.TlsCertificate?.PrivateKey.HasFilename == true);
        Assert.Equal(secret.Name, Assert.Single(UnpackTls(chains[2]).TlsCertificateSdsSecretConfigs).Name);
        Assert.Equal(
            ("/c", "/k"),
            (secret.TlsCertificate.CertificateChain.Filename, secret.TlsCertificate.PrivateKey.Filename)
        );
    }

    [Fact]
    public void Port_whose_certificate_is_missing_is_closed()
    {
        var gateway = Render("'TLS':{'Certificates':[{'Name':'gone'}]}", ToA);

        Assert.Empty(gateway.Listeners);
        Assert.Contains("the port 80 is closed", gateway.Notes, StringComparison.Ordinal);
    }

    /// <summary>
    /// One route at one listener. In both texts, <c>JWT p</c> stands for a policy of the provider <c>p</c>.
    /// </summary>
    private static RenderedGateway Render(string listener, string rules, params ConfigEntry[] more) =>
        new(ServiceKinds.ApiGateway, BuildNodes(listener, rules, more));

    private static GivenNodes BuildNodes(string listener, string rules, params ConfigEntry[] more)
    {
        var gateway = Decode<ApiGateway>(
            $$"""{'Name':'gw','Listeners':[{'Name':'l','Port':80,'Protocol':'http',{{listener}} }]}"""
        );
        var route = Decode<HttpRoute>($$"""{'Name':'r','Rules':[{{rules}}]}""");
        var bound = new BoundListener { Name = "l", Routes = [new() { Kind = route.Kind, Name = route.Name }] };
        ConfigEntry[] entries =
        [
            AllHttp,
            ConfigEntry.Create(gateway.Kind, gateway.Normalize()),
            ConfigEntry.Create(route.Kind, route.Normalize()),
            ConfigEntry.Create(
                ConfigEntryKinds.BoundApiGateway,
                new BoundApiGateway { Name = "gw", Listeners = [bound] }
            ),
            .. Providers.Select(it =>
                Entry<JwtProvider>(
                    ConfigEntryKinds.JwtProvider,
                    $$"""{'Name':'{{it}}','Issuer':'{{it}}','JSONWebKeySet':{'Local':{'Filename':'/k'} } }"""
                )
            ),
            .. more,
        ];
        return new(entries);

        static T Decode<T>(string text)
            where T : IJsonRecord<T> =>
            GivenNodes.Choose<T>(
                Regex.Replace(text, @"JWT (\w+)", "'JWT':{'Providers':[{'Name':'$1'}]}"),
                new Random(0)
            );
    }

    private static List<Route> ListRoutes(RenderedGateway gateway) =>
        [.. Assert.Single(Assert.Single(gateway.Routes).VirtualHosts).Routes];

    /// <summary>Those that a request needs, all of them.</summary>
    private static string FormatIssuers(Route route)
    {
        if (
            route.TypedPerFilterConfig.GetValueOrDefault("envoy.filters.http.rbac")?.Unpack<RBACPerRoute>().Rbac.Rules
            is not { } rules
        )
        {
            return "";
        }

        Assert.Equal(Envoy.Config.Rbac.V3.RBAC.Types.Action.Allow, rules.Action);
        var principal = Assert.Single(Assert.Single(rules.Policies.Values).Principals);
        return string.Join(
            ' ',
            (principal.AndIds?.Ids ?? [principal]).Select(it => it.Metadata.Value.StringMatch.Exact)
        );
    }

    /// <summary>Its name is both its common name and a DNS name.</summary>
    private static ConfigEntry Inline(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (request, names) = (
            new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256),
            new SubjectAlternativeNameBuilder()
        );
        names.AddDnsName(name);
        names.AddDnsName("both.org");
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1));
        var entry = new InlineCertificate
        {
            Name = name,
            Certificate = certificate.ExportCertificatePem(),
            PrivateKey = key.ExportECPrivateKeyPem(),
        };
        return ConfigEntry.Create(entry.Kind, entry);
    }
}
