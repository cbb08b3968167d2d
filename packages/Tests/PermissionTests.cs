using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;

namespace Praetor.Packages.Tests;

public sealed class PermissionTests(AgentProcess agent) : ApplicationTests(agent)
{
    // The agent would otherwise update the catalog with the deleted token, and the instance would stay passing.
    [Fact]
    public async Task Catalog_follows_the_health_after_the_token_is_rotated()
    {
        var permissions = await Permissions.CreateAsync(Agent, """service "rotated" { policy = "write" }""");
        var (first, second) = (await permissions.CreateTokenAsync(), await permissions.CreateTokenAsync());
        var (file, isHealthy) = (Path.GetTempFileName(), true);
        await File.WriteAllTextAsync(file, first.SecretId);
        await using var app = await StartAsync(
            "rotated",
            it =>
            {
                it.Configuration["Praetor:TokenFile"] = file;
                it.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.5";
                it.Services.AddHealthChecks()
                    .AddCheck("db", () => new(isHealthy ? HealthStatus.Healthy : HealthStatus.Degraded));
            }
        );
        await File.WriteAllTextAsync(file, second.SecretId);
        await Agent.Client.Acl.DeleteTokenAsync(first.AccessorId);
        isHealthy = false;
        await Eventually.TrueAsync(async () =>
            (await Agent.Client.Health.ListInstancesAsync("rotated")).Value is [var only]
            && only.Status == CheckStatus.Warning
        );
        File.Delete(file);
    }

    [Fact]
    public async Task Instance_leaves_the_catalog_if_the_token_is_rotated_just_before_the_shutdown()
    {
        var permissions = await Permissions.CreateAsync(Agent, """service "parting" { policy = "write" }""");
        var (first, file) = (await permissions.CreateTokenAsync(), Path.GetTempFileName());
        await File.WriteAllTextAsync(file, first.SecretId);
        await using var app = await StartAsync(
            "parting",
            it =>
            {
                it.Configuration["Praetor:TokenFile"] = file;
                it.Configuration["Praetor:Service:HeartbeatInterval"] = "01:00:00";
            }
        );
        await File.WriteAllTextAsync(file, permissions.Token);
        await Agent.Client.Acl.DeleteTokenAsync(first.AccessorId);
        await app.StopAsync();
        await Eventually.TrueAsync(async () => await CountAsync("parting") == 0);
        File.Delete(file);
    }

    [Fact]
    public async Task Watch_notices_a_permission_that_is_granted_later()
    {
        await Agent.Client.KeyValue.PutStringAsync("granted/key", "1");
        var permissions = await Permissions.CreateAsync(Agent, "");
        var query = new QueryOptions { Token = permissions.Token, WaitTime = TimeSpan.FromMilliseconds(200) };
        using var limit = new CancellationTokenSource(Eventually.Limit);
        await using var watch = Agent
            .Client.WatchPrefixAsync("granted/", new() { Query = query }, limit.Token)
            .GetAsyncEnumerator();
        Assert.True(await watch.MoveNextAsync());
        Assert.Empty(watch.Current.Value);
        await permissions.ChangeAsync("""key_prefix "granted/" { policy = "read" }""");
        Assert.True(await watch.MoveNextAsync());
        Assert.Single(watch.Current.Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Discovery_names_the_missing_permission_and_notices_when_it_is_granted()
    {
        var permissions = await Permissions.CreateAsync(Agent, """service_prefix "" { policy = "read" }""");
        await using var hidden = await StartAsync(
            "hidden",
            it => it.Configuration["Praetor:Service:HeartbeatInterval"] = "01:00:00"
        );
        await using var caller = await StartCallerAsync(it => it.Configuration["Praetor:Token"] = permissions.Token);
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(caller, "http://hidden"));
        Assert.Matches("'hidden'.*ACLs hide.*node:read", failure.Message);
        Assert.Contains(
            caller.Services.GetFakeLogCollector().GetSnapshot(),
            it => it.Level == LogLevel.Warning && it.Message.Contains("ACLs hide", StringComparison.Ordinal)
        );
        await permissions.ChangeAsync(Permissions.Discovery);
        await RespondsAsync(caller, "http://hidden", hidden);
    }

    [Fact]
    public async Task Candidate_outlasts_a_wrong_policy_and_leads_when_it_is_repaired()
    {
        const string Rules = """
            key_prefix "policy/" { policy = "write" }
            session_prefix "" { policy = "write" }
            """;
        var permissions = await Permissions.CreateAsync(Agent, "");
        await using var gateway = await Gateway.StartAsync(Agent);
        var reads = 0;
        gateway.Fault = _ =>
        {
            Interlocked.Increment(ref reads);
            return null;
        };
        using var client = new PraetorClient(new() { Addresses = { gateway.Address }, Token = permissions.Token });
        var candidate = client.Locks.RunAsLeaderAsync("policy/leader", (_, _) => Task.CompletedTask);
        await Eventually.TrueAsync(() => reads >= 3 || candidate.IsCompleted);
        Assert.False(candidate.IsCompleted);
        await permissions.ChangeAsync(Rules);
        await candidate.WaitAsync(Eventually.Limit);
    }

    [Fact]
    public async Task Watch_continues_with_the_new_token_when_its_query_is_denied()
    {
        var permissions = await Permissions.CreateAsync(Agent, """key "followed" { policy = "read" }""");
        var (first, file) = (await permissions.CreateTokenAsync(), Path.GetTempFileName());
        await File.WriteAllTextAsync(file, first.SecretId);
        await using var gateway = await Gateway.StartAsync(Agent);
        var isWaiting = false;
        gateway.Fault = it =>
        {
            isWaiting |= it.Query.ContainsKey("index");
            return null;
        };
        using var client = new PraetorClient(new() { Addresses = { gateway.Address }, TokenFile = file });
        var changed = client.WatchKeyAsync("followed").FirstAsync(it => it.Value is not null).AsTask();
        await Eventually.TrueAsync(() => isWaiting);
        await File.WriteAllTextAsync(file, permissions.Token);
        await Agent.Client.Acl.DeleteTokenAsync(first.AccessorId);
        await Agent.Client.KeyValue.PutStringAsync("followed", "1");
        await changed.WaitAsync(Eventually.Limit);
        File.Delete(file);
    }

    [Fact]
    public async Task Token_file_that_hangs_fails_the_request()
    {
        var file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        using var create = Process.Start("mkfifo", [file]);
        await create.WaitForExitAsync();
        using var client = new PraetorClient(new() { Addresses = { Agent.Address }, TokenFile = file });
        var failure = await Assert.ThrowsAsync<PraetorDeniedException>(() => client.KeyValue.GetAsync("any"));
        Assert.Contains("Check its file system", failure.Message);
        await File.WriteAllTextAsync(file, "");
        File.Delete(file);
    }
}
