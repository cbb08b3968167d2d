using System.Collections.Concurrent;

namespace Praetor.Packages.Tests;

public sealed class ConnectionTests
{
    private static readonly LockOptions LongTimeout = new() { SessionTtl = Eventually.Limit };

    [Fact]
    public async Task Write_goes_to_the_next_address_after_a_connect_timeout()
    {
        using var client = new PraetorClient(
            new()
            {
                Addresses = { new("http://127.0.0.1:1"), new("http://127.0.0.1:2") },
                Timeout = Eventually.Limit,
                ConfigureHandler = it =>
                {
                    Assert.Equal(TimeSpan.FromSeconds(3), it.ConnectTimeout);
                    it.ConnectTimeout = TimeSpan.FromMilliseconds(10);
                    it.ConnectCallback = (_, token) => new(new TaskCompletionSource<Stream>().Task.WaitAsync(token));
                },
            }
        );
        var failure = await Assert.ThrowsAsync<PraetorUnreachableException>(() => client.KeyValue.DeleteAsync("k"));
        Assert.Contains("127.0.0.1:2 cannot be reached: The attempt to connect timed out.", failure.Message);
    }

    [Fact]
    public async Task Equal_watches_of_two_clients_share_a_connection()
    {
        await using var agent = new AgentProcess();
        await agent.InitializeAsync();
        await agent.Client.KeyValue.PutStringAsync("color", "red");
        await using var gateway = await Gateway.StartAsync(agent);
        var waiting = new ConcurrentBag<string>();
        gateway.Fault = it =>
        {
            if (it.Query.ContainsKey("index"))
            {
                waiting.Add(it.HttpContext.Connection.Id);
            }

            return null;
        };
        // This limit leaves room for three different watches.
        using PraetorClient one = CreateClient(gateway.Address, 4),
            two = CreateClient(gateway.Address, 4);
        var started = 0;
        var watches = Enumerable.Range(0, 40).Select(it => WatchAsync(it % 2 == 0 ? one : two)).ToList();
        await Eventually.TrueAsync(() => started == 40 && !waiting.IsEmpty);
        // The watches send their next query 100 ms after they have started. A longer wait cannot fail the test.
        await Task.Delay(TimeSpan.FromSeconds(1));
        Assert.Single(waiting.Distinct());
        await agent.Client.KeyValue.PutStringAsync("color", "blue");
        await Task.WhenAll(watches).WaitAsync(Eventually.Limit);

        async Task WatchAsync(PraetorClient client)
        {
            await foreach (var found in client.WatchKeyAsync("color"))
            {
                if (found.Value?.GetString() == "blue")
                {
                    return;
                }

                Interlocked.Increment(ref started);
            }
        }
    }

    [Fact]
    public async Task Query_with_another_token_is_not_shared()
    {
        await using var agent = new AgentProcess();
        await agent.InitializeAsync();
        await agent.Client.KeyValue.PutStringAsync("secret", "1");
        var index = (await agent.Client.KeyValue.GetAsync("secret")).Index;
        var allowed = agent.Client.KeyValue.GetAsync("secret", new() { WaitIndex = index });
        var denied = agent.Client.KeyValue.GetAsync("secret", new() { WaitIndex = index, Token = "" });
        await agent.Client.KeyValue.PutStringAsync("secret", "2");
        Assert.Equal("2", (await allowed).Value?.GetString());
        await Assert.ThrowsAsync<PraetorDeniedException>(() => denied);
    }

    [Fact]
    public async Task Lock_or_watch_beyond_the_limit_fails_and_a_release_makes_room()
    {
        await using var agent = new AgentProcess { Configuration = "limits { http_max_conns_per_client = 40 }" };
        await agent.InitializeAsync();
        using var client = CreateClient(agent.Address, 40);
        var leases = await Task.WhenAll(
            Enumerable.Range(0, 30).Select(it => client.Locks.AcquireAsync($"{it}", LongTimeout))
        );

        var failure = await Assert.ThrowsAsync<PraetorConnectionLimitException>(() =>
            client.Locks.AcquireAsync("more")
        );
        Assert.Contains("http_max_conns_per_client", failure.Message);
        await Assert.ThrowsAsync<PraetorConnectionLimitException>(async () =>
            await client.WatchKeyAsync("more").FirstAsync()
        );
        await Task.WhenAll(Enumerable.Range(0, 200).Select(it => client.KeyValue.PutStringAsync($"burst/{it}", "")));
        Assert.Equal(30, (await client.Sessions.ListAsync()).Value.Count);
        Assert.DoesNotContain(leases, it => it.Lost.IsCancellationRequested);

        await leases[0].DisposeAsync();
        await using var next = await client.Locks.AcquireAsync("more");
        await Task.WhenAll(leases.Select(it => it.DisposeAsync().AsTask()));
    }

    // The client expects 200 connections, so here it is the agent that rejects the new lock.
    // Consul 1.7.3 closes the connection without status 429, which the client cannot tell from an outage.
    [Fact]
    [Trait("Needs", "Consul1.9")]
    [Trait("Needs", "Time")]
    public async Task Locks_are_kept_when_the_agent_has_a_lower_limit()
    {
        await using var agent = new AgentProcess { Configuration = "limits { http_max_conns_per_client = 20 }" };
        await agent.InitializeAsync();
        using var client = CreateClient(agent.Address, 200);
        var leases = new List<Lease>();
        await Assert.ThrowsAsync<PraetorConnectionLimitException>(async () =>
        {
            while (leases.Count < 40)
            {
                leases.Add(
                    await client.Locks.AcquireAsync($"{leases.Count}", new() { SessionTtl = TimeSpan.FromSeconds(9) })
                );
                await Task.Delay(TimeSpan.FromMilliseconds(200));
            }
        });
        await Task.Delay(TimeSpan.FromSeconds(20));
        Assert.NotEmpty(leases);
        Assert.DoesNotContain(leases, it => it.Lost.IsCancellationRequested);
    }

    private static PraetorClient CreateClient(Uri address, int connectionLimit) =>
        new(
            new()
            {
                Addresses = { address },
                Token = AgentProcess.RootToken,
                Timeout = Eventually.Limit,
                ConnectionLimit = connectionLimit,
            }
        );
}
