using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Xunit;
using static Praetor.State.Tests.StateStoreTesting;

namespace Praetor.State.Tests.Transactions;

public sealed class TxnTests
{
    private readonly StateStoreTesting _state = new();

    public TxnTests()
    {
        _state.Register("n", "web", check: "c");
        _state.Set("a", "1");
        _state.Set("t/1");
        _state.Set("t/2");
    }

    [Fact]
    public void Operations_see_earlier_writes_and_write_results_omit_the_values()
    {
        var response = Run(Kv(KvOp.Set, "k"), Kv(KvOp.Get, "k"), Kv(KvOp.DeleteTree, "t/"), Kv(KvOp.GetTree, "t/"));
        Assert.Null(response.Errors);
        Assert.Equal([null, "v"], response.Results!.Select(result => ReadValue(result.KV!)));
        Assert.All(response.Results!, result => Assert.Equal(_state.Index, result.KV!.ModifyIndex));
        Assert.Empty(_state.Now.KvList(null, "t/").Value);
    }

    [Fact]
    public void Failed_transaction_reports_every_error_and_writes_nothing()
    {
        var response = Run(Kv(KvOp.Set, "k"), Kv(KvOp.Cas, "a", index: 9), Kv(KvOp.CheckIndex, "a", index: 9));
        Assert.Null(response.Results);
        Assert.Equal(
            [
                (1, "failed to set key \"a\", index is stale"),
                (2, "failed index check for key \"a\", current modify index 2 != 9"),
            ],
            response.Errors!.Select(error => (error.OpIndex, error.What))
        );
        Assert.Null(_state.Now.KvGet(null, "k").Value);
    }

    [Theory]
    [InlineData(KvOp.Get, "none", "key \"none\" doesn't exist")]
    [InlineData(KvOp.CheckNotExists, "a", "key \"a\" exists")]
    [InlineData(KvOp.CheckIndex, "none", "failed to check index, key \"none\" doesn't exist")]
    [InlineData(KvOp.CheckSession, "none", "failed to check session, key \"none\" doesn't exist")]
    [InlineData(KvOp.CheckSession, "a", "failed session check for key \"a\", current session \"\" != \"x\"")]
    [InlineData(KvOp.DeleteCas, "a", "failed to delete key \"a\", index is stale")]
    [InlineData(KvOp.Lock, "a", "invalid session \"x\"")]
    [InlineData(KvOp.Unlock, "a", "failed to unlock key \"a\", lock isn't held, or is held by another session")]
    [InlineData("bogus", "a", "unknown KV verb \"bogus\"")]
    public void A_failing_key_operation_says_why(string verb, string key, string what) =>
        Assert.Equal(what, Assert.Single(Run(Kv(verb, key, session: "x")).Errors!).What);

    [Fact]
    public void A_key_that_is_missing_may_be_read_as_empty()
    {
        var result = Assert.Single(Run(Kv(KvOp.GetOrEmpty, "none")).Results!);
        Assert.Equal(("none", 0UL, null), (result.KV!.Key.ToString(), result.KV.ModifyIndex, result.KV.Value));
        Assert.Empty(Run(Kv(KvOp.GetTree, "none"), Kv(KvOp.CheckNotExists, "none")).Results!);
    }

    [Fact]
    public void A_held_lock_cannot_be_taken()
    {
        _state.CreateSession("x", "n");
        _state.CreateSession("y", "n");
        var response = Run(Kv(KvOp.Lock, "a", session: "x"), Kv(KvOp.Lock, "a", session: "y"));
        Assert.Equal("failed to lock key \"a\", lock is already held", Assert.Single(response.Errors!).What);
        Assert.Equal("x", Assert.Single(Run(Kv(KvOp.Lock, "a", session: "x")).Results!).KV!.Session);
        Assert.Equal("x", Assert.Single(Run(Kv(KvOp.CheckSession, "a", session: "x")).Results!).KV!.Session);
    }

    [Fact]
    public void Catalog_operations_fail_with_the_same_texts_for_nodes_services_and_checks()
    {
        Assert.Equal("node \"none\" doesn't exist", Fails(Node(TxnVerb.Get, "none")));
        Assert.Equal("failed to set node \"n\", index is stale", Fails(Node(TxnVerb.Cas, "n")));
        Assert.Equal("failed to delete node \"none\", index is stale", Fails(Node(TxnVerb.DeleteCas, "none", 3)));
        Assert.Equal("unknown Node verb \"bogus\"", Fails(Node("bogus", "n")));
        Assert.Equal("service \"s\" on node \"n\" doesn't exist", Fails(Service(TxnVerb.Get, "n", "s")));
        Assert.Equal(
            "failed to set service \"web\" on node \"n\", index is stale",
            Fails(Service(TxnVerb.Cas, "n", "web"))
        );
        Assert.Equal("Missing node registration", Fails(Service(TxnVerb.Set, "missing", "x")));
        Assert.Equal("check \"x\" on node \"n\" doesn't exist", Fails(Check(TxnVerb.Get, "n", "x")));
        Assert.Equal(
            "failed to delete check \"c\" on node \"n\", index is stale",
            Fails(Check(TxnVerb.DeleteCas, "n", "c", 9))
        );
        Assert.Equal("Missing node registration", Fails(Check(TxnVerb.Set, "missing", "x")));
    }

    [Fact]
    public void Transaction_reads_writes_and_deletes_catalog_records()
    {
        Assert.Equal("n", Assert.Single(Run(Node(TxnVerb.Get, "N")).Results!).Node!.Name);
        Assert.Equal(6UL, Assert.Single(Run(Node(TxnVerb.Cas, "n", 1)).Results!).Node!.ModifyIndex);
        Assert.Equal("web", Assert.Single(Run(Service(TxnVerb.Set, "n", "web")).Results!).Service!.Service);
        Assert.Equal("c", Assert.Single(Run(Check(TxnVerb.Set, "n", "c")).Results!).Check!.CheckID);
        Assert.Empty(
            Run(
                Check(TxnVerb.Delete, "n", "c"),
                Service(TxnVerb.Delete, "n", "web"),
                Node(TxnVerb.Delete, "n")
            ).Results!
        );
        Assert.Empty(_state.Now.Nodes(null, peer: "").Value);
    }

    [Fact]
    public void Read_only_transaction_rejects_write_verbs()
    {
        var now = _state.Now;
        Assert.Equal("1", ReadValue(Assert.Single(now.Txn([Kv(KvOp.Get, "a")]).Results!).KV!));
        Assert.Equal("unknown KV verb \"set\"", Assert.Single(now.Txn([Kv(KvOp.Set, "a")]).Errors!).What);
        Assert.Equal("unknown Node verb \"delete\"", Assert.Single(now.Txn([Node(TxnVerb.Delete, "n")]).Errors!).What);
    }

    /// <summary>Bug: the transaction skipped the operation, and committed the others.</summary>
    [Theory]
    [InlineData("0 auto 0", false)]
    [InlineData("1 auto 0", false)]
    [InlineData("2 auto 0", true)]
    public void Invalid_cas_fails_its_transaction_from_version_2(string version, bool fails)
    {
        SetVersion(version);
        var withoutService = Check(TxnVerb.Cas, "n", "new");
        _state.Apply(it =>
            it.EnsureRegistration(
                new()
                {
                    Node = "taken",
                    ID = "11111111-1111-4111-8111-111111111111",
                    Check = new() { CheckID = "serfHealth", Status = HealthStatus.Passing },
                }
            )
        );
        var withOtherId = Node(TxnVerb.Cas, "taken", _state.Index);
        TxnOp[] invalid =
        [
            Check(TxnVerb.Cas, "missing", "c"),
            new()
            {
                Check = withoutService.Check! with { Check = withoutService.Check.Check with { ServiceID = "x" } },
            },
            new()
            {
                Node = withOtherId.Node! with
                {
                    Node = withOtherId.Node.Node with { ID = "22222222-2222-4222-8222-222222222222" },
                },
            },
        ];

        foreach (var operation in invalid)
        {
            var asSet = operation with
            {
                Check = operation.Check is { } check ? check with { Verb = TxnVerb.Set } : null,
                Node = operation.Node is { } node ? node with { Verb = TxnVerb.Set } : null,
            };
            var errors = Run(Kv(KvOp.Set, "k"), operation).Errors ?? [];
            Assert.Equal(fails ? [(1, Fails(asSet))] : [], errors.Select(static it => (it.OpIndex, it.What)));
        }

        Assert.Equal(fails, _state.Now.KvGet(null, "k").Value is null);
    }

    [Fact]
    public void Valid_cas_sees_earlier_operations_and_may_change_nothing_at_version_2()
    {
        SetVersion("2 auto 0");

        Assert.Null(Run(Node(TxnVerb.Cas, "m"), Service(TxnVerb.Cas, "m", "s"), Check(TxnVerb.Cas, "m", "c")).Errors);
        Assert.Null(Run(Check(TxnVerb.Cas, "m", "c", _state.Index)).Errors);
        Assert.Equal("failed to set check \"c\" on node \"m\", index is stale", Fails(Check(TxnVerb.Cas, "m", "c", 1)));
    }

    /// <summary>Bug: one transaction invalidated a session and took its lock while the old holder still worked.</summary>
    [Theory]
    [InlineData("1 auto 0", 15, "a", false)]
    [InlineData("2 auto 0", 15, "a", true)]
    [InlineData("2 auto 0", 0, "a", false)]
    [InlineData("2 auto 0", 15, "other", false)]
    public void Transaction_cannot_evade_a_lock_delay_from_version_2(string version, int delay, string key, bool fails)
    {
        SetVersion(version);
        _state.Register("m");
        _state.CreateSession("new", "m");
        _state.Apply(it =>
            it.SessionCreate(
                new()
                {
                    ID = "old",
                    Node = "n",
                    LockDelay = GoDuration.FromSeconds(delay),
                }
            )
        );
        Assert.Null(Run(Kv(KvOp.Lock, "a", session: "old")).Errors);

        var errors = Run(Node(TxnVerb.Delete, "n"), Kv(KvOp.Lock, key, session: "new")).Errors;

        Assert.Equal(fails, errors is not null);
        Assert.All(
            errors ?? [],
            static it =>
                Assert.StartsWith("failed to lock key \"a\" due to lock delay", it.What, StringComparison.Ordinal)
        );
    }

    private void SetVersion(string version) =>
        _state.Apply(it => it.SetSystemMetadata(new() { Key = VersionRecord.MetadataKey, Value = version }));

    private TxnResponse Run(params TxnOp[] operations)
    {
        var response = new TxnResponse();
        _state.Apply(transaction =>
        {
            response = transaction.Txn(operations);
            return response.Errors is null ? WriteOutcome.Done : WriteOutcome.Rejected("errors");
        });
        return response;
    }

    private string Fails(TxnOp operation) => Assert.Single(Run(operation).Errors!).What;

    private static string? ReadValue(DirEntry entry) =>
        entry.Value is null ? null : System.Text.Encoding.UTF8.GetString(entry.Value);

    private static TxnOp Kv(string verb, string key, ulong index = 0, string session = "") =>
        new()
        {
            KV = new TxnKvOp { Verb = verb, Entry = Entry(key, session: session) with { ModifyIndex = index } },
        };

    private static TxnOp Node(string verb, string name, ulong index = 0) =>
        new()
        {
            Node = new TxnNodeOp
            {
                Verb = verb,
                Node = new Node
                {
                    Name = name,
                    Address = "10.9.9.9",
                    ModifyIndex = index,
                },
            },
        };

    private static TxnOp Service(string verb, string node, string id, ulong index = 0) =>
        new()
        {
            Service = new TxnServiceOp
            {
                Verb = verb,
                Node = node,
                Service = new NodeService
                {
                    ID = id,
                    Service = id,
                    ModifyIndex = index,
                },
            },
        };

    private static TxnOp Check(string verb, string node, string id, ulong index = 0) =>
        new()
        {
            Check = new TxnCheckOp
            {
                Verb = verb,
                Check = new HealthCheck
                {
                    Node = node,
                    CheckID = id,
                    ModifyIndex = index,
                },
            },
        };
}
