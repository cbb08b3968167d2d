using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

/// <summary>
/// Goal: servers that expect each other found one cluster. Method: whole servers, connected in memory.
/// </summary>
public sealed class ClusterBootstrapTests
{
    [Fact]
    public async Task Three_servers_that_expect_three_bootstrap_one_cluster()
    {
        await using var cluster = new ServerCluster();
        await cluster.StartAsync(new ClusterServerOptions("a", 8401) { Expect = 3 });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402) { Expect = 3 });
        await cluster.UntilAsync(
            "two servers see each other",
            () => cluster.Servers.All(static it => it.MemberCount == 2)
        );
        Assert.All(cluster.Servers, static it => Assert.Empty(it.Raft.Configuration.Servers));

        await cluster.StartAsync(new ClusterServerOptions("c", 8403) { Expect = 3 });
        string[] addresses = ["127.0.0.1:8401", "127.0.0.1:8402", "127.0.0.1:8403"];
        await cluster.UntilAsync(
            "all follow one leader and have the configuration, which one that founds late gets from the leader",
            () =>
                cluster.Leader is { } leader
                && cluster.Servers.All(it =>
                    it.Raft.Leader?.Id == leader.Options.Id
                    && it.Raft.Configuration.Servers.Select(static server => server.Address).SequenceEqual(addresses)
                )
        );
        Assert.Contains(
            cluster.Log.Lines,
            static it =>
                it.Text
                == "Found expected number of peers, attempting bootstrap: "
                    + "addresses=127.0.0.1:8401,127.0.0.1:8402,127.0.0.1:8403"
        );
    }

    /// <summary>A walk-through found two clusters here: each pair that saw the expected number founded one.</summary>
    [Fact]
    public async Task Three_servers_that_expect_two_and_join_at_once_bootstrap_one_cluster()
    {
        await using var cluster = new ServerCluster();
        await Task.WhenAll(
            Enumerable
                .Range(1, 3)
                .Select(n => cluster.StartAsync(new ClusterServerOptions($"s{n}", 8410 + n) { Expect = 2 }))
        );
        await cluster.UntilAsync(
            "all follow one leader in a cluster of three",
            () =>
                cluster.Leader is { } leader
                && cluster.Servers.All(it =>
                    it.Raft.Leader?.Id == leader.Options.Id && it.Raft.Configuration.Servers.Count == 3
                )
        );
    }

    [Fact]
    public async Task Server_does_not_bootstrap_when_another_reports_an_existing_cluster()
    {
        await using var cluster = new ServerCluster();
        cluster.AddElsewhere(new ClusterServerOptions("b", 8402), "127.0.0.1:8402");
        var server = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { Expect = 2 });

        await cluster.UntilAsync(
            "it is logged",
            () =>
                cluster.Log.Lines.Any(static it =>
                    it.Text.StartsWith(
                        "Existing Raft peers reported by b, disabling bootstrap",
                        StringComparison.Ordinal
                    )
                )
        );
        Assert.Empty(server.Raft.Configuration.Servers);
    }

    /// <summary>Bug: a bootstrap server that was installed again started a second cluster, and a lock had two holders.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Bootstrap_server_starts_a_cluster_only_if_its_search_has_found_none(bool hasOtherPeers)
    {
        await using var cluster = new ServerCluster();
        var (polls, isSearching) = (0, true);
        var server = await cluster.StartAsync(
            new ClusterServerOptions("a", 8401)
            {
                IsBootstrap = true,
                HasSearched = () => Interlocked.Increment(ref polls) > 0 && !Volatile.Read(ref isSearching),
            }
        );
        cluster.AddElsewhere(new ClusterServerOptions("b", 8402), hasOtherPeers ? ["127.0.0.1:8402"] : []);
        await cluster.UntilAsync("the server waits", () => server.MemberCount == 2 && Volatile.Read(ref polls) > 2);
        Assert.Empty(server.Raft.Configuration.Servers);

        Volatile.Write(ref isSearching, false);

        await cluster.UntilAsync(
            "the server has decided",
            () =>
                server.Raft.IsReadyLeader
                || cluster.Log.Lines.Any(static it =>
                    it.Text.StartsWith("Existing Raft peers", StringComparison.Ordinal)
                )
        );
        Assert.Equal(hasOtherPeers, server.Raft.Configuration.Servers.Count == 0);
    }

    /// <summary>Bug: the replacement gave up for good, so the datacenter had no leader after the old server had stopped.</summary>
    [Fact]
    public async Task Replacement_of_an_only_server_bootstraps_15_seconds_after_that_server_has_stopped()
    {
        await using var cluster = new ServerCluster();
        var old = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.UntilAsync("the old server leads", () => old.Raft.IsReadyLeader);
        var hasSearched = false;
        var replacement = await cluster.StartAsync(
            new ClusterServerOptions("b", 8402)
            {
                IsBootstrap = true,
                HasSearched = () => Volatile.Read(ref hasSearched),
            }
        );
        await cluster.UntilAsync("the replacement sees the old server", () => replacement.MemberCount == 2);
        Volatile.Write(ref hasSearched, true);
        await cluster.UntilAsync(
            "the replacement waits",
            () => cluster.Log.Lines.Any(static it => it.Text.Contains("the only server", StringComparison.Ordinal))
        );

        var stoppedAt = TimeProvider.System.GetTimestamp();
        await cluster.KillAsync(old);
        await cluster.UntilAsync("the replacement leads", () => replacement.Raft.IsReadyLeader);

        // The old server last responded up to one round before it stopped.
        Assert.True(TimeProvider.System.GetElapsedTime(stoppedAt) > TimeSpan.FromSeconds(10), "it has not waited");
    }

    [Fact]
    public async Task Servers_that_expect_different_numbers_do_not_bootstrap()
    {
        await using var cluster = new ServerCluster();
        await cluster.StartAsync(new ClusterServerOptions("a", 8401) { Expect = 2 });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402) { Expect = 3 });

        await cluster.UntilAsync(
            "both log the conflict",
            () =>
                cluster.Log.Lines.Count(static it =>
                    it.Text.StartsWith("Member has a conflicting expect value.", StringComparison.Ordinal)
                ) == 2
        );
        Assert.All(cluster.Servers, static it => Assert.Empty(it.Raft.Configuration.Servers));
    }
}
