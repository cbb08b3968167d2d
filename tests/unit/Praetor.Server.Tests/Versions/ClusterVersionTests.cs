using Praetor.Foundation.Archives;
using Praetor.Foundation.Storage;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Versions;

/// <summary>The decisions of one leader. <c>VersionScenario</c> tests several servers under faults.</summary>
public sealed class ClusterVersionTests
{
    private const string Root = "11111111-1111-4111-8111-111111111111";

    private static readonly VersionHoldRequest Hold = new() { IsHeld = true, Version = ClusterVersions.Consul };
    private static readonly KvsRequest WithTtl = new()
    {
        Op = KvOp.Set,
        Entry = new() { Key = "a" },
        Ttl = "1m",
    };
    private static readonly RegisterRequest WithPorts = new()
    {
        Node = "n",
        Address = "10.0.0.1",
        Service = new()
        {
            Service = "web",
            Ports =
            [
                new()
                {
                    Name = "http",
                    Port = 80,
                    Default = true,
                },
            ],
        },
    };

    /// <summary>Bug: a token had other permissions on a Praetor server than on a Consul server.</summary>
    [Fact]
    public async Task Templated_policies_are_rejected_while_the_cluster_has_a_Consul_server()
    {
        await using var server = await RunningServer.StartAsConsulAsync(
            RunningServer.Settings with
            {
                Acl = new() { Enabled = true, InitialManagement = Root },
            }
        );
        await server.AwaitFirstRoundAsync(Root);
        AclTemplatedPolicy[] dns = [new() { TemplateName = "builtin/dns" }];

        var token = await server.TryAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Root,
                Create = true,
                AclToken = new() { TemplatedPolicies = dns },
            }
        );
        var role = await server.TryAsync(
            AclMethods.RoleSet,
            new()
            {
                Token = Root,
                Role = new() { Name = "dns", TemplatedPolicies = dns },
            }
        );

        Assert.Matches("TemplatedPolicies.*\"alpha\" in dc1 runs Consul", token.Error?.Text);
        Assert.Matches("TemplatedPolicies.*\"alpha\" in dc1 runs Consul", role.Error?.Text);
    }

    /// <summary>Bug: the leader added such a server, and kept sending it a snapshot that it could not load.</summary>
    [Fact]
    public async Task Consul_server_too_old_for_system_metadata_is_not_added_once_a_cluster_version_is_stored()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        Assert.Null((await leader.Link.CallAsync(VersionMethods.Hold, Hold, default)).Error);
        await cluster.StartAsync(new ClusterServerOptions("old", 8402) { Build = "1.7.3:" });

        await cluster.UntilAsync(
            "the leader reports the conflict",
            async () => (await leader.Link.CallAsync(VersionMethods.Get, new(), default)).Value.Conflicts is [_]
        );

        Assert.Single(leader.Raft.Configuration.Servers);
    }

    /// <summary>Bug: every Consul counted as 1.16, so a record that Consul 1.22 had written kept that release out.</summary>
    [Fact]
    public async Task Consul_server_is_added_only_if_its_release_has_the_stored_features()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        Assert.Null((await leader.Link.CallAsync(CatalogMethods.Register, WithPorts, default)).Error);

        await cluster.StartAsync(new ClusterServerOptions("new", 8402) { Build = "1.22.0:" });
        await cluster.UntilAsync("the leader adds Consul 1.22", () => leader.Raft.Configuration.Servers.Count == 2);
        Assert.True(await ReadStatusAsync() is { Version: 0, ConsulRelease: "1.22", Conflicts: null or [] });
        Assert.Null((await leader.Link.CallAsync(CatalogMethods.Register, WithPorts, default)).Error);
        Assert.Matches(
            "TTL, which needs cluster version 1, but .* runs Consul 1.22.0",
            (await leader.Link.CallAsync(KvMethods.Apply, WithTtl, default)).Error?.Text
        );

        await cluster.StartAsync(new ClusterServerOptions("old", 8403) { Build = "1.21.5:" });
        await cluster.UntilAsync(
            "the leader reports Consul 1.21",
            async () => (await ReadStatusAsync()).Conflicts is [_]
        );
        Assert.Equal(2, leader.Raft.Configuration.Servers.Count);

        await leader.Link.CallAsync(CatalogMethods.Deregister, new() { Node = "n" }, default);
        await cluster.UntilAsync("the leader adds Consul 1.21", () => leader.Raft.Configuration.Servers.Count == 3);
        Assert.Equal("1.19.2", (await ReadStatusAsync()).ConsulRelease);
        Assert.Matches(
            "Ports, which needs cluster version 1 or Consul 1.22, but the server \"old\"",
            (await leader.Link.CallAsync(CatalogMethods.Register, WithPorts, default)).Error?.Text
        );

        async Task<ClusterVersionStatus> ReadStatusAsync() =>
            (await leader.Link.CallAsync(VersionMethods.Get, new(), default)).Value;
    }

    [Fact]
    public async Task Hold_and_downgrade_report_use_the_features_of_the_named_Consul_release()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, WithPorts);
        using var archive = new MemoryStream(await server.SaveAsync());

        Assert.True(await ReportAsync("1.21.5") is [{ Uses: "Ports" }]);
        Assert.NotNull((await server.TryAsync(VersionMethods.Hold, Hold with { ConsulRelease = "1.21.5" })).Error);
        Assert.True(await ReportAsync("1.22.1") is null or []);
        await server.CallAsync(VersionMethods.Hold, Hold with { ConsulRelease = "1.22.1" });

        Assert.Null(await server.Snapshots.RestoreAsync(new(), archive, CancellationToken.None));
        Assert.True(await server.CallAsync(VersionMethods.Get, new()) is { ConsulRelease: "1.22", Held: true });
        await server.CallAsync(CatalogMethods.Register, WithPorts);
        Assert.Matches("an operator holds", (await server.TryAsync(KvMethods.Apply, WithTtl)).Error?.Text);

        async Task<IReadOnlyList<DowngradeObstacle>?> ReportAsync(string release) =>
            (await server.CallAsync(VerificationMethods.DowngradeReport, new() { ConsulRelease = release })).Obstacles;
    }

    [Fact]
    public async Task Version_hold_is_rejected_while_newer_features_are_in_use_and_blocks_them_until_released()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, WithPorts);
        Assert.Contains(
            "service \"n/web\" (Ports)",
            (await server.TryAsync(VersionMethods.Hold, Hold)).Error?.Text,
            StringComparison.Ordinal
        );

        await server.CallAsync(CatalogMethods.Deregister, new() { Node = "n" });
        await server.CallAsync(VersionMethods.Hold, Hold);
        Assert.Contains(
            "-release",
            (await server.TryAsync(CatalogMethods.Register, WithPorts)).Error?.Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            RpcErrorCode.Invalid,
            (await server.TryAsync(VersionMethods.Hold, Hold with { Version = 1 })).Error?.Code
        );

        await server.CallAsync(VersionMethods.Hold, new());
        await server.CallAsync(CatalogMethods.Register, WithPorts);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void If_a_version_hold_races_with_a_write_of_a_newer_feature_only_the_first_succeeds(bool isWriteFirst)
    {
        var world = new SimWorld(1);
        world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(world, new MemoryDisk());
                await server.AwaitFirstRoundAsync();

                var errors = await (
                    isWriteFirst ? Task.WhenAll(WriteAsync(), HoldAsync()) : Task.WhenAll(HoldAsync(), WriteAsync())
                );

                Assert.Equal([null, RpcErrorCode.Invalid], errors.Select(static it => it?.Code));

                async Task<RpcError?> WriteAsync() => (await server.TryAsync(CatalogMethods.Register, WithPorts)).Error;
                async Task<RpcError?> HoldAsync() => (await server.TryAsync(VersionMethods.Hold, Hold)).Error;
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public async Task Version_hold_rejects_snapshots_with_newer_features_and_survives_a_restore()
    {
        await using var consul = await RunningServer.StartAsConsulAsync(RunningServer.Settings);
        await using var server = await RunningServer.StartAsync();
        await consul.AwaitFirstRoundAsync();
        using var older = new MemoryStream(await consul.SaveAsync());
        await server.CallAsync(CatalogMethods.Register, WithPorts);
        using var newer = new MemoryStream(await server.SaveAsync());
        await server.CallAsync(CatalogMethods.Deregister, new() { Node = "n" });
        await server.CallAsync(VersionMethods.Hold, Hold);

        Assert.Contains(
            "needs cluster version 1",
            (await server.Snapshots.RestoreAsync(new(), newer, CancellationToken.None))?.Text,
            StringComparison.Ordinal
        );
        Assert.Null(await server.Snapshots.RestoreAsync(new(), older, CancellationToken.None));
        Assert.True(await server.CallAsync(VersionMethods.Get, new()) is { Version: 0, Held: true });
    }

    [Fact]
    public async Task Version_hold_accepts_a_snapshot_of_a_higher_version_that_uses_no_feature()
    {
        var disk = new MemoryDisk();
        await using (var server = await StartAsync(disk, ClusterVersions.Latest))
        {
            await server.AwaitFirstRoundAsync();
            using var archive = new MemoryStream(await server.SaveAsync());
            await server.CallAsync(VersionMethods.Hold, Hold);

            Assert.Null(await server.Snapshots.RestoreAsync(new(), archive, CancellationToken.None));
        }

        // The older executable starts only if the snapshot on the disk has the held version.
        await using var older = await StartAsync(disk, ClusterVersions.Consul);
        Assert.True(await older.CallAsync(VersionMethods.Get, new()) is { Version: 0, Held: true });
    }

    [Fact]
    public async Task Restore_does_not_bring_back_a_released_hold()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(VersionMethods.Hold, Hold);
        using var archive = new MemoryStream(await server.SaveAsync());
        await server.CallAsync(VersionMethods.Hold, new());

        Assert.Null(await server.Snapshots.RestoreAsync(new(), archive, CancellationToken.None));

        Assert.Null((await server.TryAsync(CatalogMethods.Register, WithPorts)).Error);
    }

    [Fact]
    public async Task Version_hold_does_not_admit_a_snapshot_of_an_unknown_version()
    {
        var future = new StateStore();
        using (var transaction = future.Begin(5))
        {
            transaction.SetSystemMetadata(new() { Key = VersionRecord.MetadataKey, Value = "99 auto 0" });
            transaction.Commit();
        }

        byte[] state = [.. future.View().EncodeRecords(5).SelectMany(static it => it.ToArray())];
        var meta =
            """{"Version":1,"ID":"2-5-1","Index":5,"Term":2,"Configuration":{"Servers":[]},"ConfigurationIndex":1,"Size":0}"""u8.ToArray();
        using var archive = new MemoryStream();
        await SnapshotArchive.WriteAsync(meta, new MemoryStream(state), state.Length, archive, default);
        archive.Position = 0;
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(VersionMethods.Hold, Hold);

        Assert.Matches(
            "needs cluster version 99",
            (await server.Snapshots.RestoreAsync(new(), archive, default))?.Text
        );
    }

    [Fact]
    public async Task Server_does_not_start_from_a_snapshot_of_a_higher_version()
    {
        var disk = new MemoryDisk();
        await using (var newer = await StartAsync(disk, ClusterVersions.Latest))
        {
            await newer.AwaitFirstRoundAsync();
            await newer.SaveAsync();
        }

        var failure = await Assert.ThrowsAsync<StorageException>(() => StartAsync(disk, ClusterVersions.Consul));

        Assert.Contains("cluster-version -hold=0", failure.Message, StringComparison.Ordinal);
    }

    private static Task<RunningServer> StartAsync(IDisk disk, int versionMax) =>
        RunningServer.StartAsync(
            LonePool.Create("alpha", RunningServer.Tags("dc1"), TimeProvider.System),
            wan: null,
            disk,
            settings: RunningServer.Settings with
            {
                ClusterVersionMax = versionMax,
            }
        );
}
