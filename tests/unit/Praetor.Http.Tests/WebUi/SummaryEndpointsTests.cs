using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Summaries;
using Xunit;

namespace Praetor.Http.Tests.WebUi;

public sealed class SummaryEndpointsTests
{
    [Fact]
    public async Task Agent_summarizes_the_catalog_of_a_server_of_Consul()
    {
        var node = new NodeDump { Node = "a", Services = [new NodeService { ID = "1", Service = "web" }] };
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            request =>
                request is CatalogSummaryRequest
                    ? RpcError.FromReply("rpc error making call: rpc: can't find service Praetor.CatalogSummary")
                    : new IndexedNodeDump { Dump = [node] }
        );

        var response = await agent.Client.GetStringAsync(
            "/v1/praetor/summary?services=1",
            TestContext.Current.CancellationToken
        );

        Assert.Contains("\"web\"", response, StringComparison.Ordinal);
    }
}
