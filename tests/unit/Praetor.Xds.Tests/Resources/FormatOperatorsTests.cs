using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

public sealed class FormatOperatorsTests
{
    [Theory]
    [InlineData(AccessLogJson.DefaultFormat)]
    [InlineData("5%% %PROTOCOL%%RESPONSE_CODE%")]
    [InlineData("%REQ(x-a?:PATH):10% %START_TIME(%Y/%m/%d %s.%3f)% %GRPC_STATUS(NUMBER)%")]
    [InlineData(
        "%DOWNSTREAM_DIRECT_REMOTE_ADDRESS_WITHOUT_PORT% %UPSTREAM_PEER_URI_SAN% %DOWNSTREAM_PEER_CERT_V_END(%s)%"
    )]
    [InlineData("%CEL(request.url_path.contains('v1'))% %FILTER_STATE(key:PLAIN):5% %PATH(NQ:ORIG)%")]
    public void Documented_operators_are_valid(string format) => Assert.Equal(format, FormatOperators.Checked(format));

    /// <summary>Bug: operators were accepted by their prefix, and Envoy rejected all routes of an ingress port.</summary>
    [Theory]
    [InlineData("%RESPONSE_COD%", "is unknown")]
    [InlineData("%REQUEST_ID%", "is unknown")]
    [InlineData("%REQ%", "needs an argument")]
    [InlineData("%DYNAMIC_METADATA%", "needs an argument")]
    [InlineData("%PROTOCOL(x)%", "does not take this argument")]
    [InlineData("%REQ(a?b?c)%", "does not take this argument")]
    [InlineData("%PROTOCOL:3%", "does not take a length")]
    [InlineData("%PROTOCOL% 100%", "begins no operator")]
    [InlineData("%REQ(a", "begins no operator")]
    public void Misspelled_operators_are_rejected(string format, string cause) =>
        Assert.Contains(
            cause,
            Assert.Throws<RenderException>(() => FormatOperators.Checked(format)).Message,
            StringComparison.Ordinal
        );
}
