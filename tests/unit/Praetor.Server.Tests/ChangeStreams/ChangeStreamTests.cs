using Praetor.Foundation.Storage;
using Praetor.Model.Acl;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.ChangeStreams;

/// <summary>The decisions of one server. <c>StreamScenario</c> tests several servers under faults.</summary>
public sealed class ChangeStreamTests
{
    private const string Root = "11111111-1111-4111-8111-111111111111";

    // The history has 1 MiB, and a change may have a quarter of that.
    private static readonly ServerSettings Settings = RunningServer.Settings with
    {
        MemoryBytes = 16 << 20,
        Acl = new()
        {
            Enabled = true,
            DefaultPolicy = "deny",
            InitialManagement = Root,
            EnableKeyListPolicy = true,
        },
    };

    private static readonly ChangeStreamRequest First = new()
    {
        Token = Root,
        Prefix = "app/",
        AllowStale = true,
    };

    private readonly SimWorld _world = new(1);

    [Fact]
    public void Later_pages_show_the_state_of_the_first_page_and_the_changes_follow() =>
        Run(async server =>
        {
            await PutAsync(server, "app/a", 200_000);
            await PutAsync(server, "app/b");
            await PutAsync(server, "app/d");
            var request = await ContinueAsync(server, First);
            await PutAsync(server, "app/b", 2);
            await PutAsync(server, "app/c");
            await server.CallAsync(KvMethods.Apply, new() { Token = Root, Op = KvOp.DeleteTree });

            var page = await ReadAsync(server, request);
            var changes = (await ReadAsync(server, request.ContinueAfter(page))).Changes!;

            Assert.Equal(
                ["app/b 1", "app/d 1"],
                page.State!.Entries!.Select(static it => $"{it.Key} {it.Value!.Length}")
            );
            Assert.Equal([0, 0, 4], changes.Select(static it => it.DeletedKeys!.Count));
        });

    [Fact]
    public void History_overflow_from_unrelated_writes_resets_a_client_only_if_it_is_not_waiting() =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First);
            var waiting = ReadAsync(server, request);
            for (var write = 0; write < 8; write++)
            {
                await PutAsync(server, "other", 200_000 + write);
            }

            await PutAsync(server, "app/a");

            Assert.Single((await waiting).Changes!);
            Assert.Equal(ResetReasons.History, (await ReadAsync(server, request)).Reset);
        });

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    [InlineData(300)]
    public void Write_wakes_the_streams_of_its_prefix_with_one_shared_event(int prefixLength) =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First with { Prefix = new string('k', prefixLength) });
            var waiting = Task.WhenAll(ReadAsync(server, request), ReadAsync(server, request));
            var began = _world.Now;
            await PutAsync(server, new string('k', 300));

            var replies = await waiting;
            Assert.Same(replies[0].Changes![0], replies[1].Changes![0]);
            Assert.True(_world.Now - began < ChangeStreamRequest.WaitMax);
        });

    [Fact]
    public void Nested_prefixes_do_not_share_an_event() =>
        Run(async server =>
        {
            await PutAsync(server, "app/a");
            await PutAsync(server, "app/b");
            var outer = await ContinueAsync(server, First);
            var inner = await ContinueAsync(server, First with { Prefix = "app/a" });

            await server.CallAsync(KvMethods.Apply, new() { Token = Root, Op = KvOp.DeleteTree });

            Assert.Equal(2, (await ReadAsync(server, outer)).Changes![0].DeletedKeys!.Count);
            Assert.Single((await ReadAsync(server, inner)).Changes![0].DeletedKeys!);
        });

    [Fact]
    public void Idle_stream_gets_an_empty_reply_with_the_newest_index() =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First);
            var waiting = ReadAsync(server, request);
            await PutAsync(server, "other");

            var reply = await waiting;
            Assert.True(reply is { State: null, Changes: null, KnownLeader: true });
            Assert.True(reply.Index > request.Cursor!.Index);
        });

    [Fact]
    public void Oversized_change_resets_the_stream() =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First);
            await PutAsync(server, "app/a", 300_000);

            Assert.Equal(ResetReasons.History, (await ReadAsync(server, request)).Reset);
        });

    [Fact]
    public void Cursor_is_reset_for_another_prefix_and_rejected_by_a_lagging_server() =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First);
            var ahead = request with { Cursor = request.Cursor! with { Index = 1000 } };

            Assert.Equal(ResetReasons.Permissions, (await ReadAsync(server, request with { Prefix = "a" })).Reset);
            Assert.Equal(RpcErrorCode.NotReady, (await server.TryAsync(ChangeStreamMethods.Read, ahead)).Error?.Code);
        });

    [Fact]
    public void Token_needs_the_list_permission_and_does_not_share_the_events_of_other_rules() =>
        Run(async server =>
        {
            const string Rules = """key_prefix "app/" { policy = "list" } key "app/secret" { policy = "deny" }""";
            var policy = await server.CallAsync(
                AclMethods.PolicySet,
                new()
                {
                    Token = Root,
                    Policy = new() { Name = "p", Rules = Rules },
                }
            );
            var token = await server.CallAsync(
                AclMethods.TokenSet,
                new()
                {
                    Token = Root,
                    Create = true,
                    AclToken = new() { Policies = [new() { ID = policy.ID }] },
                }
            );
            var limited = await ContinueAsync(server, First with { Token = token.SecretID });
            var full = await ContinueAsync(server, First);
            await PutAsync(server, "app/secret");

            Assert.Single((await ReadAsync(server, full)).Changes!);
            Assert.Null((await ReadAsync(server, limited)).Changes);
            var denied = await server.TryAsync(ChangeStreamMethods.Read, limited with { Prefix = "" });
            Assert.Equal(RpcErrorCode.PermissionDenied, denied.Error?.Code);
        });

    /// <summary>Bug: a token lowered the index in its cursor, and read a password that had been deleted earlier.</summary>
    [Theory]
    [InlineData("token")]
    [InlineData("role")]
    [InlineData("policy")]
    [InlineData("deleted policy")]
    public void Cursor_from_before_a_grant_does_not_reveal_deleted_values(string grantedBy) =>
        Run(async server =>
        {
            const string Grant = """key_prefix "app/" { policy = "list" }""";
            var policy = await SetAsync(new() { Name = "p", Rules = grantedBy == "policy" ? "" : Grant });
            var denial = await SetAsync(new() { Name = "d", Rules = """key "app/secret" { policy = "deny" }""" });
            AclLink[] links =
                grantedBy == "deleted policy"
                    ? [new() { ID = policy.ID }, new() { ID = denial.ID }]
                    : [new() { ID = policy.ID }];
            var role = await SetRoleAsync(new() { Name = "r", Policies = grantedBy == "role" ? [] : links });
            var token = await CreateAsync();
            var before = await ContinueAsync(server, First);
            await PutAsync(server, "app/secret");
            var during = await ContinueAsync(server, before);
            await server.CallAsync(KvMethods.Apply, new() { Token = Root, Op = KvOp.DeleteTree });
            switch (grantedBy)
            {
                case "token":
                    token = await CreateAsync();
                    break;
                case "role":
                    await SetRoleAsync(role with { Policies = links });
                    break;
                case "policy":
                    await SetAsync(policy with { Rules = Grant });
                    break;
                default:
                    await server.CallAsync(AclMethods.PolicyDelete, new() { Token = Root, PolicyID = denial.ID });
                    break;
            }

            var own = await ContinueAsync(server, First with { Token = token.SecretID });
            var changes = own with { Cursor = own.Cursor! with { Index = before.Cursor!.Index } };
            var page = own with { Cursor = own.Cursor with { Index = during.Cursor!.Index }, StateAfter = "app/a" };

            Assert.True(await ReadAsync(server, changes) is { Reset: ResetReasons.Permissions, Changes: null });
            Assert.True(await ReadAsync(server, page) is { Reset: ResetReasons.Permissions, State.Entries: [] });
            await SetAsync(new() { Name = "unrelated" });
            await PutAsync(server, "app/a");
            Assert.Single((await ReadAsync(server, own)).Changes!);

            Task<AclPolicy> SetAsync(AclPolicy written) =>
                server.CallAsync(AclMethods.PolicySet, new() { Token = Root, Policy = written });

            Task<AclRole> SetRoleAsync(AclRole written) =>
                server.CallAsync(AclMethods.RoleSet, new() { Token = Root, Role = written });

            Task<AclToken> CreateAsync() =>
                server.CallAsync(
                    AclMethods.TokenSet,
                    new()
                    {
                        Token = Root,
                        Create = true,
                        AclToken = new() { Roles = [new() { ID = role.ID }] },
                    }
                );
        });

    [Fact]
    public void Token_without_permissions_cannot_switch_the_history_on() =>
        Run(async server =>
        {
            var anonymous = new ChangeStreamRequest { Service = "consul" };
            Assert.Equal(
                RpcErrorCode.PermissionDenied,
                (await server.TryAsync(ChangeStreamMethods.Read, anonymous)).Error?.Code
            );

            await ReadAsync(server, First);
            Assert.Empty((await ReadAsync(server, anonymous)).State!.Instances!);
        });

    [Fact]
    [FuzzTarget(typeof(ChangeStreamCursor))]
    public void Decoder_survives_broken_cursors() =>
        DecoderFuzz.RunTexts(
            ["41-3f9c20d1b7a6e845-5be1c07a9d3f2e84", "18446744073709551615-1-0"],
            static text =>
            {
                var cursor = ChangeStreamCursor.Parse(text);
                Assert.Equal(cursor, ChangeStreamCursor.Parse(cursor?.ToText() ?? ""));
                return cursor is not null;
            }
        );

    [Fact]
    public void Holding_version_0_closes_the_streams_until_the_hold_is_released() =>
        Run(async server =>
        {
            var request = await ContinueAsync(server, First);
            var waiting = server.TryAsync(ChangeStreamMethods.Read, request);
            await server.CallAsync(VersionMethods.Hold, new() { Token = Root, IsHeld = true });
            Assert.Equal(RpcErrorCode.UnknownMethod, (await waiting).Error?.Code);

            await server.CallAsync(VersionMethods.Hold, new() { Token = Root });
            Assert.Equal(ResetReasons.History, (await ReadAsync(server, request)).Reset);
        });

    [Fact]
    public async Task Cursor_survives_a_restart_from_a_snapshot_but_not_a_rebuilt_cluster()
    {
        var disk = new MemoryDisk();
        ChangeStreamRequest request;
        byte[] archive;
        await using (var server = await StartAsync(disk, seed: 1))
        {
            await ReadAsync(server, First);
            archive = await server.SaveAsync(Root);
            request = await ContinueAsync(server, First);
            await PutAsync(server, "app/a");
        }

        await using var restarted = await StartAsync(disk, seed: 2);
        Assert.Single((await ReadAsync(restarted, request)).Changes!);

        // The lost cluster had reached a higher index.
        await using var rebuilt = await StartAsync(new MemoryDisk(), seed: 3);
        Assert.Null(await rebuilt.Snapshots.RestoreAsync(new() { Token = Root }, new MemoryStream(archive), default));
        var reply = await ReadAsync(rebuilt, request with { Cursor = request.Cursor! with { Index = 1000 } });
        Assert.Equal(ResetReasons.Restore, reply.Reset);

        static async Task<RunningServer> StartAsync(IDisk disk, int seed)
        {
            var server = await RunningServer.StartEncryptedAsync(
                Settings,
                it => it with { Disk = disk, Random = new Random(seed) }
            );
            await server.AwaitFirstRoundAsync(Root);
            return server;
        }
    }

    [Fact]
    public void Purge_drops_the_old_values_also_after_a_restart_and_keeps_current_cursors() =>
        RunWithRestart(
            async (server, old) =>
            {
                var current = await ContinueAsync(server, old);
                await server.CallAsync(JournalMethods.Purge, new() { Token = Root, Key = "app/secret" });
                await PutAsync(server, "app/later");

                Assert.Single((await ReadAsync(server, current)).Changes!);
            }
        );

    [Fact]
    public void Old_values_expire_after_an_hour_and_a_restart_does_not_renew_them() =>
        RunWithRestart(
            async (server, old) =>
            {
                await Task.Delay(TimeSpan.FromMinutes(59), _world);
                Assert.Equal(2, (await ReadAsync(server, old)).Changes?.Count);
                await Task.Delay(TimeSpan.FromMinutes(2), _world);
            }
        );

    /// <summary>Overwrites a secret and runs the test. A cursor from before the secret must then be useless.</summary>
    private void RunWithRestart(Func<RunningServer, ChangeStreamRequest, Task> test) =>
        _world.Run(
            async () =>
            {
                var disk = new MemoryDisk();
                ChangeStreamRequest old;
                await using (var server = await RunningServer.StartAsync(_world, disk, Settings))
                {
                    await server.AwaitFirstRoundAsync(Root);
                    old = await ContinueAsync(server, First);
                    await PutAsync(server, "app/secret", 9);
                    await PutAsync(server, "app/secret");
                    await test(server, old);
                    Assert.Equal(ResetReasons.History, (await ReadAsync(server, old)).Reset);
                }

                await using var restarted = await RunningServer.StartAsync(_world, disk, Settings);
                await restarted.AwaitFirstRoundAsync(Root);
                Assert.Equal(ResetReasons.History, (await ReadAsync(restarted, old)).Reset);
            },
            TimeSpan.FromHours(2)
        );

    private void Run(Func<RunningServer, Task> test) =>
        _world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(_world, new MemoryDisk(), Settings);
                await server.AwaitFirstRoundAsync(Root);
                await test(server);
            },
            TimeSpan.FromMinutes(5)
        );

    private static Task<ChangeStreamReply> ReadAsync(RunningServer server, ChangeStreamRequest request) =>
        server.CallAsync(ChangeStreamMethods.Read, request);

    private static async Task<ChangeStreamRequest> ContinueAsync(RunningServer server, ChangeStreamRequest request) =>
        request.ContinueAfter(await ReadAsync(server, request));

    private static Task<bool> PutAsync(RunningServer server, string key, int length = 1) =>
        server.CallAsync(
            KvMethods.Apply,
            new()
            {
                Token = Root,
                Op = KvOp.Set,
                Entry = new() { Key = key, Value = new byte[length] },
            }
        );
}
