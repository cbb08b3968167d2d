using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.PeerStreams;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Queries;
using Praetor.Server.Tests.Running;
using Praetor.Server.Tests.Subscriptions;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Queries;

/// <summary>
/// Bugs: one read of what a narrow token had stored in 400 KB took 800 MB. Then such reads were refused, so that the token of one node kept
/// all changes of a service from its callers' proxies.
/// </summary>
public sealed class RepetitionsTests
{
    private const int Count = 40;

    private static readonly string Long = new('n', 2 << 20);
    private static readonly RegisterRequest Heavy = new() { Node = "heavy", Address = "10.0.0.1" };
    private static readonly ServiceSpecificRequest Web = new() { ServiceName = "web" };

    [Theory]
    [InlineData(HealthStatus.Passing)]
    [InlineData(HealthStatus.Warning)]
    [InlineData(HealthStatus.Critical)]
    [InlineData("odd")]
    public async Task Long_check_of_a_node_is_abbreviated_and_all_instances_keep_their_health(string status)
    {
        await using var server = await RunningServer.StartAsync();
        await FillAsync(server, Heavy);
        await server.RegisterAsync("other", "web");
        var other = (await server.CallAsync(HealthMethods.ServiceNodes, Web)).Nodes?[^1];
        await server.CallAsync(CatalogMethods.Register, WithCheck(Long, status));
        var query = new PreparedQuery
        {
            Name = "q",
            Service = new() { Service = "web", IgnoreCheckIDs = ["c"] },
        };
        await server.CallAsync(PreparedQueryMethods.Apply, new() { Op = "create", Query = query });

        IReadOnlyList<CheckServiceNode>?[] lists =
        [
            (await server.CallAsync(HealthMethods.ServiceNodes, Web)).Nodes,
            (await server.CallAsync(CatalogMethods.ServiceDump, new())).Nodes,
            (await server.CallAsync(PreparedQueryMethods.Execute, new() { QueryIDOrName = "q" })).Nodes,
        ];

        foreach (var list in lists)
        {
            Assert.NotNull(list);
            Assert.Contains(other, list);
            var heavy = list.Where(static it => it.Node?.Name == Heavy.Node).ToList();
            Assert.Equal(Count, heavy.Count);
            Assert.All(heavy, AssertShort);
            Assert.All(heavy, it => Assert.Equal(status == HealthStatus.Passing, InstanceFilter.IsPassing(it)));
            Assert.All(heavy, it => Assert.Equal(status != HealthStatus.Critical, InstanceFilter.IsNotCritical(it)));
            Assert.All(heavy, static it => Assert.Equal(it.Service?.ID, it.Checks?[^1].CheckID));
        }
    }

    [Fact]
    public async Task Long_node_keeps_its_addresses_and_filters_see_all_of_it()
    {
        await using var server = await RunningServer.StartAsync();
        await FillAsync(server, Heavy);
        await server.CallAsync(
            CatalogMethods.Register,
            Heavy with
            {
                NodeMeta = WireMap.From<string>([new("rack", "r1"), new("long", Long)]),
                TaggedAddresses = WireMap.From<string>([new("wan", "10.1.1.1"), new("lan", Long[..9000])]),
                Locality = new() { Region = Long[..9000] },
            }
        );

        var health = await server.CallAsync(HealthMethods.ServiceNodes, Web with { Filter = "Node.Meta.rack == r1" });
        var catalog = await server.CallAsync(CatalogMethods.ServiceNodes, Web);

        Assert.Equal(
            Count,
            health.Nodes?.Count(static it => InstanceAddress.Of(it, isRemote: true).Host == "10.1.1.1")
        );
        Assert.All(health.Nodes ?? [], AssertShort);
        Assert.Equal(Count, catalog.ServiceNodes?.Count(static it => it.HeapBytes() < 4096));
    }

    /// <summary>A copy of 240 KB is too long only for the number of instances, which the event of one instance does not show.</summary>
    [Fact]
    public async Task Subscribers_get_abbreviations_in_the_snapshot_and_in_changes()
    {
        await using var server = await RunningServer.StartAsync();
        await FillAsync(server, Heavy);
        await server.CallAsync(CatalogMethods.Register, WithCheck(Long[..120_000]));
        await using var events = SubscriptionTests.Subscribe(server, "web");

        for (var seen = 0; seen <= Count; )
        {
            if (await SubscriptionTests.NextAsync(events) is InstancesChanged changed)
            {
                AssertShort(Assert.Single(changed.Changes).Instance);
                seen++;
            }
            else
            {
                await server.CallAsync(CatalogMethods.Register, Heavy with { Service = new() { Service = "web" } });
            }
        }
    }

    [Fact]
    public async Task Nodes_within_their_shares_are_whole_until_their_sum_is_too_long()
    {
        await using var server = await RunningServer.StartAsync();
        for (var i = 0; i < 10; i++)
        {
            await FillAsync(server, Heavy with { Node = $"n{i}" });
            await server.CallAsync(CatalogMethods.Register, WithCheck(Long[..100_000]) with { Node = $"n{i}" });
        }

        var all = (await server.CallAsync(HealthMethods.ServiceNodes, Web)).Nodes ?? [];

        Assert.Equal(10 * Count, all.Count);
        Assert.All(all.Take(8 * Count), static it => Assert.Equal(100_000, it.Checks?[0].Notes.Length));
        AssertShort(all[^1]);
    }

    [Fact]
    public void Instances_of_a_long_node_fit_the_message_to_a_peer()
    {
        var node = new Node { Name = "n", Meta = WireMap.From<string>([new("long", new('\u20ac', 60_000))]) };

        var exported = Repetitions.BoundForPeer(
            [.. Enumerable.Repeat(new CheckServiceNode { Node = node }, 60)],
            new StateStore().View()
        );

        Assert.Equal(60, exported.Count(static it => it.Checks is null));
        Assert.InRange(exported.Sum(WireRecords.LengthOf), 0, PeerLimits.MessageBytesMax);
    }

    [Fact]
    public void Health_is_decided_by_one_check_of_each_kind_of_the_node()
    {
        HealthCheck[] failing =
        [
            new() { Status = HealthStatus.Critical },
            new() { Status = HealthStatus.Critical, CheckID = "_node_maintenance" },
        ];
        HealthCheck[] odd = [.. Enumerable.Range(0, 100).Select(static it => new HealthCheck { Status = $"s{it}" })];

        Assert.Equal(
            [odd[0], .. failing, odd[1]],
            JoinedChecks.Decisive(new JoinedChecks([.. odd, .. failing, .. failing], [odd[1]]))
        );
    }

    private static void AssertShort(CheckServiceNode instance) => Assert.InRange(instance.HeapBytes(), 0, 4096);

    private static RegisterRequest WithCheck(string notes, string status = HealthStatus.Passing) =>
        Heavy with
        {
            Check = new()
            {
                Name = "c",
                Status = status,
                Notes = notes,
            },
        };

    private static async Task FillAsync(RunningServer server, RegisterRequest node)
    {
        for (var i = 0; i < Count; i++)
        {
            var check = new HealthCheck
            {
                Name = $"i{i}",
                ServiceID = $"i{i}",
                Status = HealthStatus.Passing,
            };
            await server.CallAsync(
                CatalogMethods.Register,
                node with
                {
                    Service = new() { ID = $"i{i}", Service = "web" },
                    Check = check,
                }
            );
        }
    }
}
