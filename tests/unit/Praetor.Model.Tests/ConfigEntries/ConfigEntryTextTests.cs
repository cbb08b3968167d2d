using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Json;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

/// <summary>Most texts and errors are those of golden recordings (config_entries, config_entries_bad).</summary>
public sealed class ConfigEntryTextTests
{
    [Theory]
    [InlineData("{}", "Payload does not contain a kind/Kind key at the top level")]
    [InlineData("""{"KIND":"service-defaults"}""", "Payload does not contain a kind/Kind key at the top level")]
    [InlineData("""{"Kind":"nope","Name":"x"}""", "invalid config entry kind: nope")]
    [InlineData("""{"Kind":5}""", "Kind value in payload is not a string")]
    [InlineData("""[{"Kind":"service-defaults"}]""", "'' expected a map, got 'slice'")]
    [InlineData("""{"Kind":"service-defaults"}""", "Name is required")]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","Zed":2,"Bogus":1}""",
        "2 errors occurred:\n\t* invalid config key \"Bogus\"\n\t* invalid config key \"Zed\"\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","UpstreamConfig":{"Overrides":[{"Nope":1}]}}""",
        "1 error occurred:\n\t* invalid config key \"UpstreamConfig.Overrides[0].Nope\"\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","Namespace":"team"}""",
        "1 error occurred:\n\t* invalid config key \"Namespace\", namespaces are a consul enterprise feature\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"*"}""",
        "service-defaults name must be the name of a service, and not a wildcard"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","UpstreamConfig":{"Overrides":[{"Protocol":"http"}]}}""",
        "1 error occurred:\n\t* error in upstream override for :: Name is required\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","UpstreamConfig":{"Overrides":[{"Name":"*"}]}}""",
        "1 error occurred:\n\t* error in upstream override for *:: Wildcard name is not supported\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","UpstreamConfig":{"Defaults":{"Name":"x"}}}""",
        "1 error occurred:\n\t* error in upstream defaults: Name must be empty\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"e","EnvoyExtensions":[{"Name":"builtin/lua","Arguments":{"ProxyType":"connect-proxy","Script":"x"}}]}""",
        "1 error occurred:\n\t* invalid EnvoyExtensions[0][builtin/lua]: 1 error occurred:\n\t* unexpected Listener \"\"\n\n\n\n"
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","UpstreamConfig":{"Defaults":{"PassiveHealthCheck":{"Interval":"abc"}}}}""",
        "1 error(s) decoding:\n\n* error decoding 'UpstreamConfig.Defaults.PassiveHealthCheck.Interval': time: invalid duration \"abc\""
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","MaxInboundConnections":"many"}""",
        "1 error(s) decoding:\n\n* cannot parse 'MaxInboundConnections' as int: strconv.ParseInt: parsing \"many\": invalid syntax"
    )]
    [InlineData(
        """{"Kind":"proxy-defaults","Name":"other"}""",
        "invalid name (\"other\"), only \"global\" is supported"
    )]
    [InlineData(
        """{"Kind":"proxy-defaults","Name":"global","Config":"x"}""",
        "1 error(s) decoding:\n\n* 'Config' expected a map, got 'string'"
    )]
    [InlineData("""{"Kind":"exported-services","Name":"other"}""", "exported-services Name must be \"default\"")]
    [InlineData(
        """{"Kind":"exported-services","Name":"default","Services":[{"Name":"a","Consumers":[{"Partition":"p"},{"Peer":"*"}]}]}""",
        "Services[0].Consumers[1]: exporting to all peers (wildcard) is not supported"
    )]
    [InlineData(
        """{"Kind":"exported-services","Name":"default","Services":[{"Name":"a","Consumers":[{"Partition":"default","Peer":"p"}]}]}""",
        "Services[0].Consumers[0]: must define at most one of Peer, Partition, or SamenessGroup"
    )]
    public void Invalid_config_entry_gets_the_error_text_of_Consul(string text, string fault) =>
        Assert.Equal(fault, Read(text).Fault);

    [Theory]
    [InlineData(
        """{"Kind":"service-defaults","Name":"api","Protocol":"HTTP"}""",
        """{"Kind":"service-defaults","Name":"api","Protocol":"http","TransparentProxy":{},"MeshGateway":{},"Expose":{},"CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"a","ExternalSNI":5,"Meta":{"":"x"},"CreateIndex":3,"ModifyIndex":4}""",
        """{"Kind":"service-defaults","Name":"a","Protocol":"","TransparentProxy":{},"MeshGateway":{},"Expose":{},"ExternalSNI":"5","Meta":{"":"x"},"CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        "kind = \"service-defaults\"\nname = \"snake\"\nmesh_gateway { mode = \"local\" }\nexternal_sni = \"x\"",
        """{"Kind":"service-defaults","Name":"snake","Protocol":"","TransparentProxy":{},"MeshGateway":{"Mode":"local"},"Expose":{},"ExternalSNI":"x","CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        """{"Kind":"service-defaults","Name":"web","UpstreamConfig":{"Overrides":[{"Name":"db","ConnectTimeoutMs":5,"Limits":{"MaxConnections":0}}],"Defaults":{"Protocol":"http","ConnectTimeoutMs":-5,"PassiveHealthCheck":{"Interval":"10s","MaxFailures":2}}}}""",
        """{"Kind":"service-defaults","Name":"web","Protocol":"","TransparentProxy":{},"MeshGateway":{},"Expose":{},"UpstreamConfig":{"Overrides":[{"Name":"db","Peer":"","ConnectTimeoutMs":5,"Limits":{"MaxConnections":0},"MeshGateway":{}}],"Defaults":{"Peer":"","Protocol":"http","PassiveHealthCheck":{"Interval":10000000000,"MaxFailures":2},"MeshGateway":{}}},"CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        """{"Kind":"proxy-defaults","Config":{"protocol":"http","n":1.5,"nested":{"x":[1,2]}},"FailoverPolicy":{"Mode":"sequential"}}""",
        """{"Kind":"proxy-defaults","Name":"global","Config":{"n":1.5,"nested":{"x":[1,2]},"protocol":"http"},"TransparentProxy":{},"MeshGateway":{},"Expose":{},"AccessLogs":{},"FailoverPolicy":{"Mode":"sequential"},"CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        "Kind = \"proxy-defaults\"\nName = \"global\"\nConfig { envoy { a = 1 } }",
        """{"Kind":"proxy-defaults","Name":"global","Config":{"envoy":{"a":1}},"TransparentProxy":{},"MeshGateway":{},"Expose":{},"AccessLogs":{},"CreateIndex":0,"ModifyIndex":0}"""
    )]
    [InlineData(
        """{"Kind":"exported-services","Name":"default","Services":[{"Name":"web","Consumers":[{"peer_name":"p1"},{}]}]}""",
        """{"Kind":"exported-services","Name":"default","Services":[{"Name":"web","Consumers":[{"Peer":"p1"},{}]}],"CreateIndex":0,"ModifyIndex":0}"""
    )]
    public void Parsed_config_entry_equals_the_response_of_Consul(string text, string json)
    {
        var (entry, fault) = Read(text);
        Assert.Null(fault);
        Assert.NotNull(entry);
        Assert.Equal(json, Show(entry with { Content = entry.Content.With("Hash"u8, 0) }));
    }

    [Fact]
    public void Fields_that_only_a_newer_Consul_knows_are_kept_and_shown()
    {
        var sent = new ConfigEntry(
            ConfigEntryKinds.ServiceDefaults,
            EncodedRecord.Empty.With("Name"u8, "web").With("Protocol"u8, "HTTP").With("Later"u8, "later")
        );
        var kind = ConfigEntryKinds.FindWritable(sent.Kind);
        Assert.NotNull(kind);
        var stored = kind.Normalize(sent);
        Assert.Equal("later", stored.Content.Text("Later"u8));
        Assert.Equal("http", stored.Content.Text("Protocol"u8));
        Assert.Contains("\"Later\":\"later\"", Show(stored), StringComparison.Ordinal);
    }

    [Fact]
    public void An_entry_of_a_kind_that_cannot_be_written_is_shown_too()
    {
        var entry = new ConfigEntry(
            "later-kind",
            EncodedRecord
                .Empty.With("Kind"u8, "later-kind")
                .With("Name"u8, "web")
                .With("ConnectTimeout"u8, 3_000_000_000)
                .WithNil("Redirect"u8)
                .WithIndexes(7, 8)
        );
        Assert.Equal(
            """{"Kind":"later-kind","Name":"web","ConnectTimeout":"3s","CreateIndex":7,"ModifyIndex":8}""",
            Show(entry)
        );
    }

    [Fact]
    public void Number_in_a_string_field_keeps_its_digits() =>
        Assert.Equal("1234567890123456", Read("""{"Kind":"service-defaults","Name":1234567890123456}""").Entry?.Name);

    [Theory]
    [InlineData(
        "service-router",
        "'Routes':[null,{'Match':{'HTTP':{'Methods':['get','GET']}}}]",
        "Route[1] Methods contains \"GET\" more than once"
    )]
    [InlineData(
        "service-router",
        "'Routes':[{'Match':{'HTTP':{'Header':[{'Name':'h','Present':true,'Exact':'x'}]}}}]",
        "Route[0] Header[0] should only contain one of"
    )]
    [InlineData(
        "service-router",
        "'Routes':[{'Destination':{'PrefixRewrite':'/'}}]",
        "Route[0] cannot make use of PrefixRewrite"
    )]
    [InlineData(
        "service-router",
        "'Routes':[{'Destination':{'RetryOn':['4xx']}}]",
        "Route[0] contains an invalid retry condition: \"4xx\""
    )]
    [InlineData("service-splitter", "'Splits':[{'Weight':33.334},{'Weight':66.674,'Service':'b'}]", null)]
    [InlineData("service-splitter", "'Splits':[{'Weight':50},{'Weight':50,'RequestHeaders':{'Remove':['h']}}]", null)]
    [InlineData(
        "service-splitter",
        "'Splits':[{'Weight':50},{'Weight':50,'Service':'a'}]",
        "split destination occurs more than once"
    )]
    [InlineData(
        "service-splitter",
        "'Splits':[{'Weight':'NaN'},{'Weight':50,'Service':'b'}]",
        "the sum of all split weights must be 100, not 50.000000"
    )]
    [InlineData(
        "service-resolver",
        "'Subsets':{'v':null,'w':{'Filter':'('}}",
        "Filter for subset \"w\" is not a valid expression: "
    )]
    [InlineData(
        "service-resolver",
        "'Redirect':{'Service':'a','ServiceSubset':'v'}",
        "Redirect.ServiceSubset \"v\" is not a valid subset of \"a\""
    )]
    [InlineData(
        "service-resolver",
        "'Redirect':{'Namespace':'default'}",
        "Redirect: Setting Namespace requires Consul Enterprise"
    )]
    [InlineData(
        "service-resolver",
        "'Failover':{'*':{'Service':'b','Targets':[{}]}}",
        "Bad Failover[\"*\"]: Targets cannot be set with Service"
    )]
    [InlineData(
        "service-resolver",
        "'Failover':{'*':{'Targets':[{'Peer':'p','Datacenter':'d'}]}}",
        "Bad Failover[\"*\"].Targets[0]: Peer cannot be set with Datacenter"
    )]
    [InlineData(
        "service-resolver",
        "'LoadBalancer':{'Policy':'maglev','HashPolicies':[{'Field':'cookie','FieldValue':'c','CookieConfig':{'Session':true,'TTL':'1s'}}]}",
        "Bad LoadBalancer HashPolicy[0]: a session cookie"
    )]
    [InlineData("jwt-provider", "'JSONWebKeySet':{'Local':{'JWKS':'e30'}}", "JWKS must be valid base64")]
    [InlineData(
        "jwt-provider",
        "'JSONWebKeySet':{'Remote':{'URI':'https://k/','JWKSCluster':{'TLSCertificates':{'TrustedCA':{'InlineBytes':'x'}}}}}",
        null
    )]
    [InlineData(
        "jwt-provider",
        "'JSONWebKeySet':{'Remote':{'URI':'https://k/','JWKSCluster':{'TLSCertificates':{'TrustedCA':{}}}}}",
        "must specify exactly one of: Filename"
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'Port':1,'Services':[{'Name':'b','RequestHeaders':{'Remove':['h']}}]}]",
        "request headers only valid for http, http2 and grpc protocols (service \"b\" on listener on port 1)"
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'Protocol':'HTTP','Services':[{'Name':'b','Hosts':['*','*.b.test','b.test:8080']}]}]",
        null
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'Protocol':'http','Services':[{'Name':'b','Hosts':['b..test']}]}]",
        "Host \"b..test\" must be a valid DNS hostname"
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'TLS':{'SDS':{'CertResource':'c'}},'Services':[{'Name':'b'}]}]",
        "TLS.SDS.ClusterName is required"
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'TLS':{'TLSMinVersion':'TLSv1_3','TLSMaxVersion':'TLSv1_2'},'Services':[{'Name':'b'}]}]",
        "configuring max version TLSv1_2 less"
    )]
    [InlineData("service-defaults", "'MutualTLSMode':'loose','BalanceInboundConnections':'x'", "Invalid MutualTLSMode")]
    [InlineData(
        "service-defaults",
        "'UpstreamConfig':{},'Destination':{}",
        "1 error occurred:\n\t* UpstreamConfig and Destination are"
    )]
    public void Entry_is_checked_by_the_rules_of_its_kind(string kind, string fields, string? beginning)
    {
        var (entry, fault) = Read($"{{'Kind':'{kind}','Name':'a',{fields}}}".Replace('\'', '"'));
        Assert.NotNull(entry);
        Assert.Equal(beginning, fault?[..Math.Min(fault.Length, beginning?.Length ?? int.MaxValue)]);
    }

    private static (ConfigEntry? Entry, string? Fault) Read(string text)
    {
        ValueNode tree =
            text[0] is '{' or '[' ? JsonTree.ReadFirst(Encoding.UTF8.GetBytes(text))
            : HclTree.TryRead(text, out var hcl, out _) ? hcl
            : ObjectNode.Empty;
        if (!ConfigEntryText.TryReadKind(tree, out var name, out var fault))
        {
            return (null, fault);
        }

        var kind = ConfigEntryKinds.FindWritable(name);
        Assert.NotNull(kind);
        if (!ConfigEntryText.TryRead(kind, (ObjectNode)tree, out var entry, out fault))
        {
            return (null, fault);
        }

        var normalized = kind.Normalize(entry);
        return (normalized, kind.Validate(normalized));
    }

    private static string Show(ConfigEntry entry)
    {
        using var text = new MemoryStream();
        using (var writer = new System.Text.Json.Utf8JsonWriter(text, GoJson.Compact))
        {
            entry.WriteJson(writer);
        }

        return Encoding.UTF8.GetString(text.ToArray());
    }
}
