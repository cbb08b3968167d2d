using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>What an agent keeps or streams for a token follows a change of that token.</summary>
[Collection(nameof(GuardedCluster))]
public sealed class ChangedTokenTests(GuardedCluster cluster)
{
    private static readonly string[] Kept =
    [
        "health/service/billing?cached",
        "health/service/billing?index=1",
        "catalog/service/billing?cached",
        "query/invoices/execute?cached",
    ];

    [Fact]
    public async Task Change_stream_starts_again_with_new_permissions_and_closes_with_its_token()
    {
        var token = await cluster.Server.IssueAsync("key:read:vault/key");
        using var stream = new EventStream(
            await cluster.Client.OpenAsync(token.Secret, "GET /v1/praetor/watch?prefix=vault/")
        );
        Assert.Equal(["reset", "state", "synced"], (await stream.ReadUntilAsync("synced")).Select(it => it.Name));

        await cluster.Server.ChangeAsync(token, "key:read:other");
        var events = await stream.ReadUntilAsync("synced");
        Assert.Equal(["reset", "synced"], events.Select(it => it.Name));
        Assert.Equal("permissions", (string?)events[0].Data["Reason"]);

        await cluster.Server.RevokeAsync(token);
        Assert.Equal("token-not-found", (string?)Assert.Single(await stream.ReadUntilAsync("the end")).Data["Code"]);
    }

    [Fact]
    public async Task Caches_and_subscriptions_follow_the_rules_and_the_deletion_of_a_token()
    {
        var token = await cluster.Server.IssueAsync("node:read:*", "service:read:*");
        await AllAsync(static it => it.Has("10.9.8.7"));

        await cluster.Server.ChangeAsync(token, "node:read:*");
        await AllAsync(static it => it.Status == 200 && !it.Has("10.9.8.7"));

        await cluster.Server.RevokeAsync(token);
        await AllAsync(static it => it.Status == 403);

        Task AllAsync(Func<Reply, bool> isWanted) =>
            Task.WhenAll(
                from agent in new[] { cluster.Server, cluster.Client }
                from path in Kept
                select agent.UntilAsync(token.Secret, $"GET /v1/{path}", isWanted)
            );
    }

    [Theory]
    [InlineData("monitor")]
    [InlineData("metrics/stream")]
    public async Task Stream_ends_when_its_token_loses_the_permission(string path)
    {
        var token = await cluster.Server.IssueAsync("agent:read:*");
        using var stream = await cluster.Server.OpenAsync(token.Secret, $"GET /v1/agent/{path}");
        stream.EnsureSuccessStatusCode();

        await cluster.Server.ChangeAsync(token);

        await stream.Content.ReadAsStringAsync().WaitAsync(TimeSpan.FromSeconds(60));
    }

    [Fact]
    public async Task Waits_for_a_local_service_and_for_events_end_when_the_token_is_deleted()
    {
        var server = cluster.Server;
        var token = await server.IssueAsync("service:read:*", "event:read:*");
        var hash = (await server.ManageAsync("GET /v1/agent/service/shop"))["ContentHash"];
        var waits = Task.WhenAll(
            server.SendAsync(token.Secret, $"GET /v1/agent/service/shop?hash={hash}"),
            server.SendAsync(token.Secret, "GET /v1/event/list?name=never&index=1")
        );
        // A round trip, so that the two requests wait by now in nearly every run.
        await server.IssueAsync();

        await server.RevokeAsync(token);

        Assert.All(await waits, static reply => Assert.Equal((403, "ACL not found"), (reply.Status, reply.Text)));
    }
}
