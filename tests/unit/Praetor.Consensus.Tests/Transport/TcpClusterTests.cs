using System.Diagnostics;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>Clusters of whole nodes that talk over TCP on loopback.</summary>
public sealed class TcpClusterTests
{
    private static readonly TimeSpan AtMost = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task Three_servers_elect_replicate_and_survive_the_kill_of_their_leader()
    {
        await using var cluster = await TcpCluster.StartAsync(firstPort: 18300, count: 3);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, 0, 100);

        await leader.KillAsync();
        var began = Stopwatch.StartNew();
        var next = await cluster.LeaderAsync(except: leader);
        await WriteAsync(next, 100, 200);
        TestContext.Current.SendDiagnosticMessage($"failover and 100 writes: {began.Elapsed}");

        foreach (var member in cluster.Members.Where(member => member != leader))
        {
            await UntilAsync(
                () => member.Node.Applied >= next.Node.Applied,
                () => $"{member.Server.Id}: {member.Node.View}"
            );
            Assert.Equal(Enumerable.Range(0, 200).Select(n => $"{n}"), member.Machine.Commands);
        }
    }

    /// <summary>
    /// The leader lives and may rely on its lease: its followers connect to it, find that out, and wait.
    /// </summary>
    [Fact]
    public async Task Broken_connections_alone_start_no_election()
    {
        await using var cluster = await TcpCluster.StartAsync(firstPort: 18330, count: 3);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, 0, 10);
        var term = leader.Node.View.Term;
        for (var round = 0; round < 5; round++)
        {
            foreach (var member in cluster.Members)
            {
                member.BreakConnections();
            }

            await WriteAsync(leader, 10 * round, 10 * (round + 1));
        }

        Assert.All(cluster.Members, member => Assert.Equal(term, member.Node.View.Term));
        Assert.True(leader.Node.ServesNewest);
    }

    /// <summary>Two of three are lost for good: the one that is left goes on with what peers.json says.</summary>
    [Fact]
    public async Task Server_that_is_left_alone_is_recovered_by_a_peers_file()
    {
        var disk = new MemoryDisk();
        await using (
            var cluster = await TcpCluster.StartAsync(
                firstPort: 18310,
                count: 3,
                number => number == 1 ? disk : new MemoryDisk()
            )
        )
        {
            var leader = await cluster.LeaderAsync();
            await WriteAsync(leader, 0, 50);

            // The other two are a majority: the one that is left may not have all of it yet.
            var survivor = cluster.Members[1];
            await UntilAsync(() => survivor.Node.Applied >= leader.Node.Applied, () => $"{survivor.Node.View}");
        }

        using (var file = disk.OpenAppend("raft/peers.json"))
        {
            file.Append("""[{"id": "s1", "address": "127.0.13.1:18311"}]"""u8);
        }

        await using var left = new TcpMember("s1", "127.0.13.1:18311", disk, NullLoggerFactory.Instance);
        await left.StartAsync();
        await UntilAsync(() => left.Node.ServesNewest, () => $"{left.Node.View}");
        await WriteAsync(left, 50, 60);
        Assert.Equal(Enumerable.Range(0, 60).Select(n => $"{n}"), left.Machine.Commands);
        Assert.DoesNotContain("peers.json", disk.List("raft"));
        Assert.Contains("peers.info", disk.List("raft"));
    }

    [Fact]
    public async Task Servers_join_leave_and_take_over_the_leadership_one_at_a_time()
    {
        await using var cluster = await TcpCluster.StartAsync(firstPort: 18320, count: 3);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, 0, 10);
        await using var fourth = new TcpMember("s4", "127.0.13.1:18324", new MemoryDisk(), NullLoggerFactory.Instance);
        await fourth.StartAsync();
        var reader = fourth.Server with { Suffrage = Suffrage.NonVoter };
        Assert.Equal(ClusterChangeStatus.Done, await leader.Node.PutServerAsync(reader, CancellationToken.None));
        Assert.Equal(ClusterChangeStatus.Rejected, await leader.Node.PutServerAsync(reader, CancellationToken.None));
        Assert.Equal(
            ClusterChangeStatus.Rejected,
            await leader.Node.TransferLeadershipAsync(reader.Id, CancellationToken.None)
        );
        await UntilAsync(() => fourth.Node.Applied >= leader.Node.Applied, () => $"{fourth.Node.View}");
        Assert.Equal(10, fourth.Machine.Commands.Count());

        Assert.Equal(ClusterChangeStatus.Done, await leader.Node.PutServerAsync(fourth.Server, CancellationToken.None));
        Assert.Equal(
            ClusterChangeStatus.Done,
            await leader.Node.TransferLeadershipAsync(fourth.Server.Id, CancellationToken.None)
        );
        await UntilAsync(() => fourth.Node.ServesNewest, () => $"{fourth.Node.View}");
        Assert.Equal(
            ClusterChangeStatus.NotLeader,
            await leader.Node.RemoveServerAsync(fourth.Server.Id, CancellationToken.None)
        );
        Assert.Equal(
            ClusterChangeStatus.Done,
            await fourth.Node.RemoveServerAsync(leader.Server.Id, CancellationToken.None)
        );
        Assert.Equal(3, fourth.Node.View.Configuration.VoterCount);
        Assert.True((await fourth.Node.ReadIndexAsync(CancellationToken.None)).IsConfirmed);
    }

    internal static async Task UntilAsync(Func<bool> condition, Func<string> state)
    {
        for (var began = Stopwatch.StartNew(); !condition(); await Task.Delay(5))
        {
            Assert.True(began.Elapsed < AtMost, state());
        }
    }

    private static async Task WriteAsync(TcpMember leader, int from, int to)
    {
        for (var n = from; n < to; n++)
        {
            var outcome = await leader.Node.ProposeAsync(
                Encoding.UTF8.GetBytes($"{n}"),
                LogEntryType.Command,
                CancellationToken.None
            );
            Assert.Equal(ProposeStatus.Applied, outcome.Status);
        }
    }
}

/// <summary>A cluster that was founded together.</summary>
internal sealed class TcpCluster(IReadOnlyList<TcpMember> members) : IAsyncDisposable
{
    public IReadOnlyList<TcpMember> Members => members;

    public static async Task<TcpCluster> StartAsync(int firstPort, int count, Func<int, IDisk>? disk = null)
    {
        var members = Enumerable
            .Range(0, count)
            .Select(n => new TcpMember(
                $"s{n}",
                $"127.0.13.1:{firstPort + n}",
                disk?.Invoke(n) ?? new MemoryDisk(),
                NullLoggerFactory.Instance,
                // Each entry needs the whole budget, so a leader or a follower that leaks a claim stops the test.
                static options =>
                    options with
                    {
                        MemoryBytes = 1024,
                    }
            ))
            .ToList();
        foreach (var member in members)
        {
            await member.StartAsync();
        }

        var configuration = new ServerConfiguration([.. members.Select(member => member.Server)]);
        foreach (var member in members)
        {
            var status = await member.Node.BootstrapAsync(configuration, CancellationToken.None);

            // The earlier members may already have elected a leader. A member that has received its log rejects the bootstrap.
            Assert.True(
                status == ClusterChangeStatus.Done || (status == ClusterChangeStatus.Rejected && member != members[0]),
                $"{member.Server.Id}: {status}"
            );
        }

        return new TcpCluster(members);
    }

    public async Task<TcpMember> LeaderAsync(TcpMember? except = null)
    {
        TcpMember? leader = null;
        await TcpClusterTests.UntilAsync(
            () => (leader = members.FirstOrDefault(member => member != except && member.Node.ServesNewest)) is not null,
            () => string.Join("; ", members.Select(member => $"{member.Server.Id}: {member.Node.View}"))
        );
        return leader!; // Not null: waited for.
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in members)
        {
            await member.DisposeAsync();
        }
    }
}
