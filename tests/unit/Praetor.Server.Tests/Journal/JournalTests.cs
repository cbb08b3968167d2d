using System.Text;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Journal;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Server.Tests.Journal;

/// <summary>
/// The journal of one whole server with access control. The regression test of the journal has several servers.
/// </summary>
public sealed class JournalTests : IAsyncLifetime
{
    private const string Root = "11111111-2222-3333-4444-000000000001";

    private static readonly JournalRequest Keys = new()
    {
        Token = Root,
        Kinds = [JournalKinds.Key],
        Values = true,
    };

    private readonly MemoryDisk _disk = new();
    private RunningServer _server = null!; // Set by InitializeAsync.

    public async ValueTask InitializeAsync()
    {
        var settings = RunningServer.WithMesh with
        {
            PrimaryDatacenter = "dc1",
            Acl = new AclSettings
            {
                Enabled = true,
                DefaultPolicy = "deny",
                InitialManagement = Root,
                EnableKeyListPolicy = true,
            },
            Journal = new(16 << 20, TimeSpan.FromDays(1), new() { Keep = ["", "vault/open/"], Except = ["vault/"] }),
        };
        var lan = LonePool.Create("alpha", RunningServer.Tags("dc1"), TimeProvider.System);
        _server = await RunningServer.StartAsync(lan, wan: null, _disk, settings: settings);
        while ((await _server.TryAsync(JournalMethods.List, Keys)).Error is not null)
        {
            await Task.Delay(1, TestContext.Current.CancellationToken);
        }
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Longest_matching_prefix_decides_whether_values_are_recorded_and_unchanged_writes_are_skipped()
    {
        await PutAsync("a=1", "a=1", "a=2", "vault/core=s", "vault/open/b=3");
        await _server.CallAsync(KvMethods.Apply, new() { Token = Root, Op = KvOp.DeleteTree });

        Assert.Equal(
            [
                "created a >1",
                "updated a 1>2",
                "created vault/core",
                "created vault/open/b >3",
                "deleted a 2>",
                "deleted vault/core",
                "deleted vault/open/b 3>",
            ],
            await LinesAsync(Keys)
        );
    }

    [Fact]
    public async Task Transaction_is_one_event_for_each_key_and_none_if_it_is_rolled_back()
    {
        TxnOp[] writes =
        [
            .. "a=1 b=1 a=2 b=2"
                .Split(' ')
                .Select(static it => new TxnOp
                {
                    KV = new() { Verb = KvOp.Set, Entry = ParseEntry(it) },
                }),
        ];
        var fails = new TxnOp
        {
            KV = new()
            {
                Verb = KvOp.Cas,
                Entry = new() { Key = "c", ModifyIndex = 1 },
            },
        };
        await _server.CallAsync(TxnMethods.Apply, new() { Token = Root, Ops = [.. writes, fails] });
        await _server.CallAsync(TxnMethods.Apply, new() { Token = Root, Ops = writes });

        Assert.Equal(["created a >2", "created b >2"], await LinesAsync(Keys));
        var first = await PageAsync(Keys with { Limit = 1 });
        Assert.Equal(["created a >2"], await LinesAsync(Keys with { Before = first.Next }));
        Assert.Empty(await LinesAsync(Keys with { Since = new GoDuration(1) }));
    }

    /// <summary>Bug: a client without a token could read a secret that an operator had removed.</summary>
    [Theory]
    [InlineData("", false)]
    [InlineData("""mesh = "read" """, false)]
    [InlineData("""mesh = "write" """, true)]
    [InlineData("""operator = "write" """, true)]
    public async Task Reading_past_values_of_proxy_defaults_needs_write_permission(string rules, bool isShown)
    {
        await _server.WriteAsync("proxy-defaults", "global", "'Config':{'key':'secret'}", Root);
        await _server.WriteAsync("proxy-defaults", "global", token: Root);
        var request = new JournalRequest
        {
            Token = rules.Length > 0 ? (await TokenAsync(rules)).SecretID : "",
            Kinds = [JournalKinds.ConfigEntry],
            Values = true,
        };

        var lines = await LinesAsync(request);

        Assert.Equal([isShown, isShown], lines.Select(static it => it.Contains("secret", StringComparison.Ordinal)));
        Assert.All((await PageAsync(request)).Events ?? [], it => Assert.Equal(isShown, it.HasValues));
    }

    [Fact]
    public async Task Caller_sees_only_what_its_token_may_read()
    {
        var token = await TokenAsync(
            """key "a" { policy = "list" } key "b" { policy = "read" } node "n" { policy = "read" } service "web" { policy = "read" intentions = "deny" }"""
        );
        await PutAsync("a=1", "b=1", "c=1");
        await RegisterAsync(("n", "web"));
        await RegisterAsync(("n", "db"));
        await RegisterAsync(("other", "web"));
        await _server.WriteAsync("service-defaults", "web", token: Root);
        await _server.WriteAsync("service-defaults", "db", token: Root);

        var all = new JournalRequest { Token = token.SecretID };
        var events = (await PageAsync(all)).Events ?? [];
        Assert.Equal(
            ["service-defaults/web", "web-up", "web", "n", "a"],
            events.Select(static it => it.Name.ToString())
        );
        Assert.All(events, static it => Assert.Equal((36, "", null), (it.AccessorID.Length, it.Author, it.After)));
        Assert.Single(await LinesAsync(all with { Name = "b" }));
        Assert.Empty(await LinesAsync(all with { Name = "c" }));
        Assert.Empty(await LinesAsync(new()));
    }

    [Fact]
    public async Task Write_that_spans_several_log_entries_records_its_author()
    {
        var token = await TokenAsync("""key "a" { policy = "write" }""");
        await _server.CallAsync(
            KvMethods.Apply,
            new()
            {
                Token = token.SecretID,
                Op = KvOp.Set,
                Entry = new() { Key = "a", Value = new byte[1 << 20] },
            }
        );

        var written = Assert.Single((await PageAsync(Keys)).Events ?? []);
        Assert.Equal((token.AccessorID, "Ada"), (written.AccessorID, written.Author));
    }

    [Fact]
    public async Task Failure_of_a_check_is_dated_from_its_status_change_and_not_from_its_output_change()
    {
        await RegisterAsync(("n", "db"), "critical=over");
        await RegisterAsync(("n", "db"));
        foreach (var result in (string[])["critical=earlier", "passing=", "critical=first", "critical=second"])
        {
            await RegisterAsync(("n", "web"), result);
        }

        Assert.Equal(
            "first",
            Assert.Single((await PageAsync(new() { Token = Root, Failing = true })).Events ?? []).Detail
        );
    }

    [Fact]
    public async Task Purges_and_narrower_prefixes_remove_values_for_good()
    {
        await PutAsync("a=1", "ab=2", "t/a=3", "x=4");
        await SnapshotAsync();
        await _server.CallAsync(JournalMethods.Purge, new() { Token = Root, Key = "a" });
        await _server.CallAsync(
            JournalMethods.Purge,
            new()
            {
                Token = Root,
                Key = "t/",
                Recurse = true,
            }
        );
        await _server.CallAsync(
            JournalMethods.SetPrefixes,
            new()
            {
                Token = Root,
                Prefixes = new() { Keep = ["a", "t"] },
            }
        );
        await RestartAsync();
        await SnapshotAsync();
        await RestartAsync();
        await PutAsync("x=5");

        Assert.Equal(
            ["created a", "created ab >2", "created t/a", "created x", "purged a", "purged-tree t/", "updated x"],
            await LinesAsync(Keys)
        );
    }

    /// <summary>
    /// A purge cannot be undone, so a recursive purge requires write permission on every key below its prefix.
    /// </summary>
    [Theory]
    [InlineData("app/open/", true, "app/open/a")]
    [InlineData("app/open/a", false, "app/open/a")]
    [InlineData("app/", true, null)]
    [InlineData("app/sec", true, null)]
    [InlineData("app/secret/", true, null)]
    [InlineData("app/secret/a", true, null)]
    [InlineData("app/secret/a", false, null)]
    [InlineData("app/mixed/", true, null)]
    [InlineData("app/shared/", true, null)]
    [InlineData("app/shared/fixed/a", false, null)]
    [InlineData("other/", true, null)]
    [InlineData("", true, null)]
    public async Task Purge_is_denied_unless_the_token_may_write_every_affected_key(
        string key,
        bool recurse,
        string? purged
    )
    {
        var token = await TokenAsync(
            """
            key_prefix "app/" { policy = "write" }
            key_prefix "app/secret/" { policy = "deny" }
            key_prefix "app/shared/fixed/" { policy = "read" }
            key "app/mixed/a" { policy = "deny" }
            """
        );
        string[] keys = ["app/mixed/a", "app/open/a", "app/secret/a", "app/shared/fixed/a", "other/a"];
        await PutAsync([.. keys.Select(static it => $"{it}=1")]);

        var result = await _server.TryAsync(
            JournalMethods.Purge,
            new()
            {
                Token = token.SecretID,
                Key = key,
                Recurse = recurse,
            }
        );

        Assert.Equal(purged is null ? RpcErrorKind.PermissionDenied : null, result.Error?.Kind);
        Assert.Equal(
            keys.Select(it => it == purged ? $"created {it}" : $"created {it} >1"),
            (await LinesAsync(Keys)).Take(keys.Length)
        );
    }

    [Fact]
    public async Task Crash_between_the_journal_and_its_snapshot_repeats_no_event()
    {
        await PutAsync("a=1");
        await SnapshotAsync();
        var older = _disk.List("raft/snapshots");
        await PutAsync("a=2");
        await SnapshotAsync();
        var before = await PageAsync(Keys);
        _disk.DeleteDirectory($"raft/snapshots/{Assert.Single(_disk.List("raft/snapshots").Except(older))}");
        await RestartAsync();

        Assert.Equal(2, before.Events?.Count);
        Assert.True(before.SameContent(await PageAsync(Keys)));
    }

    [Fact]
    public async Task Server_with_a_damaged_journal_starts_and_reports_when_its_history_begins()
    {
        await PutAsync("a=1");
        var lost = Assert.Single((await PageAsync(Keys)).Events ?? []);
        await SnapshotAsync();
        await PutAsync("a=2");
        using (var file = _disk.OpenAppend(JournalFile.Path))
        {
            file.Truncate(file.Length - 8);
            file.Append("damaged!"u8);
        }

        await RestartAsync();

        Assert.Equal(["updated a 1>2"], await LinesAsync(Keys));
        Assert.True((await PageAsync(Keys)).KnownSince > lost.Time);
    }

    private static DirEntry ParseEntry(string pair) =>
        new() { Key = pair.Split('=')[0], Value = Encoding.UTF8.GetBytes(pair.Split('=')[1]) };

    private async Task PutAsync(params string[] pairs)
    {
        foreach (var pair in pairs)
        {
            await _server.CallAsync(
                KvMethods.Apply,
                new()
                {
                    Token = Root,
                    Op = KvOp.Set,
                    Entry = ParseEntry(pair),
                }
            );
        }
    }

    private async Task RegisterAsync((string Node, string Service) at, string result = "passing=") =>
        await _server.CallAsync(
            CatalogMethods.Register,
            new()
            {
                Token = Root,
                Node = at.Node,
                Address = "10.0.0.1",
                Service = new() { Service = at.Service },
                Check = new()
                {
                    CheckID = $"{at.Service}-up",
                    ServiceID = at.Service,
                    Status = result.Split('=')[0],
                    Output = result.Split('=')[1],
                },
            }
        );

    private async Task<AclToken> TokenAsync(string rules)
    {
        await _server.CallAsync(
            AclMethods.PolicySet,
            new()
            {
                Token = Root,
                Policy = new() { Name = "p", Rules = rules },
            }
        );
        var token = new AclToken { Description = "Ada", Policies = [new() { Name = "p" }] };
        return await _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Root,
                AclToken = token,
                Create = true,
            }
        );
    }

    private async Task SnapshotAsync() =>
        await (await _server.Snapshots.SaveAsync(new() { Token = Root }, default)).Value.DisposeAsync();

    private async Task RestartAsync()
    {
        await DisposeAsync();
        await InitializeAsync();
    }

    private async Task<JournalPage> PageAsync(JournalRequest request) =>
        (await _server.CallAsync(JournalMethods.List, request)).Page;

    /// <summary>The oldest first.</summary>
    private async Task<IEnumerable<string>> LinesAsync(JournalRequest request) =>
        from it in ((await PageAsync(request)).Events ?? []).Reverse()
        let values = $" {Encoding.UTF8.GetString(it.Before?.Value ?? [])}>{Encoding.UTF8.GetString(it.After?.Value ?? [])}"
        select $"{it.Action} {it.Name}{(values == " >" ? "" : values)}";
}
