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
            Gateway.Respond(HttpMethods.IsPost(it.Method) && it.Headers["X-Probe"] == "1" ? 200 : 500, "");
        var check = new ServiceCheckRegistration
        {
            Http = $"{target.Address}",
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
            (await _client.Health.ListInstancesAsync("heavy", new() { Passing = true, Tags = ["a", "b"] })).Value
                is [{ Service.Weights: { Passing: 9, Warning: 0 }, Checks.Count: 2 }]
        );
        Assert.Empty((await _client.Health.ListInstancesAsync("heavy", new() { Tags = ["a", "c"] })).Value);
        await _client.Agent.RegisterServiceAsync(new() { Name = "heavy" }, new() { ReplaceExistingChecks = true });
        Assert.DoesNotContain((await _client.Agent.ListChecksAsync()).Value.Values, it => it.ServiceId == "heavy");
    }

    [Fact]
    public async Task Registration_is_read_changed_and_written_back()
    {
        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "edited",
                Id = "e1",
                Port = 8001,
                Tags = ["a"],
                EnableTagOverride = true,
                Weights = new() { Passing = 3, Warning = 2 },
                Checks = [new() { CheckId = "kept", Ttl = TimeSpan.FromHours(1) }],
            }
        );
        var before = await ReadAsync();

        var registration = (await _client.Agent.GetServiceAsync("e1")).Value!.ToRegistration();
        registration.Port = 8002;
        await _client.Agent.RegisterServiceAsync(registration);

        Assert.Equal(before.Replace("8001", "8002"), await ReadAsync());
        Assert.Contains("kept", (await _client.Agent.ListChecksAsync()).Value);

        async Task<string> ReadAsync() => $"{(await _client.GetJsonAsync("/v1/agent/services"))?["e1"]}";
    }

    [Fact]
    public async Task Registration_with_a_new_address_keeps_only_the_tagged_addresses_that_were_chosen()
    {
        var tagged = new Dictionary<string, ServiceAddress>
        {
            ["wan_ipv4"] = new() { Address = "203.0.113.1", Port = 80 },
        };
        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "readdressed",
                Address = "10.0.0.1",
                Port = 80,
                TaggedAddresses = tagged,
            }
        );
        var registration = (await _client.Agent.GetServiceAsync("readdressed")).Value!.ToRegistration();
        registration.Address = "10.0.0.2";
        await _client.Agent.RegisterServiceAsync(registration);

        var changed = (await _client.Agent.GetServiceAsync("readdressed")).Value!.TaggedAddresses!;
        Assert.Equal(("10.0.0.2", "203.0.113.1"), (changed["lan_ipv4"].Address, changed["wan_ipv4"].Address));
    }

    [Fact]
    public async Task Bad_health_of_a_local_instance_is_a_result()
    {
        var local = _client.Agent;
        await local.RegisterServiceAsync(
            new() { Name = "sick", Checks = [new() { CheckId = "pulse", Ttl = TimeSpan.FromHours(1) }] }
        );

        await local.UpdateCheckAsync("pulse", new() { Status = CheckStatus.Warning, Output = "slow" });
        Assert.Equal("slow", (await local.GetServiceHealthAsync("sick")).Value?.Checks[0].Output);
        await local.UpdateCheckAsync("pulse", new() { Status = CheckStatus.Critical });
        Assert.Equal("critical", Assert.Single((await local.ListServiceHealthAsync("sick")).Value).AggregatedStatus);
        await local.UpdateCheckAsync("pulse", new() { Status = CheckStatus.Passing });
        Assert.Equal("passing", (await local.GetServiceHealthAsync("sick")).Value?.AggregatedStatus);
        Assert.Null((await local.GetServiceHealthAsync("unknown")).Value);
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
        await _client.Catalog.RegisterAsync(
            new()
            {
                Node = "far",
                Address = "203.0.113.1",
                NodeMeta = meta,
                Service = new() { Name = "sql" },
                Checks = [check],
            }
        );

        var node = Assert.Single(
            (await _client.Catalog.ListNodesAsync(new() { NodeMeta = meta, Near = "_agent" })).Value
        );
        var entry = Assert.Single((await _client.Health.ListInstancesAsync("sql")).Value);
        await _client.Catalog.RegisterAsync(
            new()
            {
                Node = node.Name,
                Address = node.Address,
                Service = entry.Service,
            }
        );
        await _client.TransactAsync([
            new NodeOperation(CatalogVerb.Set, node),
            new ServiceOperation(CatalogVerb.Set, "far", entry.Service),
            new CheckOperation(CatalogVerb.Set, entry.Checks[0]),
        ]);

        var stored = Assert.Single(
            (await _client.Health.ListChecksAsync(new() { Status = CheckStatus.Critical })).Value,
            it => it.Node == "far"
        );
        Assert.Equal(TimeSpan.FromSeconds(90), stored.Definition?.Interval);
        await Assert.ThrowsAsync<ArgumentException>(() => _client.Catalog.DeregisterCheckAsync("far", ""));
        await _client.Catalog.DeregisterCheckAsync("far", "up");
        Assert.Empty(Assert.Single((await _client.Health.ListInstancesAsync("sql")).Value).Checks);
        await _client.Catalog.DeregisterNodeAsync("far");
        Assert.Null((await _client.Catalog.GetNodeAsync("far")).Value);
    }

    [Fact]
    public async Task Prepared_query_is_written_back_and_its_result_is_cached()
    {
        var queries = _client.PreparedQueries;
        var id = (
            await queries.CreateAsync(
                new()
                {
                    Name = "servers",
                    Service = new() { Service = "consul" },
                    Dns = new() { Ttl = TimeSpan.FromSeconds(10) },
                }
            )
        ).Id;
        await queries.UpdateAsync(id, (await queries.GetAsync(id)).Value!);
        Assert.Equal(TimeSpan.FromSeconds(10), (await queries.ExplainAsync("servers")).Value.Dns?.Ttl);

        var cached = new ExecutePreparedQueryOptions
        {
            Limit = 1,
            UseCache = true,
            CacheStaleIfError = TimeSpan.FromHours(1),
        };
        Assert.Null((await queries.ExecuteAsync(id, cached)).CacheAge);
        Assert.NotNull((await queries.ExecuteAsync(id, cached)).CacheAge);
        var fresh = await queries.ExecuteAsync(
            id,
            new()
            {
                Limit = 1,
                UseCache = true,
                CacheMaxAge = TimeSpan.Zero,
            }
        );
        Assert.Null(fresh.CacheAge);
        Assert.Single(fresh.Value.Nodes);
    }

    [Fact]
    public async Task Key_is_locked_with_flags_and_deleted_by_its_index()
    {
        var session = (await _client.Sessions.CreateAsync(new() { LockDelay = TimeSpan.FromSeconds(3) })).Id;
        Assert.True(
            await _client.KeyValue.TryAcquireAsync("held", "1"u8.ToArray(), session, new() { Flags = ulong.MaxValue })
        );

        var entry = (await _client.KeyValue.GetAsync("held")).Value!;
        Assert.Equal((session, ulong.MaxValue, 1ul), (entry.Session, entry.Flags, entry.LockIndex));
        Assert.Equal(TimeSpan.FromSeconds(3), (await _client.Sessions.GetAsync(session)).Value?.LockDelay);
        Assert.False(await _client.KeyValue.TryDeleteAsync("held", entry.ModifyIndex - 1));
        Assert.True(await _client.KeyValue.TryDeleteAsync("held", entry.ModifyIndex));
    }
}
