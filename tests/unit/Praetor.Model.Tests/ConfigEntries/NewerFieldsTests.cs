using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

/// <summary>
/// The fields that came after Consul 1.16. No recording has them. Entries are JSON with single quotes.
/// </summary>
public sealed class NewerFieldsTests
{
    [Theory]
    [InlineData(
        "service-defaults",
        "'RateLimits':{'InstanceLevel':{'RequestsPerSecond':5,'Routes':[{'PathPrefix':'/a','RequestsPerSecond':1}]}}",
        "RateLimits"
    )]
    [InlineData("service-defaults", "'max_request_headers_kb':96", "MaxRequestHeadersKB")]
    [InlineData(
        "service-defaults",
        "'EnvoyExtensions':[{'Name':'builtin/fault-injection','Arguments':{'Config':{'Abort':{'HttpStatus':503,'Percentage':1}}}},{'Name':'builtin/otel-access-logging','Arguments':{'Config':{'GrpcService':{'Target':{'URI':'localhost:4317'}}}}}]",
        "builtin/fault-injection builtin/otel-access-logging"
    )]
    [InlineData(
        "service-resolver",
        "'PrioritizeByLocality':{'Mode':'failover'},'Failover':{'*':{'Service':'b','Policy':{'Mode':'order-by-locality'}}}",
        "PrioritizeByLocality Policy"
    )]
    [InlineData("mesh", "'http':{'incoming':{'request_normalization':{'merge_slashes':true}}}", "HTTP.Incoming")]
    [InlineData(
        "service-intentions",
        "'Sources':[{'Name':'b','Permissions':[{'Action':'deny','HTTP':{'Header':[{'Name':'h','Contains':'x','ignore_case':true}]}}]}]",
        "Contains IgnoreCase"
    )]
    [InlineData(
        "api-gateway",
        "'Listeners':[{'Name':'l','Port':1,'Protocol':'http','Default':{'JWT':{'Providers':[{'Name':'p'}]}},'TLS':{'Certificates':[{'Kind':'file-system-certificate','Name':'c'}]}}]",
        "Default file-system-certificate"
    )]
    [InlineData(
        "http-route",
        "'Rules':[{'Filters':{'TimeoutFilter':{'RequestTimeout':5000000000}},'Services':[{'Name':'b','Filters':{'JWT':{},'RetryFilter':{'RetryOnStatusCodes':[503]}},'ResponseFilters':{'Headers':[{'Remove':['h']}]}}]}]",
        "TimeoutFilter ResponseFilters RetryFilter JWT"
    )]
    [InlineData("file-system-certificate", "'certificate':'/c','private_key':'/k'", "the kind file-system-certificate")]
    [InlineData(
        "http-route",
        "'Rules':[{'Filters':{'RetryFilter':null,'JWT':null,'ExtProc':null,'ExtAuthz':null},'ResponseFilters':{'Headers':null}}]",
        ""
    )]
    [InlineData(
        "api-gateway",
        "'TLS':{'Enabled':false},'Listeners':[{'Name':'l','Port':1,'Protocol':'tcp','Default':null}]",
        ""
    )]
    [InlineData("mesh", "'ValidateClusters':true", "ValidateClusters")]
    [InlineData(
        "service-router",
        "'Routes':[{'Match':{'HTTP':{'PathPrefix':'/a','case_insensitive':true}}}]",
        "CaseInsensitive"
    )]
    [InlineData("service-router", "'Routes':[{'Match':{'HTTP':{'PathPrefix':'/a','CaseInsensitive':false}}}]", "")]
    [InlineData("service-resolver", "'RequestTimeout':'-1s'", "a negative RequestTimeout")]
    [InlineData(
        "terminating-gateway",
        "'Services':[{'Name':'b','DisableAutoHostRewrite':true}]",
        "DisableAutoHostRewrite"
    )]
    [InlineData("jwt-provider", "'JSONWebKeySet':{'Remote':{'URI':'https://a.test/keys','use_sni':true}}", "UseSNI")]
    [InlineData("mesh", "'TLS':{'Incoming':{'ECDHCurves':[]}}", "")]
    [InlineData(
        "terminating-gateway",
        "'CredentialInjection':null,'Services':[{'Name':'b','Credential':{'Mode':''}}]",
        ""
    )]
    [InlineData("service-defaults", "'UpstreamConfig':{'Defaults':{'PassiveHealthCheck':{'consecutive_5xx':0}}}", "")]
    [InlineData(
        "http-route",
        "'Rules':[{'Matches':[{'Headers':[{'Match':'present','Name':'h','Invert':false}]}]}]",
        ""
    )]
    [InlineData("tcp-route", "'Services':[{'Name':'b','TLS':null,'Limits':{'MaxConnections':0}}]", "")]
    public void Fields_that_Consul_1_16_lacks_are_accepted_and_detected(string kind, string fields, string newer)
    {
        var (entry, fault) = Read(kind, fields);

        Assert.Null(fault);
        Assert.Equal(
            newer,
            FeatureSearch.In(entry)?.MissingIn(FeatureLevel.Consul116).Replace(", ", " ", StringComparison.Ordinal)
                ?? ""
        );
    }

    [Theory]
    [InlineData(
        "service-defaults",
        "'RateLimits':{'InstanceLevel':{'RequestsMaxBurst':5}}",
        "RequestsPerSecond is required"
    )]
    [InlineData(
        "service-defaults",
        "'RateLimits':{'InstanceLevel':{'RequestsPerSecond':5,'RequestsMaxBurst':4}}",
        "cannot be less than"
    )]
    [InlineData(
        "service-defaults",
        "'RateLimits':{'InstanceLevel':{'Routes':[{'RequestsPerSecond':1}]}}",
        "Routes[0]: exactly one of"
    )]
    [InlineData("service-defaults", "'MaxRequestHeadersKB':8193", "between 0 and 8192")]
    [InlineData(
        "service-defaults",
        "'UpstreamConfig':{'Defaults':{'Limits':{'MaxConnections':-1}}}",
        "max connections cannot be negative"
    )]
    [InlineData(
        "service-defaults",
        "'EnvoyExtensions':[{'Name':'builtin/aws/lambda','EnvoyVersion':'>= 1.25, < 1.27.0-rc1','Arguments':{}}]",
        "ARN is required"
    )]
    [InlineData(
        "mesh",
        "'HTTP':{'Incoming':{'RequestNormalization':{'HeadersWithUnderscoresAction':'drop'}}}",
        "must be one of ALLOW"
    )]
    [InlineData(
        "service-intentions",
        "'Sources':[{'Name':'b','Permissions':[{'Action':'deny','HTTP':{'Header':[{'Name':'h','Regex':'x','IgnoreCase':true}]}}]}]",
        "IgnoreCase only with"
    )]
    [InlineData(
        "service-router",
        "'Routes':[{'Match':{'HTTP':{'Header':[{'Name':'h','Exact':'x','IgnoreCase':true}]}}}]",
        "which are for intentions"
    )]
    [InlineData("service-resolver", "'PrioritizeByLocality':{'Mode':'near'}", "must be one of")]
    [InlineData(
        "api-gateway",
        "'TLS':{'Enabled':true},'Listeners':[{'Name':'l','Port':1,'Protocol':'tcp'}]",
        "\"TLS\": this field of newer Consul versions is unsupported"
    )]
    [InlineData(
        "api-gateway",
        "'Listeners':[{'Name':'l','Port':1,'Protocol':'tcp','Override':{'JWT':{'Providers':[{'Name':'p'}]}}}]",
        "not supported when using TCP"
    )]
    [InlineData("http-route", "'Rules':[{'Filters':{'ExtAuthz':{'Service':'a'}}}]", "ExtAuthz\": this field")]
    [InlineData(
        "http-route",
        "'Rules':[{'Filters':{'RetryFilter':{'RetryOn':['always']}}}]",
        "invalid retry condition"
    )]
    [InlineData("file-system-certificate", "'Certificate':'/c'", "must both be paths")]
    [InlineData("mesh", "'TLS':{'Incoming':{'ECDHCurves':['X25519']}}", "ECDHCurves\": this field")]
    [InlineData("ingress-gateway", "'Defaults':{'PassiveHealthCheck':{'ConsecutiveGatewayFailure':3}}", "unsupported")]
    [InlineData("terminating-gateway", "'Services':[{'Name':'b','Credential':{'Mode':'inject'}}]", "unsupported")]
    [InlineData("service-router", "'Invert':false", "invalid config key")]
    public void Invalid_entry_is_rejected(string kind, string fields, string fault) =>
        Assert.Contains(fault, Read(kind, fields).Fault, StringComparison.Ordinal);

    [Fact]
    public void Empty_value_in_a_map_is_kept_although_an_unsupported_field_has_its_name()
    {
        var (entry, _) = Read("tcp-route", "'Meta':{'TLS':''}");

        Assert.Equal(["TLS"], entry?.As<TcpRoute>().Meta?.Keys);
    }

    private static (ConfigEntry? Entry, string? Fault) Read(string name, string fields)
    {
        var json = (name == ConfigEntryKinds.Mesh ? $"{{{fields}}}" : $"{{'Name':'a',{fields}}}").Replace('\'', '"');
        var kind = ConfigEntryKinds.Get(name);
        return ConfigEntryText.TryRead(
            kind,
            (ObjectNode)JsonTree.ReadFirst(Encoding.UTF8.GetBytes(json)),
            out var entry,
            out var fault
        )
            ? (kind.Normalize(entry), kind.Validate(kind.Normalize(entry)))
            : (null, fault);
    }
}
