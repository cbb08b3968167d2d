namespace Praetor.EndToEnd.Enforcement;

/// <summary>Agent commands that are given at a server for a client agent, under the default policy deny.</summary>
[Collection(nameof(GuardedCluster))]
public sealed class AgentCommandTests(GuardedCluster cluster)
{
    private const string Management = TokenRequests.Management;

    [Fact]
    public async Task Agent_command_needs_a_service_token_to_register_and_authorizes_the_caller()
    {
        const string Kiosk = "'ServiceID':'kiosk-1','ServiceName':'kiosk'";
        const string Health = "GET /v1/health/service/kiosk";
        var own = await cluster.Server.IssueAsync("service:write:kiosk");
        var unauthorized = await cluster.Server.IssueAsync("service:write:other", "node:read:gamma");

        Assert.True((await SubmitAsync(Management, "register", Kiosk)).Has("has no ACL token"));
        await SucceedsAsync("register", $"{Kiosk},'ServiceToken':'{own.Secret}'");
        Assert.True(
            (await SubmitAsync(unauthorized.Secret, "deregister", "'ServiceID':'kiosk-1','ServiceName':'other'")).Has(
                "Unknown service ID"
            )
        );

        await SucceedsAsync("set-weights", Kiosk + ",'Weights':{'Passing':54321}");
        await SucceedsAsync("start-maintenance", Kiosk + ",'Reason':'new disk'");
        await cluster.Server.UntilAsync(Management, Health, static it => it.Has("54321") && it.Has("new disk"));

        await cluster.Server.RevokeAsync(own);
        await SucceedsAsync("deregister", Kiosk);
        await cluster.Server.UntilAsync(Management, Health, static it => !it.Has("kiosk"));
    }

    [Fact]
    public async Task Maintenance_of_a_node_reaches_the_catalog_with_the_token_of_its_agent()
    {
        const string Health = "GET /v1/health/node/gamma";
        await SucceedsAsync("start-maintenance", "'Reason':'new kernel'");
        await cluster.Server.UntilAsync(Management, Health, static it => it.Has("new kernel"));

        await SucceedsAsync("end-maintenance", "'Reason':''");
        await cluster.Server.UntilAsync(Management, Health, static it => !it.Has("new kernel"));
    }

    private async Task SucceedsAsync(string action, string fields) =>
        Assert.Equal("true", (await SubmitAsync(Management, action, fields)).Text.Trim());

    private Task<Reply> SubmitAsync(string token, string action, string fields) =>
        cluster.Server.SendAsync(
            token,
            "PUT /v1/praetor/agent-command",
            $"{{'Action':'{action}','Node':'gamma',{fields}}}"
        );
}
