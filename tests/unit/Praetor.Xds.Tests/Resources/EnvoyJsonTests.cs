using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.TestKit.Fuzzing;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

public sealed class EnvoyJsonTests
{
    private const string Sample = """
        {"@type":"type.googleapis.com/envoy.config.listener.v3.Listener","name":"in","listenerFiltersTimeout":"1.5s",
         "address":{"socketAddress":{"address":"127.0.0.1","portValue":80}},
         "filterChains":[{"filters":[{"name":"new","typedConfig":{"@type":"type.googleapis.com/a.Newer","size":[1,null]}}]}]}
        """;

    [Fact]
    public void An_unknown_extension_is_passed_on_for_Envoy_to_decode()
    {
        var filter = EnvoyJson.Parse<Listener>(Sample).FilterChains[0].Filters[0];

        Assert.EndsWith(".TypedStruct", filter.TypedConfig.TypeUrl, StringComparison.Ordinal);
    }

    [Fact]
    public void Request_ID_extension_keeps_its_type()
    {
        const string Manager = """
            {"@type":"type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager",
             "statPrefix":"in","routeConfig":{},"requestIdExtension":{"typedConfig":
              {"@type":"type.googleapis.com/envoy.extensions.request_id.uuid.v3.UuidRequestIdConfig","packTraceReason":false}}}
            """;

        var extension = EnvoyJson.Parse<HttpConnectionManager>(Manager).RequestIdExtension;

        Assert.EndsWith(".UuidRequestIdConfig", extension.TypedConfig.TypeUrl, StringComparison.Ordinal);
    }

    [Fact]
    public void JSON_that_breaks_a_validation_rule_of_Envoy_is_rejected()
    {
        var fault = Assert.Throws<RenderException>(() =>
            EnvoyJson.Parse<Listener>(Sample.Replace(":80", ":80000", StringComparison.Ordinal))
        );

        Assert.Contains("Envoy would reject", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    [FuzzTarget(typeof(EnvoyJson))]
    public void Arbitrary_text_is_parsed_as_a_listener_or_rejected()
    {
        Assert.True(IsListener(Sample));
        DecoderFuzz.RunTexts([Sample], IsListener, bytesAllowed: 4 * 1024 * 1024);
    }

    private static bool IsListener(string text)
    {
        try
        {
            EnvoyJson.Parse<Listener>(text);
            return true;
        }
        catch (RenderException)
        {
            return false;
        }
    }
}
