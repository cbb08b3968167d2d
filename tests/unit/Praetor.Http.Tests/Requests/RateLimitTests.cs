using System.Net;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Requests;

public sealed class RateLimitTests
{
    [Theory]
    [InlineData(WellKnownErrors.RateLimited, HttpStatusCode.TooManyRequests)]
    [InlineData(WellKnownErrors.CallsRateLimited, HttpStatusCode.TooManyRequests)]
    [InlineData(WellKnownErrors.LeaderRateLimited, HttpStatusCode.ServiceUnavailable)]
    [InlineData(WellKnownErrors.CallPrefix + WellKnownErrors.LeaderRateLimited, HttpStatusCode.ServiceUnavailable)]
    public async Task Rate_limit_status_tells_the_client_whether_to_try_another_server(
        string text,
        HttpStatusCode status
    )
    {
        await using var agent = await ScriptedAgent.StartAsync("", _ => RpcError.FromReply(text));
        using var response = await agent.Client.GetAsync("/v1/kv/a");

        Assert.Equal((status, text), (response.StatusCode, await response.Content.ReadAsStringAsync()));
    }
}
