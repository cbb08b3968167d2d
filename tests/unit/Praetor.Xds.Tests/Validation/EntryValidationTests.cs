using System.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Validation;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Validation;

/// <summary>An expected error is the start of the message. Null means that the config entry is valid.</summary>
public sealed class EntryValidationTests
{
    private const string Host = "{'Set':{'Host':'x'}}";
    private const string Typo = "{'Set':{'h':'%REQ%'}}";
    private const string Authz = "'Name':'builtin/ext-authz','Arguments':{";
    private const string Http = "'HttpService':{'Target':{'Service':{'Name':'authz'}}}";
    private const string Patch =
        "'Name':'builtin/property-override','Arguments':{'Patches':[{'Op':'add','ResourceFilter':{'ResourceType':'cluster','TrafficDirection':'outbound','Services':[{'Name':'db'}]},";
    private const string Claim = "{'Providers':[{'Name':'p','VerifyClaims':[{'Path':['']}]}]}";

    [Theory]
    [InlineData(
        "service-router",
        "'Routes':[{},{'Destination':{'RequestHeaders':" + Host + "}}]",
        "Routes[1].Destination: "
    )]
    [InlineData("service-router", "'Routes':[{'Match':{'HTTP':{'PathRegex':'('}}}]", "Routes[0].Match: ")]
    [InlineData(
        "service-router",
        "'Routes':[{'Destination':{'RequestHeaders':{'Set':{'h':'%ENVIRONMENT(A)%'}}}}]",
        null
    )]
    [InlineData("service-router", "'Routes':[{'Destination':{'ResponseHeaders':{'Set':{'h':'/a%20b%2F%'}}}}]", null)]
    [InlineData(
        "service-splitter",
        "'Splits':[{'Weight':100,'ResponseHeaders':" + Typo + "}]",
        "Splits[0]: the operator"
    )]
    [InlineData(
        "service-resolver",
        "'LoadBalancer':{'Policy':'least_request','LeastRequestConfig':{'ChoiceCount':1}}",
        "LoadBalancer: "
    )]
    [InlineData(
        "service-intentions",
        "'Sources':[{'Name':'b','Permissions':[{'Action':'deny','HTTP':{'PathRegex':'(?=a)'}}]}]",
        "Sources[0].Permissions[0]: "
    )]
    [InlineData("service-resolver", "'Subsets':{'v1':{'Filter':'ServiceMeta.version == 1'}}", "Subsets[v1].Filter: ")]
    [InlineData("service-resolver", "'Subsets':{'v1':{'Filter':'Service.Meta.version == 1'},'all':{}}", null)]
    [InlineData("service-defaults", "'Mode':'Transparent'", "Mode: the proxy mode")]
    [InlineData("service-defaults", "'Mode':'transparent','MeshGateway':{'Mode':'local'}", null)]
    [InlineData(
        "service-defaults",
        "'UpstreamConfig':{'Overrides':[{'Name':'db','MeshGateway':{'Mode':'locl'}}]}",
        "UpstreamConfig.Overrides[0].MeshGateway.Mode: "
    )]
    [InlineData("proxy-defaults", "'MeshGateway':{'Mode':'locl'}", "MeshGateway.Mode: the mesh gateway mode")]
    [InlineData("service-intentions", "'JWT':" + Claim, "JWT: ")]
    [InlineData("service-intentions", "'JWT':{'Providers':[{'Name':'p'}]}", null)]
    [InlineData("service-intentions", "'JWT':{}", null)]
    [InlineData(
        "service-defaults",
        "'UpstreamConfig':{'Defaults':{'EnvoyClusterJSON':'{'}}",
        "UpstreamConfig.Defaults.EnvoyClusterJSON: "
    )]
    [InlineData(
        "service-defaults",
        "'RateLimits':{'InstanceLevel':{'Routes':[{'PathRegex':'('}]}}",
        "RateLimits.InstanceLevel.Routes[0]: "
    )]
    [InlineData("proxy-defaults", "'AccessLogs':{'Enabled':true,'TextFormat':'%STATUS%'}", "AccessLogs: the operator")]
    [InlineData(
        "proxy-defaults",
        "'AccessLogs':{'Enabled':true,'JSONFormat':'{\\'a\\':[{\\'b\\':\\'%STATUS%\\'}]}'}",
        "AccessLogs: the operator"
    )]
    [InlineData(
        "proxy-defaults",
        "'Config':{'envoy_public_listener_json':'[]'}",
        "Config.envoy_public_listener_json: "
    )]
    [InlineData(
        "ingress-gateway",
        "'Listeners':[{'Services':[{'Name':'b','RequestHeaders':" + Host + "}]}]",
        "Listeners[0].Services[0]: "
    )]
    [InlineData("api-gateway", "'Listeners':[{'Default':{'JWT':" + Claim + "}}]", "Listeners[0].Default.JWT: ")]
    [InlineData("http-route", "'Rules':[{'Filters':{'Headers':[" + Host + "]}}]", "Rules[0]: ")]
    [InlineData(
        "http-route",
        "'Rules':[{'Services':[{'ResponseFilters':{'Headers':[" + Typo + "]}}]}]",
        "Rules[0].Services[0]: "
    )]
    [InlineData(
        "http-route",
        "'Rules':[{'Matches':[{'Path':{'Match':'regex','Value':'('}}]}]",
        "Rules[0].Matches[0]: "
    )]
    public void Error_names_the_field_that_cannot_be_rendered(string kind, string fields, string? error) =>
        AssertError(error, Create(kind, $"{{'Name':'a',{fields}}}"));

    [Theory]
    [InlineData(Authz + "'Config':{" + Http + ",'StatusOnError':451}}", "Envoy would reject ExtAuthz.status_on_error")]
    [InlineData(
        Authz + "'Config':{" + Http + ",'WithRequestBody':{'PackAsBytes':true}}}",
        "Envoy would reject ExtAuthz.with_request_body"
    )]
    [InlineData(Authz + "'Config':{" + Http + ",'WithRequestBody':{}}}", null)]
    [InlineData(
        Authz + "'Config':{" + Http + "},'InsertOptions':{'Location':'AfterFirstMatch','FilterName':'custom'}}",
        null
    )]
    [InlineData(
        Authz + "'Config':{" + Http + "},'InsertOptions':{'Location':'Behind','FilterName':'custom'}}",
        "unknown InsertOptions"
    )]
    [InlineData(
        Authz
            + "'Config':{'GrpcService':{'Target':{'URI':'localhost:1'},'InitialMetadata':[{'Key':'k','Value':'%REQ%'}]}}}",
        "the operator"
    )]
    [InlineData(Patch + "'Path':'/outlier_detection/max_ejection_percent','Value':50}]}", null)]
    [InlineData(
        Patch + "'Path':'/outlier_detection/max_ejection_percent','Value':500}]}",
        "Envoy would reject Cluster"
    )]
    [InlineData("'Name':'builtin/aws/lambda','Arguments':{'ARN':'arn:aws:lambda:x'}", null)]
    public void Extension_is_rejected_only_if_it_fits_no_proxy(string extension, string? error) =>
        AssertError(
            error is null ? null : $"EnvoyExtensions[0]: {error}",
            Create("service-defaults", $"{{'Name':'a','EnvoyExtensions':[{{{extension}}}]}}")
        );

    [Theory]
    [InlineData("{}", null)]
    [InlineData("{'keys':[]}", null)]
    [InlineData("{'keys':[{'kty':'new'},{'kty':'RSA','n':'AQAB','e':'AQAB'}]}", null)]
    [InlineData("{'kty':'RSA','n':'AQAB','e':'AQAB'}", "JWKS is not a key set")]
    [InlineData("-----BEGIN PUBLIC KEY-----", "JWKS is not a key set")]
    [InlineData("{'keys':[{'kty':'RSA','n':'AQAB'}]}", "JWKS has no complete key")]
    [InlineData("{'keys':[{'kty':'RSA','x5c':[]},{'kty':'RSA','n':'AQAB','e':'AQAB'}]}", null)]
    [InlineData("{'keys':[{'kty':'rsa'}]}", "JWKS has no complete key")]
    public void Inline_keys_must_be_a_key_set(string keys, string? error)
    {
        var encoded = Convert.ToBase64String(Encoding.UTF8.GetBytes(keys.Replace('\'', '"')));

        AssertError(
            error is null ? null : $"JSONWebKeySet: {error}",
            Create("jwt-provider", $"{{'Name':'p','JSONWebKeySet':{{'Local':{{'JWKS':'{encoded}'}}}}}}")
        );
    }

    private static void AssertError(string? start, ConfigEntry entry)
    {
        var error = EntryValidation.Validate(entry);

        Assert.True(
            start is null ? error is null : error?.StartsWith(start, StringComparison.Ordinal),
            error ?? "valid"
        );
    }

    private static ConfigEntry Create(string kind, string json) =>
        kind switch
        {
            ConfigEntryKinds.ServiceRouter => Entry<ServiceRouter>(kind, json),
            ConfigEntryKinds.ServiceSplitter => Entry<ServiceSplitter>(kind, json),
            ConfigEntryKinds.ServiceResolver => Entry<ServiceResolver>(kind, json),
            ConfigEntryKinds.ServiceIntentions => Entry<ServiceIntentions>(kind, json),
            ConfigEntryKinds.ServiceDefaults => Entry<ServiceDefaults>(kind, json),
            ConfigEntryKinds.ProxyDefaults => Entry<ProxyDefaults>(kind, json),
            ConfigEntryKinds.IngressGateway => Entry<IngressGateway>(kind, json),
            ConfigEntryKinds.ApiGateway => Entry<ApiGateway>(kind, json),
            ConfigEntryKinds.HttpRoute => Entry<HttpRoute>(kind, json),
            _ => Entry<JwtProvider>(kind, json),
        };
}
