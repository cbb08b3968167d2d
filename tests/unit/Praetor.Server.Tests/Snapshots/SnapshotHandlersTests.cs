using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Praetor.Foundation.Archives;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Snapshots;

/// <summary>A whole server saves its state and restores archives, its own and Consul's.</summary>
public sealed class SnapshotHandlersTests
{
    private static readonly SnapshotRequest Restore = new() { Op = SnapshotOp.Restore };

    private static readonly byte[] OfConsul = File.ReadAllBytes(
        Path.Combine(AppContext.BaseDirectory, "Captures", "full.snap")
    );

    [Fact]
    public async Task A_restored_state_replaces_what_was_written_since_and_writes_continue()
    {
        await using var server = await RunningServer.StartAsync();
        await PutAsync(server, "kept", "1");
        var archive = await server.SaveAsync();
        await PutAsync(server, "kept", "2");
        await PutAsync(server, "lost", "1");

        Assert.Null(await server.Snapshots.RestoreAsync(Restore, new MemoryStream(archive), default));
        Assert.Equal("1", await GetAsync(server, "kept"));
        Assert.Null(await GetAsync(server, "lost"));
        await PutAsync(server, "later", "1");
        Assert.Equal("1", await GetAsync(server, "later"));
    }

    [Fact]
    public async Task Consul_snapshot_is_restored_and_later_writes_get_higher_indexes()
    {
        await using var server = await RunningServer.StartAsync();
        await PutAsync(server, "lost", "1");
        Assert.Null(await server.Snapshots.RestoreAsync(Restore, new MemoryStream(OfConsul), default));
        Assert.Null(await GetAsync(server, "lost"));
        var redis = await server.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest { ServiceName = "redis" }
        );
        Assert.Equal("redis1", Assert.Single(redis.Nodes!).Service!.ID);

        await PutAsync(server, "later", "1");
        var later = await server.CallAsync(KvMethods.Get, new KeyRequest { Key = "later" });
        Assert.True(later.Index > 433);
    }

    /// <summary>Bug: a stolen token held back the end of its upload, and then undid its own deletion.</summary>
    [Fact]
    public async Task Token_that_is_deleted_during_the_upload_restores_nothing()
    {
        const string Management = "11111111-2222-4333-8444-555555555555";
        await using var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
            }
        );
        var wanted = new AclToken { Policies = [new() { Name = "global-management" }] };
        var stolen = await server.CallAsync(AclMethods.TokenSet, new() { Token = Management, AclToken = wanted });
        var archive = await server.SaveAsync(Management);
        var upload = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        var restore = server.Snapshots.RestoreAsync(
            Restore with
            {
                Token = stolen.SecretID,
            },
            upload.Reader.AsStream(),
            default
        );

        // The write completes when the server has authorized the request and read the bytes.
        await upload.Writer.WriteAsync(archive.AsMemory(..100));
        await server.CallAsync(AclMethods.TokenDelete, new() { Token = Management, TokenID = stolen.AccessorID });
        upload.Writer.Write(archive.AsSpan(100));
        await upload.Writer.CompleteAsync();

        Assert.Equal("ACL not found", (await restore)?.Text);
        Assert.NotNull((await server.Tokens.ResolveAsync(stolen.SecretID, default)).Error);
    }

    [Fact]
    public async Task Damaged_archive_is_rejected_and_changes_nothing()
    {
        await using var server = await RunningServer.StartAsync();
        await PutAsync(server, "kept", "1");
        var damaged = OfConsul.ToArray();
        damaged[OfConsul.Length / 2] ^= 1;
        await RejectedAsync(server, [], "failed to decompress snapshot: EOF");
        await RejectedAsync(server, "not a gzip"u8.ToArray(), "failed to decompress snapshot: gzip: invalid header");
        await RejectedAsync(server, damaged, "failed to ");
        await RejectedAsync(server, OfConsul[..^100], "failed to ");
        Assert.Equal("1", await GetAsync(server, "kept"));
    }

    [Fact]
    public async Task A_state_with_a_record_that_cannot_be_read_is_rejected_and_changes_nothing()
    {
        await using var server = await RunningServer.StartAsync();
        await PutAsync(server, "kept", "1");

        // Whole and with right sums, but from a future version.
        byte[] state = [0x81, 0xa9, .. "LastIndex"u8, 5, 200, 0x80];
        var meta = Encoding.UTF8.GetBytes(
            """{"Version":1,"ID":"2-5-1","Index":5,"Term":2,"Peers":"kA==","Configuration":{"Servers":[]},"ConfigurationIndex":1,"Size":14}"""
        );
        var archive = new MemoryStream();
        await SnapshotArchive.WriteAsync(meta, new MemoryStream(state), state.Length, archive, default);
        await RejectedAsync(server, archive.ToArray(), "type 200");
        Assert.Equal("1", await GetAsync(server, "kept"));
    }

    [Fact]
    public async Task Restore_rejects_the_stale_option_and_save_rejects_an_unknown_datacenter()
    {
        await using var server = await RunningServer.StartAsync();
        var stale = await server.Snapshots.RestoreAsync(Restore with { AllowStale = true }, Stream.Null, default);
        Assert.Equal("stale not allowed for restore", stale?.Text);
        var elsewhere = await server.Snapshots.SaveAsync(new SnapshotRequest { Datacenter = "nope" }, default);
        Assert.Equal("No path to datacenter", elsewhere.Error?.Text);
    }

    /// <summary>Bug: the last server of three, restarted alone, saved an empty state and reported success.</summary>
    [Fact]
    public async Task Save_is_rejected_on_a_server_that_has_applied_nothing()
    {
        await using var cluster = new ServerCluster();
        var server = await cluster.StartAsync(new ClusterServerOptions("a", 8411));

        var result = await server.Snapshots.SaveAsync(new SnapshotRequest { AllowStale = true }, default);

        Assert.Equal(RpcErrorCode.NotReady, result.Error?.Code);
        Assert.Contains("nothing new to snapshot", result.Error?.Text, StringComparison.Ordinal);
        Assert.Contains("there is no leader", result.Error?.Text, StringComparison.Ordinal);
        Assert.Contains("raft/peers.json", result.Error?.Text, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: snapshots waited for as long as the leader's process was stopped. Both followers ask, so one of them
    /// becomes the leader and saves its own state, and the other one forwards its request again.
    /// </summary>
    [Fact]
    public async Task Save_is_retried_at_the_new_leader_after_the_old_leader_hangs_but_a_restore_is_not()
    {
        await using var cluster = new ServerCluster();
        await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.StartAsync(new ClusterServerOptions("c", 8403));
        await cluster.UntilAsync(
            "all vote",
            () =>
                cluster.Leader is not null
                && cluster.Servers.All(static it => it.Raft is { Leader: not null, Configuration.VoterCount: 3 })
        );
        var hung = cluster.Leader!; // There is one: see above.
        var followers = cluster.Servers.Where(it => it != hung).ToList();
        cluster.HungAddress = hung.Options.Address;

        var saves = followers.ConvertAll(static it => it.Snapshots.SaveAsync(new SnapshotRequest(), default).AsTask());
        var restore = followers[0].Snapshots.RestoreAsync(Restore, new MemoryStream(OfConsul), default).AsTask();
        await cluster.UntilAsync("all three are forwarded", () => cluster.HungRequests >= 3);
        await cluster.KillAsync(hung);
        await cluster.UntilAsync(
            "all requests end",
            () => restore.IsCompleted && saves.All(static it => it.IsCompleted)
        );

        foreach (var result in await Task.WhenAll(saves))
        {
            Assert.Null(result.Error);
            await using var saved = result.Value;
            await saved.WriteArchiveAsync(Stream.Null, default);
        }

        Assert.Contains("the snapshot was not sent", (await restore)?.Text, StringComparison.Ordinal);
    }

    private static async Task RejectedAsync(RunningServer server, byte[] archive, string text)
    {
        var error = await server.Snapshots.RestoreAsync(Restore, new MemoryStream(archive), default);
        Assert.Contains(text, error?.Text, StringComparison.Ordinal);
    }

    private static Task PutAsync(RunningServer server, string key, string value) =>
        server.CallAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Op = KvOp.Set,
                Entry = new DirEntry { Key = key, Value = Encoding.UTF8.GetBytes(value) },
            }
        );

    private static async Task<string?> GetAsync(RunningServer server, string key)
    {
        var reply = await server.CallAsync(KvMethods.Get, new KeyRequest { Key = key });
        return reply.Entries is [var entry] ? Encoding.UTF8.GetString(entry.Value ?? []) : null;
    }
}
