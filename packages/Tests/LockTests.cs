using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Praetor.Packages.Tests;

public sealed class LockTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Released_lock_is_free_at_once_and_has_a_higher_fencing_index()
    {
        var first = await _client.Locks.AcquireAsync("one");
        Assert.Null(await _client.Locks.TryAcquireAsync("one"));
        Assert.Empty((await _client.Sessions.ListAsync()).Value.Single(it => it.Id == first.SessionId).NodeChecks);
        await first.DisposeAsync();
        await using var second = await _client.Locks.TryAcquireAsync("one");
        Assert.True(second?.FencingIndex > first.FencingIndex);
        Assert.True(first.Lost.IsCancellationRequested);
        Assert.False(await _client.Sessions.TryRenewAsync(first.SessionId));
    }

    [Fact]
    public async Task Session_has_the_lock_delay_of_the_options()
    {
        var options = new LockOptions { SessionTtl = TimeSpan.FromHours(1), LockDelay = TimeSpan.FromSeconds(42) };
        await using var lease = await _client.Locks.AcquireAsync("delayed", options);
        using var http = new HttpClient { DefaultRequestHeaders = { { "X-Consul-Token", AgentProcess.RootToken } } };
        var sessions = JsonNode.Parse(await http.GetStringAsync($"{agent.Address}v1/session/info/{lease.SessionId}"));
        Assert.Equal(options.LockDelay.TotalNanoseconds, (double?)sessions?[0]?["LockDelay"]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Contenders_never_exceed_the_limit(int limit)
    {
        var holders = 0;
        await Task.WhenAll(
                Enumerable
                    .Range(0, 6)
                    .Select(async _ =>
                    {
                        await using var lease = await (
                            limit == 1
                                ? _client.Locks.AcquireAsync("many")
                                : _client.Locks.AcquireSemaphoreAsync("slots", limit)
                        );
                        Assert.InRange(Interlocked.Increment(ref holders), 1, limit);
                        await _client.KeyValue.PutStringAsync("work", "done");
                        Interlocked.Decrement(ref holders);
                    })
            )
            .WaitAsync(Eventually.Limit);
    }

    // consul#619
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Lock_command_respects_our_leases(int limit)
    {
        var prefix = $"shared{limit}";
        await using var other = limit == 1 ? null : await _client.Locks.AcquireSemaphoreAsync(prefix, limit);
        var lease = await (
            limit == 1
                ? _client.Locks.AcquireAsync($"{prefix}/.lock")
                : _client.Locks.AcquireSemaphoreAsync(prefix, limit)
        );
        Assert.DoesNotContain("entered", await RunAsync("100ms"));
        await lease.DisposeAsync();
        Assert.Contains("entered", await RunAsync("60s"));

        async Task<string> RunAsync(string timeout)
        {
            using var command = agent.Run("lock", $"-n={limit}", $"-timeout={timeout}", prefix, "echo entered");
            return await command.StandardOutput.ReadToEndAsync();
        }
    }

    [Fact]
    public async Task Mistakes_are_thrown_and_not_retried()
    {
        await _client.KeyValue.PutStringAsync("plain", "data");
        await using var slot = await _client.Locks.AcquireSemaphoreAsync("two", 2);
        await Assert.ThrowsAsync<PraetorConflictException>(() => _client.Locks.AcquireAsync("plain"));
        await Assert.ThrowsAsync<PraetorConflictException>(() => _client.Locks.AcquireSemaphoreAsync("two", 3));
        await Assert.ThrowsAsync<PraetorException>(() =>
            _client.Locks.AcquireAsync("ttl", new() { SessionTtl = TimeSpan.FromDays(2) }).WaitAsync(Eventually.Limit)
        );
        Assert.Equal("data", (await _client.KeyValue.GetAsync("plain")).Value?.GetString());
    }

    [Fact]
    public async Task Leader_that_loses_its_session_stops_and_is_elected_again()
    {
        var terms = new List<ulong>();
        await _client
            .Locks.RunAsLeaderAsync(
                "leader",
                async (lease, lost) =>
                {
                    terms.Add(lease.FencingIndex);
                    if (terms.Count == 1)
                    {
                        var entry = await _client.KeyValue.GetAsync("leader", null, lost);
                        await _client.Sessions.DestroyAsync(entry.Value?.Session ?? "", null, lost);
                        await Task.Delay(Timeout.Infinite, lost)
                            .ConfigureAwait(
                                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                            );
                        throw new IOException("A driver reports the cancellation in its own way.");
                    }
                },
                new() { LockDelay = TimeSpan.FromMilliseconds(300) }
            )
            .WaitAsync(Eventually.Limit);
        Assert.True(terms is [var first, var second] && second > first);
    }

    // PlayFab/consuldotnet#109
    [Fact]
    [Trait("Needs", "Time")]
    public async Task Lease_is_renewed_beyond_its_ttl_and_lost_without_an_agent()
    {
        await using var own = new AgentProcess();
        await own.InitializeAsync();
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = it => it.Name == PraetorClient.Name,
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        await using var lease = await own.Client.Locks.AcquireAsync(
            "kept",
            new() { SessionTtl = TimeSpan.FromSeconds(9) }
        );
        lease.Lost.Register(() => throw new InvalidOperationException("This must not end the process."));

        await Eventually.TrueAsync(() =>
            spans.Count(it =>
                it.DisplayName == "PUT /v1/session/renew/" && own.Address.Port.Equals(it.GetTagItem("server.port"))
            ) >= 4
        );
        Assert.False(lease.Lost.IsCancellationRequested);
        await own.KillAsync();
        await Eventually.TrueAsync(() => lease.Lost.IsCancellationRequested);
    }

    [Fact]
    public async Task Slot_is_held_with_the_options_of_the_semaphore()
    {
        var options = new SemaphoreOptions { SessionTtl = TimeSpan.FromMinutes(2), Value = "me"u8.ToArray() };
        await using var slot = await _client.Locks.AcquireSemaphoreAsync("described", 2, options);

        Assert.Equal(options.SessionTtl, (await _client.Sessions.GetAsync(slot.SessionId)).Value?.Ttl);
        Assert.Equal("me", (await _client.KeyValue.GetAsync($"described/{slot.SessionId}")).Value?.GetString());
    }

    // PlayFab/consuldotnet#7 and #4; consul#4902
    [Fact]
    public async Task Destroyed_session_loses_the_slot_and_it_can_be_taken_again()
    {
        await using var lease = await _client.Locks.AcquireSemaphoreAsync("destroyed", 1);
        await _client.Sessions.DestroyAsync(lease.SessionId);
        await Eventually.TrueAsync(() => lease.Lost.IsCancellationRequested);
        await using var again = await _client.Locks.AcquireSemaphoreAsync("destroyed", 1).WaitAsync(Eventually.Limit);
    }

    [Fact]
    public async Task Key_of_a_lock_is_deleted_only_while_the_lock_is_free()
    {
        await using (await _client.Locks.AcquireAsync("tidy"))
        {
            Assert.False(await _client.Locks.TryDeleteAsync("tidy"));
        }

        Assert.True(await _client.Locks.TryDeleteAsync("tidy"));
        Assert.Null((await _client.KeyValue.GetAsync("tidy")).Value);
    }

    [Fact]
    public async Task Semaphore_without_holders_takes_a_new_limit()
    {
        await (await _client.Locks.AcquireSemaphoreAsync("resized", 2)).DisposeAsync();
        await using var lease = await _client.Locks.AcquireSemaphoreAsync("resized", 3);
    }

    [Fact]
    public async Task Key_that_another_client_locks_without_flags_is_a_lock()
    {
        var session = (await _client.Sessions.CreateAsync(new())).Id;
        await _client.TransactAsync([new KeyValueOperation(KeyValueVerb.Lock, "recipe") { Session = session }]);
        Assert.Null(await _client.Locks.TryAcquireAsync("recipe"));
        await _client.TransactAsync([new KeyValueOperation(KeyValueVerb.Unlock, "recipe") { Session = session }]);
        await using var lease = await _client.Locks.TryAcquireAsync("recipe");
        Assert.NotNull(lease);
    }
}
