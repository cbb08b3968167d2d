using System.Net;
using System.Text.Json;
using Xunit;

namespace Praetor.Http.Tests.Acl;

/// <summary>Bug: these paths were unknown (404), and clients took the agent for something other than Consul.</summary>
public sealed class AclEndpointsTests
{
    [Theory]
    [InlineData("GET", "/v1/acl/tokens")]
    [InlineData("GET", "/v1/acl/token/self")]
    [InlineData("DELETE", "/v1/acl/policy/7e000000-0000-4000-8000-00000000dead")]
    [InlineData("PUT", "/v1/acl/bootstrap")]
    [InlineData("PUT", "/v1/agent/token/default")]
    [InlineData("POST", "/v1/internal/acl/authorize")]
    public async Task Requests_for_ACL_endpoints_are_rejected_while_ACLs_are_disabled(string method, string path)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "");
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        using var response = await agent.Client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        Assert.Equal("ACL support disabled", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Log_level_is_in_the_field_where_Consul_clients_expect_it()
    {
        await using var agent = await ScriptedAgent.StartAsync("log_level = \"WARN\"", static _ => "");
        var self = await agent.Client.GetStringAsync("/v1/agent/self", TestContext.Current.CancellationToken);

        using var document = JsonDocument.Parse(self);
        var logging = document.RootElement.GetProperty("DebugConfig").GetProperty("Logging");
        Assert.Equal("WARN", logging.GetProperty("LogLevel").GetString());
    }
}
