using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Praetor.EndToEnd.Processes;
using Praetor.Grpc.Messages;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;
using Protos = Praetor.Grpc.Protos;

namespace Praetor.EndToEnd.Grpc;

/// <summary>
/// Goal: client agents cannot tell our subscriptions from those of a real Consul server.
/// Method: the recorded HTTP requests are repeated while Google's gRPC library follows the service. Its messages must
/// be the recorded ones; only the Raft indexes differ, and those must come in the same order.
/// </summary>
public sealed partial class RecordedSubscriptionTests
{
    private static readonly IReadOnlyDictionary<int, RecordedSubscription> Recorded = RecordedSubscription.ReadAll();

    // The requests that give the service the instances on which the later rows were recorded.
    private static readonly string[] ChangesUpToRow2 =
    [
        .. Recorded[1].During,
        .. Recorded[2].Before,
        .. Recorded[2].During,
    ];

    // What Go's protobuf library writes with a space that is none.
    private const char NoBreakSpace = '\u00a0';

    [Fact]
    public async Task Subscriptions_send_the_recorded_events()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["log_level"] = "debug" });
        await agent.StartAsync();

        // A service that does not exist yet.
        await ReplayAsync(agent, 1);

        // Every kind of change. The subscription stays open: it is what lets the others resume, and share its snapshot.
        await DoAsync(agent, Recorded[2].Before);
        await using (var first = new GoSubscription(agent.ServerPort, Recorded[2].Request))
        {
            var events = new List<string> { await first.NextAsync(), await first.NextAsync(), await first.NextAsync() };
            await DoAsync(agent, Recorded[2].During.SkipLast(1));
            var last = await ReadAsync(first, events, Recorded[2].Responses.Count - 1);

            // Resumed at the index of the latest event: the server sends the next event only.
            await using var resumed = new GoSubscription(agent.ServerPort, AtIndex(Recorded[3].Request, last));
            await Eventually.HoldsAsync(
                "the subscription continues",
                () => Task.FromResult(agent.Process.Output),
                static log => log.Contains("continues=true", StringComparison.OrdinalIgnoreCase)
            );
            await DoAsync(agent, Recorded[2].During.TakeLast(1));
            last = await ReadAsync(first, events, Recorded[2].Responses.Count);
            AssertEqual(Recorded[2].Responses, events);
            AssertEqual(Recorded[3].Responses, [await resumed.NextAsync()]);

            // At other indexes: the shared snapshot and the events since.
            foreach (var (row, index) in new[] { (4, last - 1), (5, last + 99_999) })
            {
                await using var older = new GoSubscription(agent.ServerPort, AtIndex(Recorded[row].Request, index));
                var all = new List<string>();
                await ReadAsync(older, all, Recorded[row].Responses.Count);
                AssertEqual(Recorded[row].Responses, all);
            }
        }

        // Subjects, topics and datacenters of all kinds, rejections included. Token and permissions are not checked
        // here.
        foreach (var row in Recorded.Keys.Where(static row => row is (>= 8 and <= 23 and not (16 or 21)) or 59))
        {
            await ReplayAsync(agent, row);
        }
    }

    [Fact]
    public async Task Resuming_without_buffered_events_sends_the_same_snapshot_as_Consul()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        await DoAsync(agent, ChangesUpToRow2);
        using var health = await agent.Http.GetAsync("/v1/health/service/web");
        var last = ulong.Parse(health.Headers.GetValues("X-Consul-Index").Single(), CultureInfo.InvariantCulture);

        await using var alone = new GoSubscription(agent.ServerPort, AtIndex(Recorded[6].Request, last));
        await ExpectAsync(alone, row: 6);

        await using var second = new GoSubscription(agent.ServerPort, AtIndex(Recorded[7].Request, last));
        await ExpectAsync(second, row: 7);
    }

    [Fact]
    public async Task Subscription_to_another_datacenter_is_forwarded_as_recorded()
    {
        await using var remote = new AgentProcess(static _ => new JsonObject { ["datacenter"] = "dc2" });
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["retry_join_wan"] = new JsonArray($"127.0.0.1:{remote.SerfWanPort}"),
        });
        await remote.StartAsync();
        await agent.StartAsync();
        await Eventually.HoldsAsync(
            "the datacenters are joined",
            () => agent.Http.GetStringAsync("/v1/catalog/datacenters"),
            static names => names.Contains("dc2", StringComparison.Ordinal)
        );
        await DoAsync(remote, Recorded[60].Before);

        await using var subscription = new GoSubscription(agent.ServerPort, Recorded[60].Request);

        await ExpectAsync(subscription, row: 60, () => DoAsync(remote, Recorded[60].During));
    }

    [Fact]
    public async Task Subscriptions_end_as_recorded_when_a_snapshot_is_restored_and_when_the_server_stops()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        await DoAsync(agent, ChangesUpToRow2);
        await DoAsync(
            agent,
            SelectCatalogWrites([.. Recorded[27].Before, .. Recorded[27].During, .. Recorded[29].During])
        );

        await using var restored = new GoSubscription(agent.ServerPort, Recorded[61].Request);
        await ExpectAsync(restored, row: 61, () => SaveAndRestoreAsync(agent));
        await DoAsync(agent, SelectCatalogWrites(Recorded[61].During));
        await ReplayAsync(agent, 65);

        await using var stopped = new GoSubscription(agent.ServerPort, Recorded[66].Request);
        await ExpectAsync(stopped, row: 66, () => agent.Process.SignalAsync("INT"));
    }

    /// <summary>
    /// The requests that change the catalog; the others are about permissions, snapshots and configuration entries.
    /// </summary>
    private static IEnumerable<string> SelectCatalogWrites(IEnumerable<string> lines) =>
        lines.Where(static line =>
            line.Contains("/v1/catalog/", StringComparison.Ordinal)
            || line.Contains("/v1/txn", StringComparison.Ordinal)
        );

    private static async Task SaveAndRestoreAsync(AgentProcess agent)
    {
        using var archive = new ByteArrayContent(await agent.Http.GetByteArrayAsync("/v1/snapshot"));
        using var response = await agent.Http.PutAsync("/v1/snapshot", archive);
        response.EnsureSuccessStatusCode();
    }

    private static async Task ReplayAsync(AgentProcess agent, int row)
    {
        var recorded = Recorded[row];
        await DoAsync(agent, recorded.Before);
        await using var subscription = new GoSubscription(agent.ServerPort, recorded.Request);
        await ExpectAsync(subscription, row, () => DoAsync(agent, recorded.During));
    }

    /// <summary>
    /// Compares the messages with those of a row. The first one shows that the subscription is open; then the action
    /// runs.
    /// </summary>
    private static async Task ExpectAsync(GoSubscription subscription, int row, Func<Task>? meanwhile = null)
    {
        List<string> events = [await subscription.NextAsync()];
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        await ReadAsync(subscription, events, Recorded[row].Responses.Count);
        AssertEqual(Recorded[row].Responses, events);
    }

    /// <summary>
    /// Repeats requests such as <c>s1: PUT /v1/catalog/register {...} -> 200</c>; other lines describe the cluster.
    /// </summary>
    private static async Task DoAsync(AgentProcess agent, IEnumerable<string> lines)
    {
        foreach (var request in lines.Select(line => HttpRequest().Match(line)).Where(static it => it.Success))
        {
            await agent.PutAsync(request.Groups["path"].Value, request.Groups["body"].Value);
        }
    }

    /// <summary>Reads until there are so many, and returns the index of the last one.</summary>
    private static async Task<ulong> ReadAsync(GoSubscription subscription, List<string> events, int count)
    {
        while (events.Count < count)
        {
            events.Add(await subscription.NextAsync());
        }

        return IsStatus(events[^1]) ? 0 : Protos.Event.Parser.ParseFrom(Convert.FromHexString(events[^1])).Index;
    }

    private static void AssertEqual(IReadOnlyList<string> recorded, IReadOnlyList<string> events) =>
        Assert.Equal(Comparable(recorded), Comparable(events));

    /// <summary>
    /// The messages with the rank of each Raft index among all of them in its place, and with maps in order.
    /// </summary>
    private static IReadOnlyList<string> Comparable(IReadOnlyList<string> messages)
    {
        var events = messages.Where(static it => !IsStatus(it)).Select(Decode).ToList();
        var indexes = new SortedSet<ulong>();
        events.ForEach(it => WithIndexes(it, index => indexes.Add(index) ? index : index));
        return
        [
            .. events.Select(it => Encode(WithIndexes(it, index => (ulong)indexes.GetViewBetween(0, index).Count))),
            .. messages.Where(IsStatus).Select(static it => it.Replace(NoBreakSpace, ' ')),
        ];
    }

    private static bool IsStatus(string message) => message.Contains(' ', StringComparison.Ordinal);

    private static SubscriptionEvent Decode(string message) =>
        Protos.Event.Parser.ParseFrom(Convert.FromHexString(message)).ToRecord()
        ?? throw new FormatException($"an event of an unknown kind: {message}");

    private static string Encode(SubscriptionEvent it) => Convert.ToHexString(it.ToMessage().ToByteArray());

    private static string AtIndex(string request, ulong index)
    {
        var message = Protos.SubscribeRequest.Parser.ParseFrom(Convert.FromHexString(request));
        message.Index = index;
        return Convert.ToHexString(message.ToByteArray());
    }

    private static SubscriptionEvent WithIndexes(SubscriptionEvent it, Func<ulong, ulong> map) =>
        it switch
        {
            SnapshotEnd end => new SnapshotEnd(map(end.Index)),
            InstancesChanged changed => changed with
            {
                Index = map(changed.Index),
                Changes =
                [
                    .. changed.Changes.Select(change => change with { Instance = WithIndexes(change.Instance, map) }),
                ],
            },
            _ => it,
        };

    private static CheckServiceNode WithIndexes(CheckServiceNode it, Func<ulong, ulong> map) =>
        new()
        {
            Node = it.Node! with { CreateIndex = map(it.Node.CreateIndex), ModifyIndex = map(it.Node.ModifyIndex) },
            Service = it.Service! with
            {
                CreateIndex = map(it.Service.CreateIndex),
                ModifyIndex = map(it.Service.ModifyIndex),
            },
            Checks = it
                .Checks?.Select(check =>
                    check with
                    {
                        CreateIndex = map(check.CreateIndex),
                        ModifyIndex = map(check.ModifyIndex),
                    }
                )
                .ToList(),
        };

    [GeneratedRegex("^[sd]1: PUT (?<path>[^ ]+) (?<body>.*) -> 200$")]
    private static partial Regex HttpRequest();
}
