using System.Net;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Catalog;

public sealed class PeerParameterTests
{
    /// <summary>Bug: most of these endpoints returned the local records as those of the peer.</summary>
    [Theory]
    [InlineData("catalog/nodes")]
    [InlineData("catalog/services")]
    [InlineData("catalog/service/web")]
    [InlineData("catalog/connect/web")]
    [InlineData("catalog/node/n")]
    [InlineData("catalog/node-services/n")]
    [InlineData("health/node/n")]
    [InlineData("health/checks/web")]
    [InlineData("health/state/any")]
    [InlineData("health/service/web")]
    [InlineData("health/connect/web")]
    [InlineData("health/ingress/web")]
    [InlineData("internal/ui/nodes")]
    public async Task Server_is_asked_for_the_records_of_the_peer(string path)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.Invalid("reached the server"));

        using var response = await agent.Client.GetAsync($"/v1/{path}?peer=east");

        var peer = Assert.Single(agent.Requests) switch
        {
            DCSpecificRequest it => it.PeerName,
            NodeSpecificRequest it => it.PeerName,
            ServiceSpecificRequest it => it.PeerName,
            ChecksInStateRequest it => it.PeerName,
            _ => null,
        };
        Assert.Equal("east", peer);
    }

    [Theory]
    [InlineData("east", HttpStatusCode.BadRequest)]
    [InlineData("", HttpStatusCode.InternalServerError)]
    public async Task Services_of_a_gateway_cannot_be_listed_for_a_peer(string peer, HttpStatusCode status)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);

        using var response = await agent.Client.GetAsync($"/v1/catalog/gateway-services/g?peer={peer}");

        Assert.Equal(status, response.StatusCode);
    }
}
