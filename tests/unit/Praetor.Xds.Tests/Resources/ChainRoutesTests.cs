using Praetor.Model.ConfigEntries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

public sealed class ChainRoutesTests
{
    /// <summary>A service writes its router, and the proxies of its callers evaluate the headers.</summary>
    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("%DOWNSTREAM_REMOTE_ADDRESS% 5%%", "%DOWNSTREAM_REMOTE_ADDRESS% 5%%")]
    [InlineData("%ENVIRONMENT(CONSUL_HTTP_TOKEN)%", "%%ENVIRONMENT(CONSUL_HTTP_TOKEN)%%")]
    [InlineData("%PROTOCOL%%FILE_CONTENT(/etc/token)%", "%%PROTOCOL%%%%FILE_CONTENT(/etc/token)%%")]
    public void Header_value_keeps_only_operators_that_describe_the_traffic(string written, string sent)
    {
        var values = new Dictionary<string, string> { ["x-value"] = written };

        var headers = ChainRoutes.HeadersToAdd(new HeaderChanges { Add = values, Set = values });

        Assert.Equal([sent, sent], headers.Select(static it => it.Header.Value));
    }
}
