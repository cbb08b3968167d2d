using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// A server and a client agent with the default policy deny, and a server of a second datacenter. Its tests run one
/// after another.
/// </summary>
public sealed class GuardedCluster : IAsyncLifetime
{
    internal const string GossipKey = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=";

    private const string Management = TokenRequests.Management;

    public GuardedCluster()
    {
        Server = Agent($"'acl':{{'tokens':{{'initial_management':'{Management}'}}}}");
        Client = Agent("'node_name':'gamma','server':false,'bootstrap_expect':0");
        Secondary = Agent(
            $"'node_name':'beta','datacenter':'dc2','acl':{{'enable_token_replication':true,'enable_key_list_policy':true,'tokens':{{'replication':'{Management}'}}}}"
        );
        Calls = new JsonCalls(Server.ServerPort);
    }

    internal AgentProcess Server { get; }

    internal AgentProcess Client { get; }

    internal AgentProcess Secondary { get; }

    internal JsonCalls Calls { get; }

    /// <summary>Secrets of management tokens that are not valid in the first datacenter, by the reason.</summary>
    internal SortedList<string, string> Invalid { get; } = [];

    public async ValueTask InitializeAsync()
    {
        await Server.StartAsync();
        await Server.UntilAsync(Management, "GET /v1/acl/token/self", static it => it.Status == 200);
        Invalid["expired"] = await ExpiredToken.CreateAsync(Server);
        Client.WriteConfig("70-join.json", TokenRequests.Json($"{{'retry_join':['127.0.0.1:{Server.SerfLanPort}']}}"));
        Secondary.WriteConfig(
            "70-join.json",
            TokenRequests.Json($"{{'retry_join_wan':['127.0.0.1:{Server.SerfWanPort}']}}")
        );
        await Task.WhenAll(Client.StartAsync(), Secondary.StartAsync());
        await SeedAsync();

        const string Manages = "'Policies':[{'Name':'global-management'}]";
        var deleted = await Server.ManageAsync("PUT /v1/acl/token", $"{{{Manages}}}");
        Assert.Equal(200, (await Server.SendAsync(deleted["SecretID"], "GET /v1/agent/self")).Status);
        await Server.ManageAsync($"DELETE /v1/acl/token/{deleted["AccessorID"]}");
        Invalid["deleted"] = deleted["SecretID"];
        var local = await Secondary.UntilAsync(
            Management,
            "PUT /v1/acl/token",
            static it => it.Status == 200,
            $"{{{Manages},'Local':true}}"
        );
        Invalid["local"] = local["SecretID"];
        await Secondary.UntilAsync(local["SecretID"], "GET /v1/agent/self", static it => it.Status == 200);
    }

    public async ValueTask DisposeAsync()
    {
        await Calls.DisposeAsync();
        await Secondary.DisposeAsync();
        await Client.DisposeAsync();
        await Server.DisposeAsync();
    }

    private static AgentProcess Agent(string members)
    {
        var agent = new AgentProcess(static _ =>
            TokenRequests.Json(
                $$"""
                {
                  'primary_datacenter': 'dc1', 'log_level': 'trace', 'enable_debug': true, 'encrypt': '{{GossipKey}}',
                  'retry_interval': '1s', 'retry_interval_wan': '1s',
                  'ui_config': { 'enabled': true, 'metrics_proxy': { 'base_url': 'http://127.0.0.1:1' } },
                  'acl': {
                    'enabled': true, 'default_policy': 'deny', 'token_ttl': '200ms', 'policy_ttl': '200ms',
                    'tokens': { 'agent': '{{Management}}' }
                  }
                }
                """
            )
        );
        agent.WriteConfig("60-role.json", TokenRequests.Json($"{{{members}}}"));
        return agent;
    }

    /// <summary>Writes the records that the tests read.</summary>
    private async Task SeedAsync()
    {
        const string Node = "'Node':'ext','Address':'10.9.8.7','ID':'e0000000-0000-4000-8000-000000000001'";
        await Server.ManageAsync(
            "PUT /v1/catalog/register",
            $"{{{Node},'Service':{{'Service':'billing'}},'Check':{{'CheckID':'paid','ServiceID':'billing','Status':'passing'}}}}"
        );
        await Server.ManageAsync(
            "PUT /v1/catalog/register",
            $"{{{Node},'Service':{{'Service':'envoy','Kind':'connect-proxy','Port':1,'Proxy':{{'DestinationServiceName':'billing'}}}}}}"
        );
        await Server.ManageAsync(
            "PUT /v1/coordinate/update",
            "{'Node':'ext','Segment':'far-away','Coord':{'Vec':[0,0,0,0,0,0,0,0]}}"
        );
        await Server.ManageAsync("PUT /v1/kv/vault/key", "classified");
        await Server.ManageAsync("PUT /v1/config", "{'Kind':'service-defaults','Name':'billing'}");
        await Server.ManageAsync(
            "PUT /v1/connect/intentions/exact?source=ledger&destination=billing",
            "{'Action':'allow'}"
        );
        await Server.ManageAsync("POST /v1/query", "{'Name':'invoices','Service':{'Service':'billing'}}");
        await Server.ManageAsync("PUT /v1/session/create", "{'Name':'election','Node':'ext','Checks':[]}");
        await Server.ManageAsync("PUT /v1/acl/role", "{'Name':'staff'}");
        foreach (var agent in new[] { Server, Client })
        {
            await agent.ManageAsync(
                "PUT /v1/agent/service/register",
                "{'Name':'shop','Check':{'CheckID':'open','TTL':'1h','Status':'passing'}}"
            );
            await Server.ManageAsync("PUT /v1/event/fire/deploy");
            await agent.UntilAsync(Management, "GET /v1/event/list", static it => it.Has("deploy"));
        }

        await Server.UntilAsync(Management, "GET /v1/coordinate/nodes", static it => it.Has("far-away"));
        await Server.UntilAsync(Management, "GET /v1/operator/autopilot/health", static it => it.Status == 200);
    }
}

[CollectionDefinition(nameof(GuardedCluster))]
public sealed class GuardedClusterDefinition : ICollectionFixture<GuardedCluster>;
