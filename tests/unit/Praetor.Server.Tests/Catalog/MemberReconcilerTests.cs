using System.Net;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary>
/// Goal: the catalog follows the pool. Method: a whole server leads in a pool whose other members are hearsay; the test
/// waits for the catalog by its index.
/// </summary>
public sealed class MemberReconcilerTests : IAsyncDisposable
{
    private const string Id = "00000000-0000-4000-8000-000000000002";
    private const string OldId = "00000000-0000-4000-8000-000000000009";

    private readonly SilentTransport _network = new(new IPEndPoint(IPAddress.Loopback, 8301));

    [Fact]
    public async Task Catalog_follows_a_member_that_joins_fails_returns_and_leaves()
    {
        await using var server = await StartAsync();

        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);

        _network.Deliver(MemberPackets.Failed("beta", 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Critical }]);

        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 2));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        Assert.Equal(["127.0.0.1", "10.0.0.2"], (await NodesAsync(server)).Select(static it => it.Address));

        _network.Deliver(MemberPackets.Leaves("beta", 100));
        _network.Deliver(MemberPackets.Failed("beta", 2));
        await UntilAsync(server, "beta", static checks => checks is []);
        Assert.Equal(["alpha"], (await NodesAsync(server)).Select(static it => it.Name));
    }

    [Fact]
    public async Task Member_that_is_not_an_agent_of_the_datacenter_is_not_registered()
    {
        await using var server = await StartAsync();
        _network.Deliver(MemberPackets.Alive("aaa", "10.0.0.7", Tags("other"), 1));
        _network.Deliver(MemberPackets.Alive("aab", "10.0.0.8", Tags("node", "dc2"), 1));
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));

        // Members are taken in the order of their names.
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        Assert.Equal(["alpha", "beta"], (await NodesAsync(server)).Select(static it => it.Name));
    }

    /// <summary>Bug: each change of a member made the leader compare all members with the catalog.</summary>
    [Fact]
    public async Task Member_that_joins_does_not_cause_a_comparison_of_the_other_client_agents()
    {
        await using var server = await StartAsync();
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        await server.CallAsync(CatalogMethods.Deregister, new DeregisterRequest { Node = "beta" });

        _network.Deliver(MemberPackets.Alive("gamma", "10.0.0.3", Tags("node", id: OldId), 1));

        await UntilAsync(server, "gamma", static checks => checks is [{ Status: HealthStatus.Passing }]);
        Assert.Equal(["alpha", "gamma"], (await NodesAsync(server)).Select(static it => it.Name));
    }

    [Fact]
    public async Task Failed_member_becomes_critical_when_its_namesake_fails_too()
    {
        await using var server = await StartAsync();
        _network.Deliver(MemberPackets.Alive("Web", "10.0.0.2", Tags("node"), 1));
        await UntilAsync(server, "Web", static checks => checks is [{ Status: HealthStatus.Passing }]);
        _network.Deliver(MemberPackets.Alive("web", "10.0.0.3", Tags("node", id: OldId), 1));
        _network.Deliver(MemberPackets.Failed("Web", 1));
        _network.Deliver(MemberPackets.Alive("zeta", "10.0.0.4", Tags("node", id: Id[..^1] + "3"), 1));
        await UntilAsync(server, "zeta", static checks => checks is [{ Status: HealthStatus.Passing }]);

        _network.Deliver(MemberPackets.Failed("web", 1));

        await UntilAsync(server, "Web", static checks => checks is [{ Status: HealthStatus.Critical }]);
    }

    [Fact]
    public async Task Leader_that_a_client_deregisters_is_registered_again()
    {
        await using var server = await StartAsync();
        await UntilAsync(server, "alpha", static checks => checks is [{ Status: HealthStatus.Passing }]);
        await server.CallAsync(CatalogMethods.Deregister, new DeregisterRequest { Node = "alpha" });

        await UntilAsync(server, "alpha", static checks => checks is [{ Status: HealthStatus.Passing }]);
        var request = new ServiceSpecificRequest { ServiceName = "consul" };
        Assert.Single((await server.CallAsync(CatalogMethods.ServiceNodes, request)).ServiceNodes!);
    }

    /// <summary>
    /// Bug: for up to a minute after a restore, the catalog had the members and their health as they were in the
    /// backup.
    /// </summary>
    [Fact]
    public async Task Members_are_registered_again_when_a_snapshot_is_restored()
    {
        await using var server = await StartAsync();
        await UntilAsync(server, "alpha", static checks => checks is [{ Status: HealthStatus.Passing }]);
        var archive = new MemoryStream();
        await using (var saved = (await server.Snapshots.SaveAsync(new SnapshotRequest(), default)).Value)
        {
            await saved.WriteArchiveAsync(archive, default);
        }

        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);

        archive.Position = 0;
        Assert.Null(await server.Snapshots.RestoreAsync(new() { Op = SnapshotOp.Restore }, archive, default));

        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
    }

    [Fact]
    public async Task A_node_that_others_registered_stays()
    {
        await using var server = await StartAsync();
        await server.RegisterAsync("external", "db");
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        _network.Deliver(MemberPackets.Leaves("beta", 100));
        _network.Deliver(MemberPackets.Failed("beta", 1));
        await UntilAsync(server, "beta", static checks => checks is []);

        Assert.Equal(["alpha", "external"], (await NodesAsync(server)).Select(static it => it.Name));
    }

    /// <summary>
    /// Bug: an agent without a token gave an external node its own address, and deregistered it by leaving.
    /// </summary>
    [Theory]
    [InlineData("beta", Id)]
    [InlineData("other", OldId)]
    public async Task With_ACLs_a_member_does_not_take_over_a_node_that_others_registered(string name, string id)
    {
        var settings = RunningServer.Settings with
        {
            Acl = new() { Enabled = true, DefaultPolicy = "allow" },
        };
        await using var server = await StartAsync(settings: settings);
        var external = new RegisterRequest
        {
            Node = "beta",
            ID = OldId,
            Address = "10.0.0.9",
        };
        await server.CallAsync(CatalogMethods.Register, external);

        _network.Deliver(MemberPackets.Alive(name, "10.0.0.2", Tags("node", id: id), 1));
        await UntilRoundAsync("x1");
        _network.Deliver(MemberPackets.Leaves(name, 100));
        _network.Deliver(MemberPackets.Failed(name, 1));
        await UntilRoundAsync("x2");

        Assert.Contains(await NodesAsync(server), static it => it is { Name: "beta", Address: "10.0.0.9" });

        // An agent has registered its node before the leader does.
        var own = $"{Guid.NewGuid()}";
        await server.CallAsync(CatalogMethods.Register, external with { Node = "gamma", ID = own });
        _network.Deliver(MemberPackets.Alive("gamma", "10.0.0.9", Tags("node", id: own), 1));
        await UntilAsync(server, "gamma", static checks => checks is [{ Status: HealthStatus.Passing }]);

        // Members are taken in the order of their names.
        async Task UntilRoundAsync(string last)
        {
            _network.Deliver(MemberPackets.Alive(last, "10.0.0.3", Tags("node", id: $"{Guid.NewGuid()}"), 1));
            await UntilAsync(server, last, static checks => checks is [{ Status: HealthStatus.Passing }]);
        }
    }

    [Fact]
    public async Task A_member_with_an_empty_data_directory_takes_its_old_name_over()
    {
        await using var server = await StartAsync();
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node", id: OldId), 1));
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);

        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 2));
        await UntilNodeAsync(server, static node => node is { Name: "beta", ID: Id });
        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
    }

    /// <summary>
    /// A leader whose first round failed for one member ran none of its tasks, and wrote the same failing entry again
    /// without a pause. The catalog on the disk has the old node of a member that came back with a new ID.
    /// </summary>
    [Fact]
    public async Task A_leader_that_restarts_registers_members_that_were_replaced_meanwhile()
    {
        var disk = new MemoryDisk();
        await using (var first = await StartAsync(disk))
        {
            _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node", id: OldId), 1));
            await UntilAsync(first, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        }

        await using var second = await StartAsync(disk);
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 2));
        await UntilNodeAsync(second, static node => node is { Name: "beta", ID: Id });
    }

    /// <summary>
    /// Bug: a single server that restarted led before it had rejoined the pool, and deregistered agents that were
    /// alive: their sessions and locks were lost.
    /// </summary>
    [Fact]
    public async Task A_leader_that_restarts_keeps_members_that_it_has_not_heard_of_yet()
    {
        var disk = new MemoryDisk();
        await using (var first = await StartAsync(disk))
        {
            _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));
            await UntilAsync(first, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        }

        await using var second = await StartAsync(disk);
        foreach (var name in (string[])["gamma", "delta"])
        {
            // When the second one is registered, a whole round has passed since the first.
            _network.Deliver(MemberPackets.Alive(name, "10.0.0.3", Tags("node", id: $"{Guid.NewGuid()}"), 1));
            await UntilAsync(second, name, static checks => checks is [{ Status: HealthStatus.Passing }]);
        }

        Assert.Contains("beta", (await NodesAsync(second)).Select(static it => it.Name));
    }

    [Fact]
    public async Task A_member_that_cannot_be_registered_does_not_stop_the_others()
    {
        await using var server = await StartAsync();
        // Members are compared in the order of their names.
        _network.Deliver(MemberPackets.Alive("aaa", "10.0.0.7", Tags("node", id: "no UUID"), 1));
        _network.Deliver(MemberPackets.Alive("beta", "10.0.0.2", Tags("node"), 1));

        await UntilAsync(server, "beta", static checks => checks is [{ Status: HealthStatus.Passing }]);
        Assert.Equal(["alpha", "beta"], (await NodesAsync(server)).Select(static it => it.Name));
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    private async Task<RunningServer> StartAsync(MemoryDisk? disk = null, ServerSettings? settings = null) =>
        await RunningServer.StartAsync(
            LonePool.Create("alpha", RunningServer.Tags("dc1"), TimeProvider.System, keys: null, _network),
            wan: null,
            disk,
            settings: settings
        );

    private static async Task UntilNodeAsync(RunningServer server, Func<Node, bool> isSo)
    {
        var request = new DCSpecificRequest { MaxQueryTime = GoDuration.FromSeconds(30) };
        while (true)
        {
            var reply = await server.CallAsync(CatalogMethods.ListNodes, request);
            if (reply.Nodes!.Any(isSo)) // There always are.
            {
                return;
            }

            Assert.True(reply.Index != request.MinQueryIndex, $"the nodes stay {string.Join(", ", reply.Nodes!)}");
            request = request with { MinQueryIndex = Math.Max(reply.Index, 1) };
        }
    }

    private static SortedList<string, string> Tags(string role, string datacenter = "dc1", string id = Id) =>
        new()
        {
            ["role"] = role,
            ["dc"] = datacenter,
            ["id"] = id,
            ["build"] = "1.16.4:",
        };

    private static async Task<IReadOnlyList<Node>> NodesAsync(RunningServer server) =>
        (await server.CallAsync(CatalogMethods.ListNodes, new DCSpecificRequest())).Nodes!; // There always are.

    private static async Task UntilAsync(RunningServer server, string node, Func<IReadOnlyList<HealthCheck>, bool> isSo)
    {
        var request = new NodeSpecificRequest { Node = node, MaxQueryTime = GoDuration.FromSeconds(30) };
        while (true)
        {
            var reply = await server.CallAsync(HealthMethods.NodeChecks, request);
            var checks = reply.HealthChecks!; // There always are.
            if (isSo(checks))
            {
                return;
            }

            if (reply.Index == request.MinQueryIndex)
            {
                throw new TimeoutException($"{node} stays {string.Join(", ", checks)} in {server.Lan.View}");
            }

            request = request with { MinQueryIndex = Math.Max(reply.Index, 1) };
        }
    }
}
