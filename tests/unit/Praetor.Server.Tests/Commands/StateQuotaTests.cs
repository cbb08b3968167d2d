using Praetor.Acl.Tokens;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Coordinates;
using Praetor.Model.Kv;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Server.Commands;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Bug: a token that may write any number of keys, nodes or services could fill the memory of all servers.
/// </summary>
public sealed class StateQuotaTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const int QuotaBytes = 1024 * 1024;
    private const int RecordBytes = 8 * 1024;
    private const int QuotaRecords = QuotaBytes / RecordBytes;

    private static readonly string Text = new('x', RecordBytes / 2);
    private static readonly string[] Resources = ["key", "node", "service", "session", "query"];
    private static readonly RegisterRequest OnNode = new() { Node = "a", Address = "10.0.0.1" };

    private RunningServer _server = null!; // Set by InitializeAsync.
    private string _token = "";
    private int _policies;

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartAsync(
            RunningServer.WithMesh with
            {
                Acl = new AclSettings
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
                RpcHoldTimeout = TimeSpan.FromMinutes(1),
                StateBytesMax = QuotaBytes,
            }
        );
        _token = await TokenForAsync("a");
        await _server.AwaitFirstRoundAsync(Management);
        await _server.CallAsync(CatalogMethods.Register, OnNode with { Token = _token });
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("key")]
    [InlineData("transaction")]
    [InlineData("node")]
    [InlineData("service")]
    [InlineData("check")]
    [InlineData("session")]
    [InlineData("query")]
    [InlineData("entry")]
    public async Task Concurrent_writes_stop_at_the_quota(string kind)
    {
        var errors = await Task.WhenAll(Enumerable.Range(0, 2 * QuotaRecords).Select(i => WriteAsync(kind, $"a{i}")));

        Assert.Equal([StateQuota.Exceeded], errors.OfType<RpcError>().Distinct());
        Assert.InRange(errors.Count(static it => it is null), QuotaRecords / 4, QuotaRecords * 11 / 10);
    }

    [Fact]
    public async Task At_the_quota_overwrites_succeed_and_a_deletion_makes_room_for_a_new_key()
    {
        await FillAsync("a", _token);

        Assert.Null(await PutAsync("a0", _token));
        Assert.Equal(StateQuota.Exceeded, await PutAsync("a-new", _token));
        await _server.CallAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Token = _token,
                Op = KvOp.Delete,
                Entry = new DirEntry { Key = "a1" },
            }
        );
        Assert.Null(await PutAsync("a1", _token));
    }

    [Fact]
    public async Task Quota_applies_to_a_management_token_and_can_be_switched_off()
    {
        var rejected = Rejections.GetTotal(RejectionReason.StateQuota);
        await FillAsync("a", Management);

        Assert.Equal(StateQuota.Exceeded, await PutAsync("a-new", Management));
        Assert.True(Rejections.GetTotal(RejectionReason.StateQuota) > rejected);
        _server.LimitState(-1);
        Assert.Null(await PutAsync("a-new", Management));
    }

    [Fact]
    public async Task Sessions_locks_tokens_and_check_results_are_still_written_at_the_quota()
    {
        var check = new HealthCheck { CheckID = "c", Status = HealthStatus.Passing };
        Assert.Null(await RegisterAsync(OnNode with { Check = check }));
        await FillAsync("a", _token);

        Assert.Null(await RegisterAsync(OnNode with { Check = check with { Output = Text + Text } }));
        var session = await _server.CallAsync(
            SessionMethods.Apply,
            new SessionRequest
            {
                Token = await TokenForAsync("a"),
                Op = SessionOp.Create,
                Session = new Session { Node = "a" },
            }
        );
        Assert.True(
            await _server.CallAsync(
                KvMethods.Apply,
                new KvsRequest
                {
                    Token = _token,
                    Op = KvOp.Lock,
                    Entry = BuildEntry("a-lock") with { Session = session },
                }
            )
        );
        Assert.Equal(StateQuota.Exceeded, await RegisterAsync(OnNode with { Check = check with { CheckID = "new" } }));
    }

    [Fact]
    public async Task Above_the_quota_a_failed_CAS_delete_returns_false_instead_of_a_quota_error()
    {
        await OverfillAsync();

        Assert.False(
            await _server.CallAsync(
                KvMethods.Apply,
                new KvsRequest
                {
                    Token = _token,
                    Op = KvOp.DeleteCas,
                    Entry = new DirEntry { Key = "a0", ModifyIndex = 1 },
                }
            )
        );
    }

    [Fact]
    public async Task Check_and_set_that_fails_at_a_full_state_gets_its_usual_response()
    {
        await FillAsync("a", _token);

        Assert.False(
            await _server.CallAsync(
                KvMethods.Apply,
                new KvsRequest
                {
                    Token = _token,
                    Op = KvOp.Cas,
                    Entry = BuildEntry("a0"),
                }
            )
        );
    }

    [Fact]
    public async Task Policies_count_against_the_quota()
    {
        await OverfillAsync();

        var error = await CallForErrorAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Management,
                Policy = new AclPolicy { Name = "more" },
            }
        );

        Assert.EndsWith(StateQuota.Exceeded.Text, error?.Text, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: maintenance mode had no effect at a full state, and a Consul agent stopped its sync at a new service.
    /// </summary>
    [Fact]
    public async Task Registrations_on_the_node_of_an_agent_use_the_reserve()
    {
        Assert.Null(await RegisterAsync(OnNode with { Check = new() { CheckID = "serfHealth" } }));
        await FillAsync("a", _token);

        Assert.Null(
            await RegisterAsync(
                OnNode with
                {
                    Check = new() { CheckID = "_node_maintenance", Notes = Text + Text },
                }
            )
        );
        Assert.Null(await RegisterAsync(OnNode with { Service = new() { Service = "a" } }));
    }

    /// <summary>Bug: a service filled the reserve with its instances, and the operator could not lock it out.</summary>
    [Theory]
    [InlineData("acl")]
    [InlineData("operator")]
    public async Task Only_operators_may_use_the_last_quota_reserve_to_revoke_access(string resource)
    {
        const string Intentions = "service \"bank\" {\npolicy = \"read\"\nintentions = \"write\"\n}\n";
        var ofOwner = await TokenWithAsync(Intentions);
        var ofOperator = await TokenWithAsync($"{Intentions}{resource} = \"write\"");
        var deny = ConfigEntry.Create(
            ConfigEntryKinds.ServiceIntentions,
            new ServiceIntentions
            {
                Name = "bank",
                Sources =
                [
                    new()
                    {
                        Name = "a",
                        Action = "deny",
                        Description = Text[..500],
                    },
                ],
            }
        );
        await FillAsync("a", _token);

        // Agents and applications often have a management token, so their other writes must not use that part either.
        var session = new SessionRequest
        {
            Token = Management,
            Op = SessionOp.Create,
            Session = new Session { Node = "a" },
        };
        for (var count = 0; await CallForErrorAsync(SessionMethods.Apply, session) is null; count++)
        {
            Assert.InRange(count, 0, 1000);
        }

        Assert.Equal(
            StateQuota.Exceeded,
            await CallForErrorAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(deny, Token: ofOwner))
        );
        Assert.Null(await CallForErrorAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(deny, Token: ofOperator)));
        Assert.NotEmpty(await TokenForAsync("b"));
    }

    /// <summary>Many such transactions at once would each be credited with the same deletion.</summary>
    [Fact]
    public async Task At_the_quota_a_transaction_cannot_add_a_key_by_deleting_another_key()
    {
        await FillAsync("a", _token);

        Assert.Equal(
            StateQuota.Exceeded,
            await TransactAsync(OperationOn("a0", KvOp.Delete), OperationOn("a-", KvOp.Set))
        );
    }

    /// <summary>A concurrent write could make the condition hold.</summary>
    [Fact]
    public async Task Above_the_quota_a_transaction_gets_a_quota_error_even_if_its_condition_would_fail()
    {
        await OverfillAsync();

        Assert.Equal(
            StateQuota.Exceeded,
            await TransactAsync(OperationOn("a0", KvOp.CheckNotExists), OperationOn("a-", KvOp.Set))
        );
    }

    [Fact]
    public async Task Failure_of_a_check_is_stored_when_its_output_has_no_room()
    {
        var check = new HealthCheck { CheckID = "c", Status = HealthStatus.Passing };
        Assert.Null(await RegisterAsync(OnNode with { Check = check }));
        await OverfillAsync();

        Assert.Null(
            await RegisterAsync(OnNode with { Check = check with { Status = HealthStatus.Critical, Output = Text } })
        );

        var stored = await _server.CallAsync(
            HealthMethods.NodeChecks,
            new NodeSpecificRequest { Token = _token, Node = "a" }
        );
        Assert.Equal(HealthStatus.Critical, Assert.Single(stored.HealthChecks ?? []).Status);
    }

    /// <summary>Bug: each overwrite left an index or a virtual address behind, and counted for nothing.</summary>
    [Theory]
    [InlineData("a2", "a-d1")]
    [InlineData("a1", "a-d2")]
    public async Task Above_the_quota_a_rename_is_rejected_but_a_deletion_succeeds(string name, string destination)
    {
        Assert.Null(await RegisterAsync(BuildProxy("a1", "a-d1")));
        await OverfillAsync();

        Assert.Null(await RegisterAsync(BuildProxy("a1", "a-d1")));
        Assert.Equal(StateQuota.Exceeded, await RegisterAsync(BuildProxy(name, destination)));
        await _server.CallAsync(CatalogMethods.Deregister, new DeregisterRequest { Token = _token, Node = "a" });

        static RegisterRequest BuildProxy(string name, string destination) =>
            OnNode with
            {
                Service = new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    ID = "p",
                    Service = name,
                    Port = 1,
                    Proxy = new() { DestinationServiceName = destination },
                },
            };
    }

    /// <summary>Bug: each write could add eight bytes, without end.</summary>
    [Fact]
    public async Task Above_the_quota_a_value_cannot_grow_by_even_one_byte()
    {
        await OverfillAsync();
        var longer = BuildEntry("a0") with { Value = new byte[RecordBytes + 1] };

        Assert.Equal(
            StateQuota.Exceeded,
            await TransactAsync(
                new TxnOp
                {
                    KV = new() { Verb = KvOp.Set, Entry = longer },
                }
            )
        );
    }

    /// <summary>Bug: the delays of deleted keys counted for nothing, and each kept its whole key.</summary>
    [Fact]
    public async Task Lock_delays_count_against_the_quota()
    {
        await FillAsync("a", _token);
        _server.LimitState(QuotaBytes + (4 * RecordBytes));
        var (token, rounds) = (await TokenForAsync(""), 0);

        while (await LeaveLockDelaysAsync($"k{rounds}/", token) is null)
        {
            Assert.InRange(++rounds, 0, 100);
        }

        Assert.NotEqual(0, rounds);
    }

    /// <summary>Bug: the leader wrote all coordinates in its own name, so they had no quota.</summary>
    [Fact]
    public async Task Above_the_quota_a_coordinate_for_a_new_segment_is_rejected()
    {
        var request = new CoordinateUpdateRequest
        {
            Token = _token,
            Node = "a",
            Coord = new() { Vec = new double[8] },
        };
        Assert.Null(await CallForErrorAsync(CoordinateMethods.Update, request));
        await OverfillAsync();

        Assert.Null(await CallForErrorAsync(CoordinateMethods.Update, request));
        Assert.Equal(
            StateQuota.Exceeded,
            await CallForErrorAsync(CoordinateMethods.Update, request with { Segment = "s" })
        );
    }

    [Fact]
    public async Task Coordinate_with_a_long_segment_is_rejected()
    {
        var request = new CoordinateUpdateRequest
        {
            Token = _token,
            Node = "a",
            Coord = new() { Vec = new double[8] },
        };

        Assert.Null(await CallForErrorAsync(CoordinateMethods.Update, request with { Segment = "s" }));
        Assert.NotNull(await CallForErrorAsync(CoordinateMethods.Update, request with { Segment = Text }));
    }

    private Task<RpcError?> WriteAsync(string kind, string name) =>
        kind switch
        {
            "key" => PutAsync(name, _token),
            "transaction" => TransactAsync(OperationOn(name, KvOp.Set)),
            "node" => RegisterAsync(
                OnNode with
                {
                    Node = name,
                    TaggedAddresses = new SortedList<string, string> { ["t"] = Text },
                }
            ),
            "service" => RegisterAsync(
                OnNode with
                {
                    Service = new NodeService { Service = name, Tags = [Text] },
                }
            ),
            "check" => RegisterAsync(
                OnNode with
                {
                    // On one node, the limit of a node's checks can be reached first.
                    Node = name,
                    Check = new HealthCheck { CheckID = name, Notes = Text },
                }
            ),
            "session" => CallForErrorAsync(
                SessionMethods.Apply,
                new SessionRequest
                {
                    Token = _token,
                    Op = SessionOp.Create,
                    Session = new Session { Node = "a", Name = Text },
                }
            ),
            "query" => CallForErrorAsync(
                PreparedQueryMethods.Apply,
                new PreparedQueryRequest
                {
                    Token = _token,
                    Op = PreparedQueryOp.Create,
                    Query = new()
                    {
                        Name = name,
                        Service = new() { Service = "a", Tags = [Text] },
                    },
                }
            ),
            _ => CallForErrorAsync(
                ConfigEntryMethods.Apply,
                new ConfigEntryRequest(
                    ConfigEntry.Create(
                        ConfigEntryKinds.ServiceDefaults,
                        new ServiceDefaults
                        {
                            Name = name,
                            Expose = new() { Paths = [new() { Path = Text }] },
                        }
                    ),
                    Token: _token
                )
            ),
        };

    /// <summary>Locks new keys with a session that deletes them, and destroys it.</summary>
    private async Task<RpcError?> LeaveLockDelaysAsync(string prefix, string token)
    {
        var session = new Session
        {
            Node = "a",
            Behavior = "delete",
            LockDelay = GoDuration.FromSeconds(60),
        };
        var request = new SessionRequest
        {
            Token = token,
            Op = SessionOp.Create,
            Session = session,
        };
        var id = await _server.CallAsync(SessionMethods.Apply, request);
        var locks = Enumerable
            .Range(0, 16)
            .Select(i => new TxnOp
            {
                KV = new()
                {
                    Verb = KvOp.Lock,
                    Entry = new() { Key = $"{prefix}{i}", Session = id },
                },
            });
        var error = await CallForErrorAsync(TxnMethods.Apply, new TxnRequest { Token = token, Ops = [.. locks] });
        await _server.CallAsync(
            SessionMethods.Apply,
            request with
            {
                Op = SessionOp.Destroy,
                Session = new() { ID = id },
            }
        );
        return error;
    }

    /// <summary>Leaves a state that exceeds the quota and its reserve.</summary>
    private async Task OverfillAsync()
    {
        await FillAsync("a", _token);
        _server.LimitState(QuotaBytes / 2);
    }

    /// <returns>How many keys were written.</returns>
    private async Task<int> FillAsync(string prefix, string token)
    {
        var count = 0;
        while (await PutAsync($"{prefix}{count}", token) is null)
        {
            Assert.InRange(++count, 0, 2 * QuotaRecords);
        }

        return count;
    }

    private Task<RpcError?> PutAsync(string key, string token) =>
        CallForErrorAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Token = token,
                Op = KvOp.Set,
                Entry = BuildEntry(key),
            }
        );

    private Task<RpcError?> TransactAsync(params TxnOp[] operations) =>
        CallForErrorAsync(TxnMethods.Apply, new TxnRequest { Token = _token, Ops = operations });

    private Task<RpcError?> RegisterAsync(RegisterRequest request) =>
        CallForErrorAsync(CatalogMethods.Register, request with { Token = _token });

    /// <summary>Without the prefix that some methods give to the errors of proposals.</summary>
    private async Task<RpcError?> CallForErrorAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request
    ) =>
        (await _server.TryAsync(method, request)).Error is { } error
            ? error with
            {
                Text = error.Text.Split("apply failed: ")[^1],
            }
            : null;

    private static TxnOp OperationOn(string key, string verb) =>
        new()
        {
            KV = new() { Verb = verb, Entry = BuildEntry(key) },
        };

    private static DirEntry BuildEntry(string key) => new() { Key = key, Value = new byte[RecordBytes] };

    private Task<string> TokenForAsync(string prefix) =>
        TokenWithAsync(string.Concat(Resources.Select(it => $"{it}_prefix \"{prefix}\" {{ policy = \"write\" }}\n")));

    private async Task<string> TokenWithAsync(string rules)
    {
        var policy = await _server.CallAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Management,
                Policy = new AclPolicy { Name = $"p{++_policies}", Rules = rules },
            }
        );
        var token = new AclToken { Policies = [new AclLink { ID = policy.ID }] };
        var request = new AclTokenSetRequest
        {
            Token = Management,
            Create = true,
            AclToken = token,
        };
        return (await _server.CallAsync(AclMethods.TokenSet, request)).SecretID;
    }
}
