using System.Net;

namespace Praetor.Packages.Tests;

public sealed class ClientTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Keys_are_written_compared_listed_and_deleted()
    {
        const string Key = "odd/a b?c#d%2F+ü/x";
        var keys = _client.KeyValue;
        await keys.PutAsync(Key, new byte[] { 0, 255 });
        var read = await keys.GetAsync(Key);
        Assert.True(read.KnownLeader);
        Assert.NotNull(read.Value);
        Assert.Equal(Key, read.Value.Key);
        Assert.Equal([0, 255], read.Value.Value.ToArray());
        Assert.False(await keys.TryPutAsync(new() { Key = Key }));
        Assert.True(await keys.TryPutAsync(new() { Key = Key, ModifyIndex = read.Value.ModifyIndex }));
        Assert.Equal("", Assert.Single((await keys.ListAsync("odd/")).Value).GetString());
        Assert.Contains("odd/", (await keys.ListKeysAsync("", new() { Separator = "/" })).Value);
        await keys.DeleteTreeAsync("odd/");
        Assert.Null((await keys.GetAsync(Key)).Value);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("a/..")]
    [InlineData("../acl/token/x")]
    public Task Name_that_would_reach_something_else_is_rejected(string prefix) =>
        Assert.ThrowsAsync<ArgumentException>(nameof(prefix), () => _client.KeyValue.DeleteTreeAsync(prefix));

    [Theory]
    [InlineData(KeyValueVerb.Set, "guarded", 1ul, null)]
    [InlineData(KeyValueVerb.Delete, "guarded", 1ul, null)]
    [InlineData(KeyValueVerb.Delete, "guarded", 0ul, "session")]
    [InlineData(KeyValueVerb.Cas, "guarded", 1ul, "session")]
    [InlineData(KeyValueVerb.DeleteTree, "", 0ul, null)]
    public Task Transaction_rejects_an_ignored_condition_and_the_deletion_of_all_keys(
        KeyValueVerb verb,
        string key,
        ulong index,
        string? session
    ) =>
        Assert.ThrowsAsync<ArgumentException>(
            "operations",
            () => _client.TransactAsync([new KeyValueOperation(verb, key) { Index = index, Session = session }])
        );

    [Fact]
    public async Task Transaction_applies_all_or_nothing()
    {
        await _client.TransactAsync([new KeyValueOperation(KeyValueVerb.Set, "txn") { Value = "1"u8.ToArray() }]);
        var conflict = await Assert.ThrowsAsync<PraetorConflictException>(() =>
            _client.TransactAsync([
                new KeyValueOperation(KeyValueVerb.Set, "txn2"),
                new KeyValueOperation(KeyValueVerb.CheckNotExists, "txn"),
            ])
        );
        Assert.Matches("^The transaction was rolled back. Operation 1 failed: .*exists", conflict.Message);
        Assert.Equal([1], conflict.FailedOperations.Keys);
        Assert.Equal(
            "1",
            Assert
                .Single((await _client.TransactAsync([new KeyValueOperation(KeyValueVerb.GetTree, "txn")])).Keys)
                .GetString()
        );
        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            _client.TransactAsync([new KeyValueOperation(KeyValueVerb.Delete, "txn")], new() { Token = "" })
        );
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Key_expires_and_a_conditional_write_keeps_its_expiry()
    {
        var keys = _client.KeyValue;
        await Eventually.TrueAsync(async () => (await _client.Operator.GetClusterVersionAsync()).Value.Version > 0);
        await keys.PutStringAsync("expiring", "1", new() { Ttl = TimeSpan.FromHours(1) });
        var entry = (await keys.GetAsync("expiring")).Value!;
        Assert.NotNull(entry.ExpiresAt);
        Assert.True(await keys.TryPutAsync(entry));
        Assert.Equal(entry.ExpiresAt, (await keys.GetAsync("expiring")).Value?.ExpiresAt);
        var written = await _client.TransactAsync([
            new KeyValueOperation(KeyValueVerb.Set, "expiring") { ExpiresAt = entry.ExpiresAt },
        ]);
        Assert.Equal(entry.ExpiresAt, written.Keys.Single().ExpiresAt);

        await _client.TransactAsync([
            new KeyValueOperation(KeyValueVerb.Set, "expiring") { Ttl = TimeSpan.FromSeconds(1) },
        ]);
        await Eventually.TrueAsync(async () => (await keys.GetAsync("expiring")).Value is null);
    }

    [Fact]
    public async Task Blocking_health_query_of_a_healthy_cluster_is_not_outdated()
    {
        var found = await _client.Health.ListInstancesAsync(
            "consul",
            new() { Consistency = Consistency.Stale, WaitIndex = 1 }
        );
        Assert.False(found.IsOutdated);
    }

    [Fact]
    public async Task Token_file_is_read_again()
    {
        var file = Path.GetTempFileName();
        using var client = new PraetorClient(new() { Addresses = { agent.Address }, TokenFile = file });
        foreach (var wrong in new[] { "", "two\nlines", "unknown" })
        {
            await File.WriteAllTextAsync(file, wrong);
            await Assert.ThrowsAsync<PraetorDeniedException>(() => client.KeyValue.ListAsync(""));
        }

        await File.WriteAllTextAsync(file, AgentProcess.RootToken + "\n");
        await client.KeyValue.PutStringAsync("token", "works");
        File.Delete(file);
        await Assert.ThrowsAsync<PraetorDeniedException>(() => client.KeyValue.ListAsync(""));
    }

    [Fact]
    public async Task Instance_follows_its_check_and_maintenance()
    {
        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "web",
                Id = "web-1",
                Tags = ["v1"],
                Checks = [new() { CheckId = "beat", Ttl = TimeSpan.FromHours(1) }],
            }
        );
        await BecomesAsync("web", CheckStatus.Critical);
        await _client.Agent.UpdateCheckAsync("beat", new() { Status = CheckStatus.Warning, Output = "slow" });
        await BecomesAsync("web", CheckStatus.Warning);
        Assert.Equal(
            "slow",
            Assert.Single((await _client.Health.ListChecksAsync(new() { Filter = "CheckID == beat" })).Value).Output
        );
        Assert.Empty((await _client.Health.ListInstancesAsync("web", new() { Tags = ["v2"] })).Value);
        await _client.Agent.SetServiceMaintenanceAsync("web-1", true);
        await BecomesAsync("web", CheckStatus.Critical);
        await _client.Agent.DeregisterServiceAsync("web-1");
        Assert.DoesNotContain("web-1", (await _client.Agent.ListServicesAsync()).Value);
    }

    [Fact]
    public async Task Agent_probes_the_targets_of_checks()
    {
        var interval = TimeSpan.FromSeconds(1);
        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "probed",
                Checks =
                [
                    new() { Http = $"{agent.Address}v1/status/leader", Interval = interval },
                    new() { Tcp = agent.Address.Authority, Interval = interval },
                ],
            }
        );
        await BecomesAsync("probed", CheckStatus.Passing);
        Assert.Equal(3, (await _client.Health.ListInstancesAsync("probed")).Value[0].Checks.Count);
    }

    [Fact]
    public async Task External_service_is_found_by_the_catalog_and_a_prepared_query()
    {
        var (catalog, queries) = (_client.Catalog, _client.PreparedQueries);
        await catalog.RegisterAsync(
            new()
            {
                Node = "far",
                Address = "10.0.0.9",
                Service = new() { Name = "db", Tags = ["main"] },
            }
        );
        Assert.Equal(["dc1"], (await catalog.ListDatacentersAsync()).Value);
        Assert.Equal(["main"], (await catalog.ListServicesAsync()).Value["db"]);

        var id = (
            await queries.CreateAsync(
                new()
                {
                    Name = "q",
                    Service = new()
                    {
                        Service = "db",
                        Failover = new() { NearestN = 2 },
                    },
                }
            )
        ).Id;
        Assert.Equal(2, Assert.Single((await queries.ListAsync()).Value).Service.Failover?.NearestN);
        Assert.Equal("10.0.0.9", Assert.Single((await queries.ExecuteAsync("q")).Value.Nodes).Host);
        await queries.UpdateAsync(
            id,
            new()
            {
                Name = "q",
                Service = new() { Service = "db", Tags = ["!main"] },
            }
        );
        Assert.Empty((await queries.ExecuteAsync(id)).Value.Nodes);
        await queries.DeleteAsync(id);
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await Assert.ThrowsAsync<PraetorException>(() => queries.ExecuteAsync(id))).StatusCode
        );

        await catalog.DeregisterServiceAsync("far", "db");
        Assert.DoesNotContain("db", (await catalog.ListServicesAsync()).Value);
        Assert.Contains((await catalog.ListNodesAsync()).Value, it => it.Name == "far");
        await catalog.DeregisterNodeAsync("far");
        Assert.Single((await catalog.ListNodesAsync()).Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Intention_allows_until_it_is_deleted()
    {
        await _client.Intentions.PutAsync(
            new()
            {
                SourceName = "a",
                DestinationName = "b",
                Action = IntentionAction.Allow,
            }
        );
        Assert.True((await _client.Intentions.IsAllowedAsync("a", "b")).Value);
        Assert.Equal("allow", Assert.Single((await _client.Intentions.ListAsync()).Value).Action);
        await _client.Intentions.DeleteAsync("a", "b");
        Assert.False((await _client.Intentions.IsAllowedAsync("a", "b")).Value);
    }

    [Fact]
    public async Task Watch_sees_a_key_come_and_go()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        var seen = new List<string?>();
        await foreach (var found in _client.WatchKeyAsync("watched", null, limit.Token).Take(3))
        {
            seen.Add(found.Value?.GetString());
            await (
                found.Value is null
                    ? _client.KeyValue.PutStringAsync("watched", "1")
                    : _client.KeyValue.DeleteAsync("watched")
            );
        }

        Assert.Equal([null, "1", null], seen);
    }

    private Task BecomesAsync(string service, CheckStatus status) =>
        Eventually.TrueAsync(async () =>
            (await _client.Health.ListInstancesAsync(service)).Value.Any(it => it.Status == status)
        );

    // consul#3476
    [Theory]
    [InlineData("k/a b+c%2F?x#y&z")]
    [InlineData("k/配置\\x;=:.")]
    [InlineData("k/%2e%2e/x ")]
    public async Task Key_keeps_its_characters(string key)
    {
        await _client.KeyValue.PutStringAsync(key, "1");
        Assert.Equal(key, (await _client.KeyValue.GetAsync(key)).Value?.Key);
    }

    [Fact]
    public async Task Transaction_spans_keys_nodes_instances_and_checks()
    {
        var node = new CatalogNode { Name = "managed", Address = "203.0.113.1" };
        var written = await _client.TransactAsync([
            new NodeOperation(CatalogVerb.Set, node),
            new ServiceOperation(
                CatalogVerb.Set,
                node.Name,
                new()
                {
                    Id = "sql1",
                    Name = "sql",
                    Port = 1433,
                }
            ),
            new CheckOperation(
                CatalogVerb.Set,
                new()
                {
                    Node = node.Name,
                    CheckId = "up",
                    ServiceId = "sql1",
                    Status = CheckStatus.Warning,
                }
            ),
            new KeyValueOperation(KeyValueVerb.Set, "managed"),
        ]);
        await Assert.ThrowsAsync<PraetorConflictException>(() =>
            _client.TransactAsync([
                new CheckOperation(CatalogVerb.Delete, written.Checks.Single()),
                new NodeOperation(CatalogVerb.Cas, node),
            ])
        );
        var found = Assert.Single((await _client.Health.ListInstancesAsync("sql")).Value);
        Assert.Equal((node.Address, 1433, CheckStatus.Warning), (found.Host, found.Service.Port, found.Status));

        await _client.TransactAsync([
            new CheckOperation(CatalogVerb.DeleteCas, written.Checks.Single()),
            new ServiceOperation(CatalogVerb.DeleteCas, node.Name, written.Services.Single()),
            new NodeOperation(CatalogVerb.DeleteCas, written.Nodes.Single()),
            new KeyValueOperation(KeyValueVerb.DeleteCas, "managed") { Index = written.Keys.Single().ModifyIndex },
        ]);
        Assert.Empty((await _client.Health.ListInstancesAsync("sql")).Value);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("bare")]
    public async Task Check_is_registered_and_removed_alone(string? serviceId)
    {
        await _client.Agent.RegisterServiceAsync(new() { Name = "bare" });
        await _client.Agent.RegisterCheckAsync(
            new()
            {
                Id = "alone",
                ServiceId = serviceId ?? "",
                Name = "Disk",
                Ttl = TimeSpan.FromHours(1),
                Status = CheckStatus.Warning,
            }
        );
        await Eventually.TrueAsync(async () =>
            (await _client.Health.ListChecksAsync()).Value.Any(it =>
                (it.CheckId, it.ServiceId, it.Status) == ("alone", serviceId ?? "", CheckStatus.Warning)
            )
        );
        await _client.Agent.DeregisterCheckAsync("alone");
        await Eventually.TrueAsync(async () =>
            (await _client.Health.ListInstancesAsync("bare")).Value is [var only] && only.Status == CheckStatus.Passing
        );
        await _client.Agent.DeregisterServiceAsync("bare");
    }
}
