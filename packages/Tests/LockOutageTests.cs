using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Praetor.Packages.Tests;

public sealed class LockOutageTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    // G-Research/consuldotnet#103; PlayFab/consuldotnet#96
    [Fact]
    public async Task Wait_that_is_cancelled_leaves_no_session()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        using var limit = new CancellationTokenSource();
        await using var lease = await agent.Client.Locks.AcquireAsync("timed");
        var before = await SessionsAsync();
        gateway.Fault = it => it.Query.ContainsKey("index") ? _ => limit.CancelAsync() : null;
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            client.Locks.AcquireAsync("timed", null, limit.Token)
        );
        Assert.Empty((await SessionsAsync()).Except(before));

        async Task<IEnumerable<string>> SessionsAsync() =>
            (await agent.Client.Sessions.ListAsync()).Value.Select(it => it.Id);
    }

    [Fact]
    public async Task Loss_is_noticed_while_the_watch_hangs()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        gateway.Fault = it => it.Query.ContainsKey("index") ? Gateway.HangAsync : null;
        var hangs = gateway.FaultsAsync(1);
        await using var lease = await client.Locks.AcquireAsync("stalled");
        await hangs;
        await agent.Client.KeyValue.DeleteAsync("stalled");
        await Eventually.TrueAsync(() => lease.Lost.IsCancellationRequested);
    }

    [Fact]
    [Trait("Needs", "Time")]
    public async Task Holder_that_is_cut_off_loses_the_lease_before_its_session_expires()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        await using var lease = await client.Locks.AcquireAsync("cut", new() { SessionTtl = TimeSpan.FromSeconds(5) });
        gateway.Fault = _ => Gateway.Respond(502, "");
        await Eventually.TrueAsync(() => lease.Lost.IsCancellationRequested);
        Assert.Equal(lease.SessionId, (await agent.Client.KeyValue.GetAsync("cut")).Value?.Session);
    }

    [Theory]
    [InlineData(200, "<html>")]
    [InlineData(404, "no route")]
    [InlineData(403, "ACL not found")]
    public async Task Holder_and_candidate_outlast_an_unexpected_response(int status, string text)
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        gateway.Fault = it => it.Query.ContainsKey("index") ? Gateway.Respond(status, text) : null;
        await using (var lease = await client.Locks.AcquireAsync("held", new() { SessionTtl = Eventually.Limit }))
        {
            await gateway.FaultsAsync(2);
            Assert.False(lease.Lost.IsCancellationRequested);
        }

        gateway.Fault = _ => Gateway.Respond(status, text);
        await Assert.ThrowsAnyAsync<PraetorException>(() => client.Sessions.TryRenewAsync("any"));
        var candidate = client.Locks.RunAsLeaderAsync("held", (_, _) => Task.CompletedTask);
        await gateway.FaultsAsync(2);
        gateway.Fault = _ => null;
        await candidate.WaitAsync(Eventually.Limit);
    }

    [Fact]
    public async Task Lease_that_was_disposed_of_during_an_outage_is_released_afterwards()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        var options = new LockOptions { SessionTtl = TimeSpan.FromHours(1), LockDelay = TimeSpan.FromMinutes(1) };
        var lease = await client.Locks.AcquireAsync("abandoned", options);
        gateway.Fault = _ => Gateway.Respond(502, "");
        await lease.DisposeAsync();

        gateway.Fault = _ => null;
        await Eventually.TrueAsync(async () => (await agent.Client.Sessions.GetAsync(lease.SessionId)).Value is null);
        // The release came before the end of the session, so there is no lock delay.
        await using var next = await client.Locks.TryAcquireAsync("abandoned");
        Assert.NotNull(next);
    }

    // consul#855
    [Fact]
    public async Task Candidate_outlasts_the_rewriting_of_the_token_file()
    {
        var file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        using var client = new PraetorClient(new() { Addresses = { agent.Address }, TokenFile = file });
        var candidate = client.Locks.RunAsLeaderAsync("rotated", (_, _) => Task.CompletedTask);
        await File.WriteAllTextAsync(file, AgentProcess.RootToken);
        await candidate.WaitAsync(Eventually.Limit);
        File.Delete(file);
    }

    [Fact]
    public async Task Contenders_of_one_client_write_only_what_a_single_contender_would()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        var (writes, options) = (0, new LockOptions { SessionTtl = TimeSpan.FromHours(1) });
        gateway.Fault = it =>
        {
            Interlocked.Add(ref writes, it.Method == "PUT" ? 1 : 0);
            return null;
        };
        await using (await agent.Client.Locks.AcquireAsync("cheap"))
        {
            Assert.Null(await client.Locks.TryAcquireAsync("cheap"));
            Assert.Equal(0, writes);
        }

        await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(async _ => await (await client.Locks.AcquireAsync("cheap", options)).DisposeAsync())
        );
        // Each creates a session, acquires, releases and destroys the session.
        Assert.Equal(40, writes);
    }

    // The holder is cut off, so it keeps leading until its TTL ends. The servers start no lock delay after a restore.
    [Fact]
    public async Task Candidate_waits_for_the_lock_delay_when_a_restore_has_undone_the_lock()
    {
        await using var own = new AgentProcess();
        await own.InitializeAsync();
        using var snapshot = new MemoryStream();
        await own.Client.Snapshots.SaveAsync(snapshot);
        await using var gateway = await Gateway.StartAsync(own);
        using var cutOff = CreateClient(gateway);
        await using var held = await cutOff.Locks.AcquireAsync(
            "restored",
            new() { SessionTtl = TimeSpan.FromHours(1) }
        );
        gateway.Fault = _ => Gateway.Respond(502, "");
        var options = new LockOptions { SessionTtl = TimeSpan.FromSeconds(3), LockDelay = TimeSpan.FromSeconds(8) };
        var candidate = own.Client.Locks.AcquireAsync("restored", options);
        await Eventually.TrueAsync(async () => (await own.Client.Sessions.ListAsync()).Value.Count == 2);

        var time = System.Diagnostics.Stopwatch.StartNew();
        await own.Client.Snapshots.RestoreAsync(new MemoryStream(snapshot.ToArray()));
        await (await candidate.WaitAsync(Eventually.Limit)).DisposeAsync();
        Assert.InRange(time.Elapsed, options.LockDelay, TimeSpan.MaxValue);
    }

    [Fact]
    public async Task Renewal_does_not_wait_behind_other_requests()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        using var stopping = new CancellationTokenSource();
        var held = await client.Locks.AcquireAsync("busy", new() { SessionTtl = TimeSpan.FromSeconds(30) });
        var renewals = 0;
        gateway.Fault = it =>
        {
            Interlocked.Add(ref renewals, it.Path.StartsWithSegments("/v1/session/renew") ? 1 : 0);
            return it.Path == "/v1/kv/slow" ? Gateway.HangAsync : null;
        };
        var saturated = gateway.FaultsAsync(20);
        var slow = Task.WhenAll(
            Enumerable.Range(0, 50).Select(_ => client.KeyValue.GetAsync("slow", null, stopping.Token))
        );
        await saturated;
        var before = renewals;
        await Eventually.TrueAsync(() => renewals > before);
        Assert.False(slow.IsCompleted);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => slow);
        await held.DisposeAsync();
    }

    [Fact]
    public async Task Attempt_that_hangs_is_a_failure_and_not_a_held_lock()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        gateway.Fault = it =>
            it.Path == "/v1/txn" || it.Path.StartsWithSegments("/v1/session/renew") ? Gateway.HangAsync : null;
        await Assert.ThrowsAsync<PraetorUnreachableException>(() =>
            client.Locks.TryAcquireAsync("tried", new() { SessionTtl = TimeSpan.FromSeconds(1) })
        );
    }

    /// <summary>Bug: with another datacenter, the lock waited forever and logged nothing.</summary>
    [Fact]
    public async Task Rejected_session_is_logged_as_a_warning()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = it => it.Path == "/v1/session/create" ? RejectAsync : null;
        using var log = new FakeLoggerProvider();
        using var loggers = new LoggerFactory([log]);
        using var client = new PraetorClient(
            new()
            {
                Addresses = { gateway.Address },
                Token = AgentProcess.RootToken,
                LoggerFactory = loggers,
            }
        );

        await Assert.ThrowsAnyAsync<PraetorException>(() => client.Locks.TryAcquireAsync("far"));

        var warning = Assert.Single(log.Collector.GetSnapshot(), it => it.Level == LogLevel.Warning);
        Assert.Contains("Missing node registration", warning.Message, StringComparison.Ordinal);

        static Task RejectAsync(HttpContext context)
        {
            context.Response.Headers["X-Praetor-Error"] = "invalid";
            return Gateway.Respond(500, "Missing node registration")(context);
        }
    }

    [Fact]
    public async Task Waiting_candidate_outlasts_an_agent_at_its_connection_limit()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        using var client = CreateClient(gateway);
        var held = await agent.Client.Locks.AcquireAsync("standby");
        gateway.Fault = it => it.Query.ContainsKey("index") ? Gateway.Respond(502, "") : null;
        var failed = gateway.FaultsAsync(1);
        var candidate = client.Locks.RunAsLeaderAsync("standby", (_, _) => Task.CompletedTask);
        await failed;
        gateway.Fault = it =>
            it.Method == "GET" ? Gateway.Respond(429, "Your IP is issuing too many concurrent connections") : null;
        await gateway.FaultsAsync(2);
        gateway.Fault = _ => null;
        await held.DisposeAsync();
        await candidate.WaitAsync(Eventually.Limit);
    }

    // No test may pass because a call has timed out.
    private static PraetorClient CreateClient(Gateway gateway) =>
        new(
            new()
            {
                Addresses = { gateway.Address },
                Token = AgentProcess.RootToken,
                Timeout = Eventually.Limit,
            }
        );
}
