using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.WebUi;

/// <summary>The endpoints that web UIs read. Exact responses are compared by the golden scenarios.</summary>
public sealed partial class WebUiApiTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    /// <summary>
    /// The file has the requests of Consul 1.16.4's web UI, with the status, header names and member names of each
    /// response.
    /// </summary>
    [Fact]
    public async Task Requests_of_Consuls_web_UI_get_responses_in_the_recorded_form()
    {
        await using var agent = new AgentProcess();
        await StartWithMeshStateAsync(agent);
        var session = await AddRecordedNamesAsync(agent);
        using var browser = new HttpClient(
            new SocketsHttpHandler { AutomaticDecompression = DecompressionMethods.GZip }
        )
        {
            BaseAddress = agent.Http.BaseAddress,
        };
        browser.DefaultRequestHeaders.Add("X-Consul-Token", "");
        foreach (
            var line in File.ReadLines(
                Path.Combine(Repository.Root, "tests/end-to-end/Praetor.EndToEnd/WebUi/web-ui-requests.jsonl")
            )
        )
        {
            var recorded = JsonNode.Parse(line)!;
            var requested = Uuid()
                .Replace($"{recorded["line"]}", session)
                .Replace("demo-entry", "term", StringComparison.Ordinal)
                .Split(' ');
            await Eventually.HoldsAsync(
                line,
                async () =>
                {
                    using var request = new HttpRequestMessage(new HttpMethod(requested[0]), requested[1]);
                    using var response = await browser.SendAsync(request, Cancelled);
                    return await DifferenceAsync(recorded, response);
                },
                static difference => difference.Length == 0
            );
        }
    }

    [Fact]
    public async Task Gateways_of_a_state_from_Consul_are_linked_with_their_services()
    {
        await using var agent = new AgentProcess();
        await StartWithMeshStateAsync(agent);
        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"g","Address":"10.0.0.1","Service":{"Service":"term","Kind":"terminating-gateway","Port":1}}"""
        );
        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"g","Address":"10.0.0.1","Service":{"Service":"extsvc"}}"""
        );

        var behind = (await agent.GetJsonAsync("/v1/internal/ui/gateway-services-nodes/term")).AsArray();
        var services = (await agent.GetJsonAsync("/v1/internal/ui/services"))
            .AsArray()
            .ToDictionary(it => $"{it!["Name"]}");

        Assert.Contains("extsvc", behind.Select(it => $"{it!["Name"]}"));
        Assert.Equal(behind.Count, (int)services["term"]!["GatewayConfig"]!["AssociatedServiceCount"]!);
        Assert.True((bool)services["extsvc"]!["ConnectedWithGateway"]!);

        var resolved = (await agent.GetJsonAsync("/v1/config/service-resolver"))[0]!["Name"];
        Assert.Null((await agent.GetJsonAsync($"/v1/discovery-chain/{resolved}"))["Chain"]!["Default"]);
    }

    [Fact]
    public async Task A_failing_check_reaches_waiting_lists_and_the_overview()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"a","Address":"10.0.0.1","Service":{"Service":"web"}}"""
        );
        Task[] waiting =
        [
            await FollowAsync(agent, "/v1/internal/ui/services?filter=Service.Service==web", "\"ChecksCritical\":1"),
            await FollowAsync(agent, "/v1/internal/ui/nodes?filter=Node==a", "critical"),
            await FollowAsync(agent, "/v1/internal/ui/node/a?dc=dc1", "critical"),
        ];

        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"a","Address":"10.0.0.1","Check":{"Name":"c","ServiceID":"web","Status":"critical"}}"""
        );

        await Task.WhenAll(waiting);
        await Eventually.HoldsAsync(
            "the overview counts the instance",
            () => agent.Http.GetStringAsync("/v1/internal/ui/catalog-overview", Cancelled),
            static text =>
                text.Contains(
                    """{"Name":"web","Total":1,"Passing":0,"Warning":0,"Critical":1}""",
                    StringComparison.Ordinal
                )
        );
    }

    [Fact]
    public async Task Discovery_chain_prefers_overrides_then_service_defaults_then_proxy_defaults()
    {
        const string Chain = "/v1/discovery-chain/web?dc=dc1";
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        var http = await FollowAsync(agent, Chain, "\"Protocol\":\"http\"");
        await agent.PutAsync(
            "/v1/config",
            """{"Kind":"proxy-defaults","Name":"global","Config":{"protocol":"http"},"MeshGateway":{"Mode":"local"}}"""
        );
        await http;
        var grpc = await FollowAsync(agent, Chain, "\"Protocol\":\"grpc\"");
        await agent.PutAsync("/v1/config", """{"Kind":"service-defaults","Name":"web","Protocol":"grpc"}""");
        await grpc;

        using var response = await agent.Http.PostAsync(
            Chain,
            new StringContent("""{"override_protocol":"tcp","OverrideConnectTimeout":"9s"}"""),
            Cancelled
        );

        var chain = JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancelled))!["Chain"]!;
        var target = chain["Targets"]!["web.default.default.dc1"]!;
        Assert.Equal(
            "tcp 9s local",
            $"{chain["Protocol"]} {target["ConnectTimeout"]} {target["MeshGateway"]!["Mode"]}"
        );
        Assert.Matches("^[0-9a-f]{8}$", $"{chain["CustomizationHash"]}");
    }

    [Fact]
    public async Task A_killed_member_is_listed_as_a_suspect()
    {
        // The suspicion lasts longer than the test.
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["gossip_lan"] = new JsonObject { ["suspicion_mult"] = 1000 },
        });
        await using var other = new AgentProcess(_ => new JsonObject
        {
            ["node_name"] = "other",
            ["server"] = false,
            ["bootstrap"] = false,
            ["bootstrap_expect"] = 0,
            ["retry_join"] = new JsonArray($"127.0.0.1:{agent.SerfLanPort}"),
        });
        await agent.StartAsync();
        Assert.Equal(
            """{"HealthScore":0,"Suspects":[]}""",
            await agent.Http.GetStringAsync("/v1/praetor/gossip", Cancelled)
        );
        other.Start();
        await Eventually.HoldsAsync(
            "the member has joined",
            () => agent.GetJsonAsync("/v1/agent/members"),
            static members => members.AsArray().Count == 2
        );

        await other.KillAsync();

        await Eventually.HoldsAsync(
            "the member is suspected",
            () => agent.GetJsonAsync("/v1/praetor/gossip"),
            static pool => pool["Suspects"]!.ToJsonString() == """[{"Name":"other","Address":"127.0.0.1"}]"""
        );
    }

    /// <summary>Reads once, and returns a task that repeats blocking queries until the response has the text.</summary>
    private static async Task<Task> FollowAsync(AgentProcess agent, string target, string wanted)
    {
        var index = "0";
        Assert.False(await HasTextAsync());
        return RepeatAsync();

        async Task RepeatAsync()
        {
            while (!await HasTextAsync()) { }
        }

        async Task<bool> HasTextAsync()
        {
            using var response = await agent.Http.GetAsync($"{target}&index={index}", Cancelled);
            var next = response.Headers.GetValues("X-Consul-Index").Single();
            Assert.NotEqual(index, next);
            index = next;
            return (await response.Content.ReadAsStringAsync(Cancelled)).Contains(wanted, StringComparison.Ordinal);
        }
    }

    /// <summary>A snapshot of Consul has gateways and the services behind them.</summary>
    private static async Task StartWithMeshStateAsync(AgentProcess agent)
    {
        await agent.StartAsync();
        using var archive = new StreamContent(
            File.OpenRead(Path.Combine(Repository.Root, "tests/end-to-end/go-partner/captures/full.snap"))
        );
        using var response = await agent.Http.PutAsync("/v1/snapshot", archive, Cancelled);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Creates what the recorded requests name, and returns the ID of the session.</summary>
    private static async Task<string> AddRecordedNamesAsync(AgentProcess agent)
    {
        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"ref1","Address":"10.0.0.1","Service":{"Service":"web"}}"""
        );
        await agent.PutAsync(
            "/v1/catalog/register",
            """{"Node":"ref1","Address":"10.0.0.1","Service":{"Service":"p","Kind":"connect-proxy","Port":1,"Proxy":{"DestinationServiceName":"web"}}}"""
        );
        await agent.PutAsync(
            "/v1/coordinate/update",
            """{"Node":"ref1","Coord":{"Vec":[0,0,0,0,0,0,0,0],"Error":1,"Height":0.1}}"""
        );
        using var created = await agent.Http.PutAsync(
            "/v1/session/create",
            new StringContent("""{"Node":"ref1","NodeChecks":[]}"""),
            Cancelled
        );
        var session = $"{JsonNode.Parse(await created.Content.ReadAsStringAsync(Cancelled))!["ID"]}";
        await agent.PutAsync($"/v1/kv/demo/app/locked?acquire={session}", "x");
        return session;
    }

    private static async Task<string> DifferenceAsync(JsonNode recorded, HttpResponseMessage response)
    {
        var text = await response.Content.ReadAsStringAsync(Cancelled);
        if ((int)response.StatusCode != (int)recorded["status"]!)
        {
            return $"{response.StatusCode}: {text}";
        }

        var body = response.IsSuccessStatusCode ? JsonNode.Parse(text) : null;
        var record = (body is JsonArray list ? list.LastOrDefault() : body) as JsonObject;
        var members = recorded["members"]!.AsArray().Where(name => record?.ContainsKey($"{name}") != true);
        return string.Join(
            ' ',
            recorded["headers"]!.AsArray().Where(name => !response.Headers.Contains($"{name}")).Concat(members)
        );
    }

    [GeneratedRegex("[0-9a-f-]{36}")]
    private static partial Regex Uuid();
}
