using Microsoft.AspNetCore.Http;

namespace Praetor.Packages.Tests.Api;

public sealed class ServiceTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Registration_has_weights_and_its_check_sends_headers()
    {
        await using var target = await Gateway.StartAsync(agent);
        target.Fault = it =>
            Gateway.Answer(HttpMethods.IsPost(it.Method) && it.Headers["X-Probe"] == "1" ? 200 : 500, "");
        var check = new CheckDefinition
        {
            Http = target.Address,
            Method = "POST",
            Header = new Dictionary<string, IReadOnlyList<string>?> { ["X-Probe"] = ["1"] },
            TlsSkipVerify = true,
            Interval = TimeSpan.FromSeconds(1),
        };

        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "heavy",
                Tags = ["a", "b"],
                Weights = new() { Passing = 9, Warning = 0 },
                Checks = [check],
            }
        );

        await Eventually.TrueAsync(async () =>
            (await _client.Health.FindInstancesAsync("heavy", passing: true, tags: ["a", "b"])).Value
                is [{ Service.Weights: { Passing: 9, Warning: 0 }, Checks.Count: 2 }]
        );
        Assert.Empty((await _client.Health.FindInstancesAsync("heavy", tags: ["a", "c"])).Value);
        await _client.Agent.RegisterServiceAsync(new() { Name = "heavy", ReplaceExistingChecks = true });
        Assert.DoesNotContain((await _client.Agent.ListChecksAsync()).Value.Values, it => it.ServiceId == "heavy");
    }

    [Fact]
    public Task Registration_with_two_sidecar_definitions_is_rejected() =>
        Assert.ThrowsAsync<ArgumentException>(() =>
            _client.Agent.RegisterServiceAsync(
                new()
                {
                    Name = "both",
                    Connect = new() { Native = true },
                    SidecarUpstreams = new Dictionary<string, int>(),
                }
            )
        );

    [Fact]
    public async Task Bad_health_of_a_local_instance_is_a_result()
    {
        var local = _client.Agent;
        await local.RegisterServiceAsync(
            new() { Name = "sick", Checks = [new() { CheckId = "pulse", Ttl = TimeSpan.FromHours(1) }] }
        );

        await local.WarnCheckAsync("pulse", "slow");
        Assert.Equal("slow", (await local.GetServiceHealthAsync("sick"))?.Checks[0].Output);
        await local.FailCheckAsync("pulse");
        Assert.Equal("critical", Assert.Single(await local.ListServiceHealthAsync("sick")).AggregatedStatus);
        await local.PassCheckAsync("pulse");
        Assert.Equal("passing", (await local.GetServiceHealthAsync("sick"))?.AggregatedStatus);
        Assert.Null(await local.GetServiceHealthAsync("unknown"));
    }

    [Fact]
    public async Task Read_of_a_local_instance_blocks_until_the_instance_changes()
    {
        await _client.Agent.RegisterServiceAsync(new() { Name = "moving", Port = 1 });
        var first = await _client.Agent.GetServiceAsync("moving");

        var next = _client.Agent.GetServiceAsync("moving", new() { WaitIndex = first.Index });
        await Assert.ThrowsAsync<TimeoutException>(() => next.WaitAsync(TimeSpan.FromMilliseconds(200)));
        await _client.Agent.RegisterServiceAsync(new() { Name = "moving", Port = 2 });

        Assert.Equal(2, (await next).Value?.Port);
        Assert.Null((await _client.Agent.GetServiceAsync("unknown")).Value);
    }

    [Fact]
    public async Task External_node_is_selected_by_metadata_and_written_back()
    {
        var meta = new Dictionary<string, string> { ["rack"] = "7" };
        var check = new CheckResult
        {
            Node = "far",
            CheckId = "up",
            Name = "up",
            Definition = new() { Tcp = "far:1", Interval = TimeSpan.FromSeconds(90) },
        };
        await _client.Catalog.ApplyRegistrationAsync(
            new()
            {
                Node = "far",
                Address = "203.0.113.1",
                NodeMeta = meta,
                Service = new() { Name = "sql" },
                Check = check,
            }
        );

        var node = Assert.Single(
            (await _client.Catalog.ListNodesAsync(new() { NodeMeta = meta, Near = "_agent" })).Value
        );
        var entry = Assert.Single((await _client.Health.ListInstancesAsync("sql")).Value);
        await _client.Catalog.RegisterAsync(node, entry.Service);
        await _client.TransactAsync([
            new NodeOperation(CatalogVerb.Set, node),
            new ServiceOperation(CatalogVerb.Set, "far", entry.Service),
            new CheckOperation(CatalogVerb.Set, entry.Checks[0]),
        ]);

        var stored = Assert.Single(
            (await _client.Health.ListChecksInStateAsync("critical")).Value,
            it => it.Node == "far"
        );
        Assert.Equal(TimeSpan.FromSeconds(90), stored.Definition?.Interval);
        await _client.Catalog.ApplyDeregistrationAsync(new() { Node = "far" });
        Assert.Null((await _client.Catalog.GetNodeAsync("far")).Value);
    }

    [Fact]
    public async Task Prepared_query_is_written_back_and_its_result_is_cached()
    {
        var queries = _client.PreparedQueries;
        var id = await queries.CreateAsync(
            new()
            {
                Name = "servers",
                Service = new() { Service = "consul" },
                Dns = new() { Ttl = TimeSpan.FromSeconds(10) },
            }
        );
        await queries.UpdateAsync(id, (await queries.GetAsync(id)).Value!);
        Assert.Equal(TimeSpan.FromSeconds(10), (await queries.ExplainAsync("servers")).Value.Dns?.Ttl);

        var cached = new QueryOptions { UseCache = true, CacheStaleIfError = TimeSpan.FromHours(1) };
        Assert.Null((await queries.FindInstancesAsync(id, limit: 1, options: cached)).CacheAge);
        Assert.NotNull((await queries.FindInstancesAsync(id, limit: 1, options: cached)).CacheAge);
        var fresh = await queries.FindInstancesAsync(
            id,
            limit: 1,
            options: new() { UseCache = true, CacheMaxAge = TimeSpan.Zero }
        );
        Assert.Null(fresh.CacheAge);
        Assert.Single(fresh.Value.Nodes);
    }

    [Fact]
    public async Task Key_is_locked_with_flags_and_deleted_by_its_index()
    {
        var session = await _client.Sessions.CreateAsync(new() { LockDelay = TimeSpan.FromSeconds(3) });
        Assert.True(await _client.KeyValue.TryWriteAsync("held", "1"u8.ToArray(), ulong.MaxValue, acquire: session));

        var entry = (await _client.KeyValue.GetAsync("held")).Value!;
        Assert.Equal((session, ulong.MaxValue, 1ul), (entry.Session, entry.Flags, entry.LockIndex));
        Assert.Equal(TimeSpan.FromSeconds(3), (await _client.Sessions.GetAsync(session)).Value?.LockDelay);
        Assert.False(await _client.KeyValue.TryDeleteAsync("held", entry.ModifyIndex - 1));
        Assert.True(await _client.KeyValue.TryDeleteAsync("held", entry.ModifyIndex));
    }
}
