using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;

namespace Praetor.Packages.Tests;

public sealed class ChangeStreamTests(AgentProcess agent) : ApplicationTests(agent)
{
    private KeyValueClient Keys => Agent.Client.KeyValue;

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Stream_yields_the_state_and_each_transaction_and_resumes_at_a_cursor()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        await Keys.PutStringAsync("app/a", "1");
        var state = await Keys.StreamChangesAsync("app/", null, limit.Token).FirstAsync();
        Assert.Equal((true, "1"), (state.IsReset, state.Changed["app/a"].GetString()));

        await Agent.Client.TransactAsync([
            new KeyValueOperation(KeyValueVerb.Delete, "app/a"),
            new KeyValueOperation(KeyValueVerb.Set, "app/b"),
        ]);
        var change = await Keys.StreamChangesAsync("app/", new() { Cursor = state.Cursor }, limit.Token).FirstAsync();
        Assert.Equal(
            (false, "app/b", "app/a"),
            (change.IsReset, change.Changed.Keys.Single(), change.Deleted.Single())
        );
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Stream_reconnects_with_a_new_token_and_outlasts_a_token_that_cannot_be_read()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        await Keys.PutStringAsync("rotated/a", "1");
        await Keys.PutStringAsync("rotated/b", "1");
        var old = await Permissions.CreateAsync(Agent, """key "rotated/a" { policy = "read" }""");
        var (token, clock) = (old.Token, new PausedClock());
        using var client = new PraetorClient(
            new()
            {
                Addresses = { Agent.Address },
                TokenProvider = _ => new(token),
                TimeProvider = clock,
            }
        );
        await using var stream = client.KeyValue.StreamChangesAsync("rotated/", null, limit.Token).GetAsyncEnumerator();
        Assert.Equal(["rotated/a"], await ReadKeysAsync());

        token = "";
        clock.Pause += TimeSpan.FromSeconds(10);
        await Keys.PutStringAsync("rotated/a", "2");
        Assert.Equal(["rotated/a"], await ReadKeysAsync());

        // With the old token, the next item would be an empty state.
        token = AgentProcess.RootToken;
        clock.Pause += TimeSpan.FromSeconds(10);
        await old.ChangeAsync("""key "other" { policy = "read" }""");
        Assert.Equal(["rotated/a", "rotated/b"], await ReadKeysAsync());

        async Task<IEnumerable<string>> ReadKeysAsync() =>
            await stream.MoveNextAsync() ? stream.Current.Changed.Keys.Order() : [];
    }

    [Fact]
    public async Task Stream_outlasts_a_deleted_token_only_if_it_has_been_open()
    {
        var responses = new Queue<RequestDelegate>([
            Gateway.Respond(403, "ACL not found"),
            SendEvent("event: error\ndata: {\"Code\":\"token-not-found\"}\n\n"),
            Gateway.Respond(403, "ACL not found"),
            SendEvent("event: change\ndata: {}\nid: 4\n\n"),
        ]);
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = _ => responses.Dequeue();
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });
        using var limit = new CancellationTokenSource(Eventually.Limit);

        await Assert.ThrowsAsync<PraetorDeniedException>(ReadFirstAsync);
        Assert.Equal("4", (await ReadFirstAsync()).Cursor);

        Task<ChangeSet<KeyValueEntry>> ReadFirstAsync() =>
            client.KeyValue.StreamChangesAsync("", null, limit.Token).FirstAsync().AsTask();
        static RequestDelegate SendEvent(string text) => Results.Text(text, "text/event-stream").ExecuteAsync;
    }

    [Fact]
    public async Task Stream_fails_if_the_token_in_its_options_is_deleted()
    {
        RequestDelegate deleted = Results
            .Text("event: error\ndata: {\"Code\":\"token-not-found\"}\n\n", "text/event-stream")
            .ExecuteAsync;
        var requests = 0;
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = _ => requests++ == 0 ? deleted : Gateway.Respond(403, "ACL not found");
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });
        using var limit = new CancellationTokenSource(Eventually.Limit);

        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            client.KeyValue.StreamChangesAsync("", new() { Token = "fixed" }, limit.Token).FirstAsync().AsTask()
        );
    }

    [Fact]
    public void Reset_never_removes_a_record_that_still_exists()
    {
        // A dictionary keeps the spelling of a key for as long as the key is not removed.
        var copy = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase) { ["KEPT"] = 1, ["gone"] = 1 };
        var state = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase) { ["kept"] = 2, ["new"] = 2 };

        new ChangeSet<int> { IsReset = true, Changed = state }.ApplyTo(copy);
        Assert.Equal(["KEPT=2", "new=2"], copy.Select(it => $"{it.Key}={it.Value}").Order());
    }

    [Fact]
    public async Task Configuration_gets_the_settings_that_only_a_new_token_may_read()
    {
        await Keys.PutStringAsync("shop/Size", "1");
        await Keys.PutStringAsync("shop/Db/Password", "secret");
        var old = await Permissions.CreateAsync(
            Agent,
            """
            key_prefix "shop/" { policy = "read" }
            key_prefix "shop/Db/" { policy = "deny" }
            """
        );
        var token = old.Token;
        using var settings = Applications.Builder(Agent).Configuration;
        settings.AddPraetor(
            "shop",
            it => (it.LoadTimeout, it.Client.TokenProvider) = (Eventually.Limit, _ => new(token))
        );

        // The first change can come with the read that follows the stream's first item.
        foreach (var size in new[] { "2", "3" })
        {
            await Keys.PutStringAsync("shop/Size", size);
            await Eventually.TrueAsync(() => settings["Size"] == size);
        }

        Assert.Null(settings["Db:Password"]);
        token = AgentProcess.RootToken;
        await Eventually.TrueAsync(() => settings["Db:Password"] == "secret");
    }

    [Fact]
    public async Task Incomplete_events_and_states_are_discarded_when_the_stream_reconnects()
    {
        const string Reset = "event: reset\ndata: {}\nid: r\n\nevent: state\ndata: {\"Entries\":[{\"Key\":\"a\"}]}\n\n";
        var responses = new Queue<string>([
            Reset + "event: future\ndata: 1\n\nevent: synced\ndata: {}\nid: 1\n\nevent: change\ndata: {}\nid: 2\n",
            Reset + "event: error\ndata: {\"Code\":\"token-not-found\"}\n\n",
            "event: heartbeat\ndata: {\"KnownLeader\":true}\nid: 3\n\n",
            "event: change\ndata: {\"DeletedKeys\":[\"a\"]}\nid: 4\n\n",
        ]);
        List<string> cursors = [];
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = it =>
        {
            cursors.Add($"{it.Query["cursor"]}");
            return Results.Text(responses.Dequeue(), "text/event-stream").ExecuteAsync;
        };
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });
        using var limit = new CancellationTokenSource(Eventually.Limit);

        var items = await client.KeyValue.StreamChangesAsync("", null, limit.Token).Take(2).ToListAsync();
        Assert.Equal([("1", 1, 0), ("4", 0, 1)], items.Select(it => (it.Cursor, it.Changed.Count, it.Deleted.Count)));
        Assert.Equal(["", "1", "1", "3"], cursors);
    }

    [Fact]
    public async Task Configuration_follows_changes_although_a_proxy_blocks_the_stream()
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = it => it.Path == "/v1/praetor/watch" ? Gateway.Respond(403, "blocked") : null;
        await Keys.PutStringAsync("blocked/Size", "1");
        using var settings = Applications.Builder(Agent).Configuration;
        settings["Praetor:Address"] = $"{gateway.Address}";
        settings.AddPraetor("blocked", it => (it.LoadTimeout, it.OnError) = (Eventually.Limit, _ => { }));

        await Keys.PutStringAsync("blocked/Size", "2");
        await Eventually.TrueAsync(() => settings["Size"] == "2");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Needs", "Consul1.9")]
    public async Task Configuration_and_discovery_use_blocking_queries_only_without_the_stream(bool hasStream)
    {
        var name = hasStream ? "streamed" : "queried";
        var blocking = new ConcurrentBag<string>();
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.HasChangeStream = hasStream;
        gateway.Fault = it =>
        {
            if (it.Query.ContainsKey("index"))
            {
                blocking.Add(it.Path);
            }

            return null;
        };
        await Keys.PutStringAsync($"{name}/Port", "0");
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = name,
                Id = $"{name}-A0",
                Port = 9,
            }
        );
        await Eventually.TrueAsync(async () => await CountAsync(name) == 1);
        await using var app = await StartCallerAsync(it =>
        {
            it.Configuration["Praetor:Address"] = $"{gateway.Address}";
            it.Configuration.AddPraetor(name, source => source.LoadTimeout = Eventually.Limit);
        });

        for (var port = 1; port <= 4; port++)
        {
            await Keys.PutStringAsync($"{name}/Port", $"{port}");
            await Agent.Client.Agent.RegisterServiceAsync(
                new()
                {
                    Name = name,
                    Id = $"{name}-A{port}",
                    Port = port,
                }
            );
            await Eventually.TrueAsync(async () => (await ResolveAsync(app, $"http://{name}")).Length == 2);
            await Agent.Client.Agent.DeregisterServiceAsync($"{name}-A{port - 1}");
            await Eventually.TrueAsync(async () => (await ResolveAsync(app, $"http://{name}")).Length == 1);
            await Eventually.TrueAsync(() => app.Configuration["Port"] == $"{port}");
        }

        Assert.Equal(hasStream ? 0 : 2, blocking.Distinct().Count());
    }
}
