using Praetor.Model.Catalog;
using Praetor.Server.Diagnosis;
using Xunit;

namespace Praetor.Server.Tests.Diagnosis;

public sealed class FindingHandlersTests
{
    [Theory]
    [InlineData("connect-proxy", "web", true)]
    [InlineData("connect-proxy", "payments", false)]
    [InlineData("api-gateway", "web", false)]
    public void Proxy_report_must_match_the_registered_kind_and_service(string kind, string service, bool counts)
    {
        var registered = new NodeService
        {
            Kind = "connect-proxy",
            Proxy = new() { DestinationServiceName = "web" },
        };

        Assert.Equal(counts, FindingHandlers.MatchesCatalog(new() { Kind = kind, Service = service }, registered));
    }
}
