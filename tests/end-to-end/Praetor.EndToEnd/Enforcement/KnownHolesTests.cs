using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>Published vulnerabilities of Consul and Nacos, and others of the same classes.</summary>
[Collection(nameof(GuardedCluster))]
public sealed class KnownHolesTests(GuardedCluster cluster)
{
    private const string Management = TokenRequests.Management;

    private AgentProcess Server => cluster.Server;

    [Fact]
    public async Task Cached_leaf_certificate_is_denied_to_a_client_without_permission()
    {
        const string Call = "GET /v1/agent/connect/ca/leaf/cached";
        await cluster.Client.ManageAsync(Call);
        Assert.Equal(403, (await cluster.Client.SendAsync("", Call)).Status);
    }

    [Fact]
    public async Task Secrets_are_in_no_log_error_or_report_of_the_agent()
    {
        var (token, unknown) = (
            await Server.IssueAsync("agent:read:*", "acl:read", "query:read:*", "service:read:*"),
            Guid.NewGuid().ToString()
        );
        await Server.ManageAsync(
            "POST /v1/query",
            $"{{'Name':'delegated','Token':'{Management}','Service':{{'Service':'a'}}}}"
        );
        foreach (var agent in new[] { Server, cluster.Client })
        {
            var seen = new StringBuilder();
            seen.Append(await agent.SendAsync("", $"GET /v1/kv/a?token={unknown}"));
            seen.Append(await agent.SendAsync("", $"PUT /v1/kv/a?token={token.Secret}"));
            await agent.ManageAsync("PUT /v1/agent/token/replication", $"{{'Token':'{unknown}'}}");
            await agent.ManageAsync("PUT /v1/agent/service/register", $"{{'Name':'logged','Token':'{unknown}'}}");
            foreach (
                var path in "agent/self agent/metrics agent/services acl/tokens query query/delegated/explain".Split(
                    ' '
                )
            )
            {
                var reply = await agent.SendAsync(token.Secret, $"GET /v1/{path}");
                Assert.Equal(200, reply.Status);
                seen.Append(reply);
            }

            await agent.ManageAsync("PUT /v1/agent/service/deregister/logged");
            seen.Append(
                await Eventually.HoldsAsync(
                    "the log has the last request",
                    () => Task.FromResult(agent.Process.Output + agent.Process.Errors),
                    static log => log.Contains("Deregistered service: service=logged", StringComparison.Ordinal)
                )
            );
            Assert.All(
                [Management, token.Secret, unknown, GuardedCluster.GossipKey],
                secret => Assert.DoesNotContain(secret, seen.ToString(), StringComparison.Ordinal)
            );
        }
    }

    [Theory]
    [InlineData("<hidden>")]
    [InlineData("manage")]
    [InlineData("allow")]
    [InlineData("anonymous")]
    [InlineData("server-management-token")]
    [InlineData("00000000-0000-0000-0000-000000000001")]
    public async Task Well_known_strings_are_not_accepted_as_tokens_as_in_Consul_CVE_2019_8336_and_Nacos(string secret)
    {
        foreach (var agent in new[] { Server, cluster.Client, cluster.Secondary })
        {
            Assert.NotEqual(200, (await agent.SendAsync(secret, "GET /v1/agent/self")).Status);
        }
    }

    [Fact]
    public async Task Accessor_ID_is_not_accepted_as_a_token() =>
        Assert.Equal(
            403,
            (await Server.SendAsync((await Server.IssueAsync("key:read:*")).Accessor, "GET /v1/kv/vault/key")).Status
        );

    [Fact]
    public async Task Consul_CVE_2019_12291_deleting_a_tree_needs_every_key_below_it()
    {
        string[][] policies =
        [
            ["key:write:vault"],
            ["key:write:*", "key:read:vault/key"],
        ];
        foreach (var permissions in policies)
        {
            var token = await Server.IssueAsync(permissions);
            (await Server.SendAsync(token.Secret, "DELETE /v1/kv/vault?recurse")).AssertLacks("key:write", "vault");
            (
                await Server.SendAsync(token.Secret, "PUT /v1/txn", "[{'KV':{'Verb':'delete-tree','Key':'vault'}}]")
            ).AssertLacks("key:write", "vault");
        }
    }

    [Fact]
    public async Task Key_list_policy_applies_to_all_three_ways_of_listing()
    {
        var (reader, lister) = (await Server.IssueAsync("key:read:a*"), await Server.IssueAsync("key:list:a*"));
        await cluster.Secondary.ManageAsync("PUT /v1/kv/a/listed");
        (string Call, string Body)[] ways =
        [
            ("GET /v1/kv/a?keys", ""),
            ("GET /v1/kv/a?recurse", ""),
            ("PUT /v1/txn", "[{'KV':{'Verb':'get-tree','Key':'a'}}]"),
        ];
        await cluster.Secondary.UntilAsync(reader.Secret, "GET /v1/kv/a/listed", static it => it.Status == 200);
        foreach (var (call, body) in ways)
        {
            await cluster.Secondary.UntilAsync(lister.Secret, call, static it => it.Has("listed"), body);
            (await cluster.Secondary.SendAsync(reader.Secret, call, body)).AssertLacks("key:list", "a");
        }
    }

    [Fact]
    public async Task Consul_CVE_2020_7955_health_of_local_services_needs_a_token() =>
        (await cluster.Client.SendAsync("", "GET /v1/agent/health/service/id/shop?format=text")).AssertLacks(
            "service:read",
            "shop"
        );

    /// <summary>
    /// This secondary datacenter replicates tokens. One that does not asks the primary for them and relies on a check
    /// in TokenLookup, which TokenResolverTests.Policies_and_identities_limited_to_another_datacenter_give_no_permissions
    /// covers.
    /// </summary>
    [Fact]
    public async Task Consul_CVE_2020_13170_local_token_has_no_permissions_in_another_datacenter()
    {
        var local = await Server.ManageAsync(
            "PUT /v1/acl/token",
            "{'Local':true,'Policies':[{'Name':'global-management'}]}"
        );

        Assert.Equal(403, (await cluster.Secondary.SendAsync(local["SecretID"], "PUT /v1/kv/a")).Status);
        Assert.Equal(403, (await Server.SendAsync(local["SecretID"], "PUT /v1/kv/a?dc=dc2")).Status);
        Assert.Equal(403, (await cluster.Secondary.SendAsync(cluster.Invalid["local"], "PUT /v1/kv/a?dc=dc1")).Status);
        Assert.Equal(
            403,
            (
                await cluster.Secondary.SendAsync(
                    cluster.Invalid["local"],
                    "DELETE /v1/config/service-defaults/billing"
                )
            ).Status
        );
    }

    [Fact]
    public async Task Consul_CVE_2021_38698_transaction_registers_no_proxy_for_another_service()
    {
        var token = await Server.IssueAsync("service:write:mine");
        const string Proxy =
            "{'Service':'mine','Kind':'connect-proxy','Port':1,'Proxy':{'DestinationServiceName':'billing'}}";

        (
            await cluster.Calls.SendAsync(
                token.Secret,
                "Txn.Apply",
                $"{{'Ops':[{{'Service':{{'Verb':'set','Node':'ext','Service':{Proxy}}}}}]}}"
            )
        ).AssertLacks("service:write", "billing");
    }

    [Fact]
    public async Task Consul_CVE_2022_29153_check_needs_a_permission_and_follows_no_redirect_when_told_so()
    {
        // The agent redirects this path to /v1/agent/version.
        var check =
            $"{{'Name':'ssrf','Check':{{'HTTP':'http://127.0.0.1:{Server.HttpPort}/v1//agent/version','Interval':'1s','DisableRedirects':true}}}}";
        (await Server.SendAsync("", "PUT /v1/agent/service/register", check)).AssertLacks("service:write", "ssrf");

        await Server.ManageAsync("PUT /v1/agent/service/register", check);
        var probed = await Server.UntilAsync(
            Management,
            "GET /v1/agent/health/service/id/ssrf",
            static it => it.Has("Moved Permanently") || it.Has("HumanVersion")
        );
        await Server.ManageAsync("PUT /v1/agent/service/deregister/ssrf");
        Assert.False(probed.Has("HumanVersion"));
    }

    [Fact]
    public async Task Check_that_calls_the_agent_has_neither_the_token_of_the_agent_nor_that_of_its_service()
    {
        await Server.ManageAsync(
            "PUT /v1/agent/service/register",
            $"{{'Name':'loop','Check':{{'HTTP':'http://127.0.0.1:{Server.HttpPort}/v1/kv/vault/key?raw','Interval':'1s'}}}}"
        );
        var probed = await Server.UntilAsync(
            Management,
            "GET /v1/agent/health/service/id/loop",
            static it => it.Has("anonymous token") || it.Has("classified")
        );
        await Server.ManageAsync("PUT /v1/agent/service/deregister/loop");
        Assert.False(probed.Has("classified"));
    }

    [Theory]
    [InlineData("service:read:other", "lacks permission to read the details")]
    [InlineData("service:read:ledger", "confidential")]
    public async Task Alias_check_shows_the_output_of_a_local_service_only_to_a_token_that_may_read_it(
        string right,
        string shown
    )
    {
        var (client, token) = (cluster.Client, await Server.IssueAsync("service:write:mine", right));
        await client.ManageAsync(
            "PUT /v1/agent/service/register",
            "{'Name':'ledger','Check':{'CheckID':'ledger','TTL':'1h'}}"
        );
        await client.ManageAsync("PUT /v1/agent/check/fail/ledger?note=confidential");

        await client.SendAsync(
            token.Secret,
            "PUT /v1/agent/service/register",
            "{'Name':'mine','ID':'alias','Check':{'AliasService':'ledger'}}"
        );
        var seen = await client.UntilAsync(
            token.Secret,
            "GET /v1/agent/health/service/id/alias",
            static it => it.Has("failing")
        );

        await client.ManageAsync("PUT /v1/agent/service/deregister/alias");
        await client.ManageAsync("PUT /v1/agent/service/deregister/ledger");
        Assert.Equal((503, true), (seen.Status, seen.Has(shown)));
    }

    [Fact]
    public async Task Script_check_is_rejected_even_to_a_management_token() =>
        Assert.True(
            (
                await Server.SendAsync(
                    Management,
                    "PUT /v1/agent/check/register",
                    "{'Name':'rce','Args':['id'],'Interval':'1s'}"
                )
            ).Has("Scripts are disabled")
        );

    [Fact]
    public async Task Nacos_CVE_2021_29441_no_header_makes_a_client_trusted() =>
        Assert.Equal(
            "403",
            await StatusAsync(
                Server,
                "GET /v1/kv/vault/key",
                "User-Agent: Consul Health Check\r\nX-Forwarded-For: 127.0.0.1\r\nserverIdentity: security"
            )
        );

    [Theory]
    [InlineData("/debug/pprof/cmdline")]
    [InlineData("/debug/pprof/profile?seconds=1")]
    [InlineData("/debug/pprof/goroutine?debug=2")]
    public async Task Nacos_CVE_2021_29442_debug_endpoint_needs_a_token_even_with_enable_debug(string path) =>
        Assert.Equal(403, (await Server.SendAsync("", $"GET {path}")).Status);

    [Theory]
    [InlineData("/v1/kv/public/../vault/key")]
    [InlineData("/v1/kv/public/%2e%2e/vault/key")]
    [InlineData("/v1/kv/public%2f..%2fvault%2fkey")]
    [InlineData("/v1/kv/public/%252e%252e/vault/key")]
    [InlineData("/v1/kv//vault/key")]
    [InlineData("/v1/kv/vault/key/")]
    [InlineData("/v1/kv/%76ault/key")]
    [InlineData("/v1/kv/VAULT/key")]
    [InlineData("/ui/../v1/kv/vault/key")]
    public async Task Alternative_path_spellings_do_not_bypass_ACL_rules_as_they_did_in_Nacos(string path)
    {
        var token = await Server.IssueAsync("key:read:*", "key:deny:vault/key");

        Assert.InRange((await Server.SendAsync(token.Secret, $"GET {path}?raw")).Status, 403, 404);
    }

    [Theory]
    [InlineData("PUT /v1/catalog/deregister", "{'Node':'EXT'}", "node", "ext")]
    [InlineData(
        "PUT /v1/catalog/register",
        "{'Node':'mine','Address':'1.1.1.1','ID':'e0000000-0000-4000-8000-000000000001'}",
        "node",
        "ext"
    )]
    [InlineData("PUT /v1/session/create", "{'Node':'EXT','Checks':[]}", "session", "ext")]
    [InlineData("DELETE /v1/config/service-defaults/BILLING", "", "service", "billing")]
    [InlineData("PUT /v1/agent/service/register", "{'Name':'mine','ID':'SHOP'}", "service", "shop")]
    [InlineData(
        "PUT /v1/agent/service/register",
        "{'Name':'mine','Check':{'CheckID':'serfHealth','TTL':'1h'}}",
        "node",
        "alpha"
    )]
    [InlineData("PUT /v1/agent/service/register", "{'Name':'mine','ID':'Consul'}", "service", "consul")]
    [InlineData("PUT /v1/agent/check/register", "{'Name':'open','TTL':'1h'}", "service", "shop")]
    [InlineData(
        "PUT /v1/agent/service/register",
        "{'Name':'mine','Check':{'CheckID':'_node_ma\u0130ntenance','TTL':'1h'}}",
        "node",
        "alpha"
    )]
    public async Task Record_is_not_changed_by_its_ID_or_by_another_case_of_its_name(
        string call,
        string body,
        string resource,
        string name
    )
    {
        // The rules for the exact spellings allow the requested names, so only the stored names can deny the writes.
        var token = await Server.IssueAsync(
            "node:write:*",
            "node:write:EXT",
            "service:write:*",
            "service:write:BILLING",
            "session:write:*",
            "session:write:EXT",
            $"{resource}:read:{name}"
        );

        (await Server.SendAsync(token.Secret, call, body)).AssertLacks($"{resource}:write", name);
    }

    [Theory]
    [InlineData("nodes")]
    [InlineData("services")]
    [InlineData("service/billing")]
    public async Task Filter_tells_nothing_about_a_hidden_node(string list)
    {
        var token = await Server.IssueAsync("service:read:billing");

        Assert.Equal(await RequestAsync("10.9.8.6"), await RequestAsync("10.9.8.7"));

        Task<Reply> RequestAsync(string guess) =>
            Server.SendAsync(token.Secret, $"GET /v1/catalog/{list}?filter=Address==%22{guess}%22");
    }

    [Theory]
    [InlineData("kv/a")]
    [InlineData("kv/a?dc=dc2")]
    [InlineData("txn")]
    [InlineData("txn?dc=dc2")]
    [InlineData("snapshot")]
    [InlineData("event/fire/a")]
    [InlineData("config")]
    [InlineData("agent/service/register")]
    [InlineData("catalog/register")]
    [InlineData("catalog/deregister")]
    [InlineData("session/create")]
    [InlineData("query/a")]
    [InlineData("coordinate/update")]
    [InlineData("operator/autopilot/configuration")]
    [InlineData("acl/token")]
    [InlineData("acl/token/a/clone")]
    [InlineData("acl/policy")]
    [InlineData("acl/role")]
    [InlineData("acl/auth-method")]
    [InlineData("acl/binding-rule")]
    [InlineData("query", "POST")]
    [InlineData("discovery-chain/a", "POST")]
    public async Task Large_request_is_denied_before_its_body_is_sent(string path, string method = "PUT")
    {
        foreach (var agent in new[] { Server, cluster.Client })
        {
            Assert.Equal("403", await StatusAsync(agent, $"{method} /v1/{path}", "Content-Length: 400000"));
            Assert.Equal(
                "403",
                await StatusAsync(
                    agent,
                    $"{method} /v1/{path}",
                    "Transfer-Encoding: chunked",
                    "61a80\r\n" + new string(' ', 66_000)
                )
            );
        }
    }

    [Fact]
    public async Task Large_request_for_a_remote_datacenter_is_authorized_with_the_permissions_in_that_datacenter()
    {
        var none = await Server.IssueAsync();
        var there = (
            await Server.ManageAsync("PUT /v1/acl/token", "{'NodeIdentities':[{'NodeName':'far','Datacenter':'dc2'}]}")
        )["SecretID"];

        await cluster.Client.UntilAsync(
            there,
            "PUT /v1/catalog/register?dc=dc2",
            static it => it.Status == 200,
            $"{{'Node':'far','Datacenter':'dc2',{new string(' ', 100_000)}'Address':'10.9.8.5'}}"
        );
        Assert.Equal(
            "403",
            await StatusAsync(
                cluster.Client,
                $"PUT /v1/catalog/register?dc=dc2&token={none.Secret}",
                "Content-Length: 400000"
            )
        );
        Assert.True(
            (
                await cluster.Client.SendAsync(there, "GET /v1/acl/explain?dc=dc2&resource=node&name=far&access=write")
            ).Has("allows node:write")
        );
    }

    [Theory]
    [InlineData(0, "")]
    [InlineData(200_000, Management)]
    public async Task Chunked_request_is_accepted_with_an_ACL_token_in_the_URL_or_in_a_small_body(
        int length,
        string token
    )
    {
        var body = $$"""{"Node":"absent",{{new string(' ', length)}}"Token":"{{Management}}"}""";

        Assert.Equal(
            "200",
            await StatusAsync(
                cluster.Client,
                $"PUT /v1/catalog/deregister?token={token}",
                "Transfer-Encoding: chunked",
                $"{body.Length:x}\r\n{body}\r\n0\r\n\r\n"
            )
        );
    }

    [Fact]
    public async Task Unnamed_query_template_matches_every_name_and_therefore_needs_a_permission() =>
        Assert.Equal(
            403,
            (
                await Server.SendAsync(
                    "",
                    "POST /v1/query",
                    "{'Template':{'Type':'name_prefix_match'},'Service':{'Service':'mine'}}"
                )
            ).Status
        );

    [Fact]
    public async Task Unauthenticated_ACL_bootstrap_rejects_a_large_body() =>
        Assert.Equal("413", await StatusAsync(Server, "PUT /v1/acl/bootstrap", "Content-Length: 400000"));

    [Fact]
    public async Task Metrics_proxy_takes_no_token_from_its_parameters() =>
        Assert.Equal(
            403,
            (await Server.SendAsync("", $"GET /v1/internal/ui/metrics-proxy/a?token={Management}")).Status
        );

    [Fact]
    public async Task Large_value_is_accepted_by_a_client_agent_as_soon_as_the_permission_is_granted()
    {
        var (token, value) = (await Server.IssueAsync(), new string('v', 100_000));
        (await cluster.Client.SendAsync(token.Secret, "PUT /v1/kv/large", value)).AssertLacks("key:write", "large");

        await Server.ChangeAsync(token, "key:write:large");

        Assert.Equal(200, (await cluster.Client.SendAsync(token.Secret, "PUT /v1/kv/large", value)).Status);
    }

    [Theory]
    [InlineData("", $"Authorization: bearer {Management}", "200")]
    [InlineData("", $"X-Consul-Token: a\r\nAuthorization: Bearer {Management}", "403")]
    [InlineData("?token=a", $"X-Consul-Token: {Management}", "403")]
    public async Task Only_the_first_of_parameter_header_and_bearer_token_counts(
        string query,
        string headers,
        string status
    ) => Assert.Equal(status, await StatusAsync(Server, $"GET /v1/agent/self{query}", headers));

    /// <summary>Sends the head of a request and at most the beginning of its body.</summary>
    private static async Task<string> StatusAsync(AgentProcess agent, string call, string headers, string body = "")
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, agent.HttpPort);
        await client
            .GetStream()
            .WriteAsync(Encoding.ASCII.GetBytes($"{call} HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n\r\n{body}"));
        using var response = new StreamReader(client.GetStream());
        return (await response.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60)))!.Split(' ')[1];
    }
}
