using System.Net;
using System.Text;
using Praetor.Cli.Tests.Running;
using Praetor.Model.Watches;
using Praetor.RestClient;
using Praetor.RestClient.Watches;
using Xunit;

namespace Praetor.Cli.Tests.Watches;

/// <summary>Which changes a watch hands to its handler, from the responses of a scripted agent.</summary>
public sealed class WatchReaderTests
{
    [Fact]
    public async Task Handler_gets_the_first_state_and_each_changed_state()
    {
        var changes = await ChangesAsync(
            Query("services"),
            2,
            Services("GET /v1/catalog/services", 5, "a"),
            // A timeout, a change of something else, and a change.
            Services("GET /v1/catalog/services?index=5", 5, "a"),
            Services("GET /v1/catalog/services?index=5", 6, "a"),
            Services("GET /v1/catalog/services?index=6", 7, "b")
        );

        Assert.Equal(["""5 {"a":[]}""", """7 {"b":[]}"""], changes);
    }

    [Fact]
    public async Task An_index_that_went_back_is_read_again_without_waiting()
    {
        var changes = await ChangesAsync(
            Query("services"),
            2,
            Services("GET /v1/catalog/services", 50, "a"),
            Services("GET /v1/catalog/services?index=50", 3, "b"),
            Services("GET /v1/catalog/services", 3, "b")
        );

        Assert.Equal(["""50 {"a":[]}""", """3 {"b":[]}"""], changes);
    }

    [Fact]
    public async Task Handler_gets_only_new_events()
    {
        static string Event(string id) =>
            $$"""{"ID":"{{id}}","Name":"deploy","Payload":null,"NodeFilter":"","ServiceFilter":"","TagFilter":"","Version":1,"LTime":2}""";
        var changes = await ChangesAsync(
            Query("event"),
            2,
            new Exchange("GET /v1/event/list", HttpStatusCode.OK, $"[{Event("a")}]") { Index = 9 },
            new Exchange("GET /v1/event/list?index=9", HttpStatusCode.OK, $"[{Event("a")}]") { Index = 9 },
            new Exchange("GET /v1/event/list?index=9", HttpStatusCode.OK, $"[{Event("a")},{Event("b")}]") { Index = 4 }
        );

        Assert.Equal([$"9 [{Event("a")}]", $"4 [{Event("b")}]"], changes);
    }

    [Fact]
    public async Task Read_after_an_error_does_not_wait_for_the_old_index()
    {
        var changes = await ChangesAsync(
            Query("services"),
            2,
            Services("GET /v1/catalog/services", 50, "a"),
            new Exchange("GET /v1/catalog/services?index=50", HttpStatusCode.InternalServerError, "failed"),
            Services("GET /v1/catalog/services", 51, "b")
        );

        Assert.Equal(["""50 {"a":[]}""", """51 {"b":[]}"""], changes);
    }

    /// <summary>Bug: the handler got <c>null</c> when a reverse proxy had no route to the agent.</summary>
    [Theory]
    [InlineData("key", "key", "GET /v1/kv/a")]
    [InlineData("keyprefix", "prefix", "GET /v1/kv/a?recurse=")]
    public async Task Status_404_without_an_index_is_an_error(string type, string parameter, string request)
    {
        var changes = await ChangesAsync(
            Query(type, (parameter, "a")),
            1,
            new Exchange(request, HttpStatusCode.NotFound, "no route"),
            new Exchange(request, HttpStatusCode.NotFound, "") { Index = 7 }
        );

        Assert.Equal(["7 null"], changes);
    }

    [Fact]
    public async Task Watch_of_an_agent_service_blocks_on_its_content_hash()
    {
        static Exchange Service(string request, string port, string hash) =>
            new(
                request,
                HttpStatusCode.OK,
                $$"""{"ID":"w","Service":"w","Tags":[],"Meta":{},"Port":{{port}},"Address":"","Weights":{"Passing":1,"Warning":1},"EnableTagOverride":false,"ContentHash":"{{hash}}"}"""
            );
        var changes = await ChangesAsync(
            Query("agent_service", ("service_id", "w")),
            2,
            Service("GET /v1/agent/service/w", "1", "h1"),
            Service("GET /v1/agent/service/w?hash=h1", "1", "h1"),
            Service("GET /v1/agent/service/w?hash=h1", "2", "h2")
        );

        Assert.Equal(2, changes.Count);
        Assert.Contains("\"Port\":2", changes[1], StringComparison.Ordinal);
    }

    private static Exchange Services(string request, int index, string name) =>
        new(request, HttpStatusCode.OK, $$"""{"{{name}}":[]}""") { Index = index };

    private static WatchQuery Query(string type, params (string Name, string Value)[] parameters)
    {
        var all = new SortedList<string, object?> { ["type"] = type };
        foreach (var (name, value) in parameters)
        {
            all[name] = value;
        }

        return WatchQuery.Read(new WatchParameters(all))!;
    }

    private static async Task<IReadOnlyList<string>> ChangesAsync(
        WatchQuery query,
        int count,
        params IReadOnlyList<Exchange> script
    )
    {
        using var agent = new FakeAgent(script);
        using var client = new ApiClient(new ClientSettings(), agent);
        var reader = new WatchReader(
            client,
            query,
            new ReadOptions(),
            new ClockWithoutDelays(),
            static error => Assert.Matches(@"500 \(failed\)|404 \(the response has no X-Consul-Index", error)
        );
        var changes = new List<string>();
        await foreach (var change in reader.ChangesAsync(null, TestContext.Current.CancellationToken))
        {
            changes.Add($"{change.Index} {Encoding.UTF8.GetString(change.Json)}");
            if (changes.Count == count)
            {
                break;
            }
        }

        Assert.Empty(agent.Surprises);
        Assert.Empty(agent.Missing);
        return changes;
    }

    private sealed class ClockWithoutDelays : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
