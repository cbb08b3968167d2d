using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>The tokens that an agent uses itself.</summary>
[Collection(nameof(GuardedCluster))]
public sealed class AgentTokenTests(GuardedCluster cluster)
{
    private const string Management = TokenRequests.Management;

    [Fact]
    public async Task DNS_uses_its_own_token_and_otherwise_the_default_token()
    {
        var (agent, reader) = (
            cluster.Client,
            await cluster.Server.IssueAsync("node:read:ext", "service:read:billing")
        );
        Assert.Equal(0, await CountResponsesAsync());
        await SetAsync(agent, "default", reader.Secret);
        Assert.Equal(4, await CountResponsesAsync());
        await SetAsync(agent, "dns", "anonymous");
        Assert.Equal(0, await CountResponsesAsync());
        await SetAsync(agent, "default", "");
        await SetAsync(agent, "dns", reader.Secret);
        Assert.Equal(4, await CountResponsesAsync());
        await cluster.Server.ChangeAsync(reader);
        Assert.Equal(0, await CountResponsesAsync());

        async Task<int> CountResponsesAsync() =>
            (
                await Dig.ShortAsync(
                    agent.DnsPort,
                    "7.8.9.10.in-addr.arpa",
                    "PTR",
                    "ext.node.consul",
                    "billing.service.consul",
                    "invoices.query.consul"
                )
            ).Count;
    }

    [Fact]
    public async Task Change_stream_that_uses_the_default_token_is_reset_when_that_token_is_cleared()
    {
        var reader = await cluster.Server.IssueAsync("key:read:vault/key");
        await SetAsync(cluster.Client, "default", reader.Secret);
        using var stream = new EventStream(await cluster.Client.OpenAsync("", "GET /v1/praetor/watch?prefix=vault/"));
        Assert.Equal(["reset", "state", "synced"], (await stream.ReadUntilAsync("synced")).Select(it => it.Name));

        await SetAsync(cluster.Client, "default", "");

        Assert.Equal(["reset", "synced"], (await stream.ReadUntilAsync("synced")).Select(it => it.Name));
    }

    [Fact]
    public Task Config_entries_are_replicated_with_the_replication_token() =>
        cluster.Secondary.UntilAsync(
            Management,
            "GET /v1/config/service-defaults/billing",
            static it => it.Status == 200
        );

    [Fact]
    public async Task Service_is_removed_with_the_token_of_the_agent_when_its_own_is_deleted()
    {
        var token = await cluster.Server.IssueAsync("service:write:job");
        await cluster.Client.SendAsync(token.Secret, "PUT /v1/agent/service/register", "{'Name':'job'}");
        await cluster.Server.UntilAsync(Management, "GET /v1/catalog/service/job", static it => it.Has("gamma"));

        await cluster.Server.RevokeAsync(token);
        await cluster.Client.ManageAsync("PUT /v1/agent/service/deregister/job");

        await cluster.Server.UntilAsync(Management, "GET /v1/catalog/service/job", static it => it.Text == "[]");
    }

    [Fact]
    public async Task Tokens_of_the_API_are_used_at_once_and_survive_a_reload_and_a_crash()
    {
        await using var agent = await StartAsync(persists: true);
        await agent.UntilAsync(
            Management,
            "GET /v1/agent/metrics?format=prometheus",
            static it => it.Has("acl_blocked_service_registration") && !it.Has("acl_blocked_service_registration 0")
        );
        var (own, files) = (await agent.IssueAsync("node:write:alpha"), await agent.IssueAsync("service:write:filed"));

        await SetAsync(agent, "config_file_service_registration", files.Secret);
        await agent.UntilAsync(Management, "GET /v1/catalog/service/filed", static it => it.Has("alpha"));
        await SetAsync(agent, "agent", own.Secret);
        await agent.UntilAsync(Management, "GET /v1/catalog/nodes", static it => it.Has("rack"));
        await SetAsync(agent, "agent_recovery", "from-api");

        Assert.Equal(
            $$"""{"agent_recovery":"from-api","agent":"{{own.Secret}}","config_file_service_registration":"{{files.Secret}}"}""",
            await File.ReadAllTextAsync(Path.Combine(agent.DataDir, "acl-tokens.json"))
        );
        await agent.ManageAsync("PUT /v1/agent/reload");
        Assert.Equal(200, (await agent.SendAsync("from-api", "GET /v1/agent/self")).Status);
        await agent.KillAsync();
        await agent.StartAsync();
        Assert.Equal(403, (await agent.SendAsync("from-file", "GET /v1/agent/self")).Status);
        Assert.Equal(200, (await agent.SendAsync("from-api", "PUT /v1/agent/leave")).Status);
    }

    [Fact]
    public async Task Without_persistence_a_reload_puts_the_tokens_of_the_configuration_back()
    {
        await using var agent = await StartAsync(persists: false);
        await SetAsync(agent, "agent_recovery", "from-api");
        await SetAsync(agent, "default", Management);
        Assert.Equal(401, (await agent.SendAsync("", "POST /v1/acl/logout")).Status);
        Assert.Equal(200, (await agent.SendAsync("", "GET /v1/agent/self")).Status);

        await agent.ManageAsync("PUT /v1/agent/reload");

        Assert.Equal(200, (await agent.SendAsync("from-file", "GET /v1/agent/self")).Status);
        Assert.Equal(403, (await agent.SendAsync("", "GET /v1/agent/self")).Status);
        Assert.False(File.Exists(Path.Combine(agent.DataDir, "acl-tokens.json")));
    }

    private static Task<Reply> SetAsync(AgentProcess agent, string kind, string secret) =>
        agent.ManageAsync($"PUT /v1/agent/token/{kind}", $"{{'Token':'{secret}'}}");

    private static async Task<AgentProcess> StartAsync(bool persists)
    {
        var agent = new AgentProcess(_ =>
            TokenRequests.Json(
                $$"""
                {
                  'service': { 'name': 'filed' }, 'node_meta': { 'rack': '1' }, 'telemetry': { 'prometheus_retention_time': '1h' },
                  'acl': {
                    'enabled': true, 'default_policy': 'deny', 'enable_token_persistence': {{(
                    persists ? "true" : "false"
                )}},
                    'tokens': { 'initial_management': '{{Management}}', 'agent_recovery': 'from-file' }
                  }
                }
                """
            )
        );
        await agent.StartAsync();
        await agent.UntilAsync(Management, "GET /v1/catalog/nodes", static it => it.Has("alpha"));
        return agent;
    }
}
