using Envoy.Extensions.Upstreams.Http.V3;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

public sealed class ApplicationProtocolTests
{
    [Theory]
    [InlineData("false", HttpProtocolOptions.UpstreamProtocolOptionsOneofCase.ExplicitHttpConfig)]
    [InlineData("true", HttpProtocolOptions.UpstreamProtocolOptionsOneofCase.UseDownstreamProtocolConfig)]
    public void Local_app_cluster_uses_the_downstream_protocol_if_configured(
        string setting,
        HttpProtocolOptions.UpstreamProtocolOptionsOneofCase expected
    )
    {
        var proxy = new RenderedSidecar($"'Config':{{'protocol':'http2','local_use_downstream_protocol':{setting}}}");

        var options = Assert
            .Single(proxy.ParseCluster("local_app").TypedExtensionProtocolOptions)
            .Value.Unpack<HttpProtocolOptions>();

        Assert.Equal(expected, options.UpstreamProtocolOptionsCase);
    }
}
