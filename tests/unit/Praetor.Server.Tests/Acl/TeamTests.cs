using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Acl;

/// <summary>The tokens and sessions of the teams shop and payments on one whole server.</summary>
public sealed class TeamTests : IAsyncLifetime
{
    private const string Root = "11111111-2222-3333-4444-000000000001";

    private static readonly TeamGrant Api = new() { Service = "shop-api", Node = "n" };
    private static readonly TeamGrant Member = new() { Role = "member", Name = "ci" };

    // These are set by InitializeAsync.
    private RunningServer _server = null!;
    private AclToken _shop = null!;
    private AclToken _payments = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await StartAsync("deny");
        _shop = await AddTeamAsync("shop");
        _payments = await AddTeamAsync("payments");
        await _server.CallAsync(
            CatalogMethods.Register,
            new()
            {
                Token = Root,
                Node = "n",
                Address = "10.0.0.1",
            }
        );
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Instance_has_one_token_until_it_is_rotated_and_never_more_than_two()
    {
        var both = await Task.WhenAll(IssueAsync(Api), IssueAsync(Api));
        var first = both[0].Value;
        var second = (await IssueAsync(Api with { Rotate = true })).Value;

        Assert.Equal((first.SecretID, 1), (both[1].Value.SecretID, both.Count(static it => it.Value.Existed)));
        Assert.Equal(InstanceAccessors.DeriveFirst("service", "dc1", "n", "shop-api"), first.AccessorID);
        Assert.Equal(InstanceAccessors.DeriveSecond("service", "dc1", "n", "shop-api"), second.AccessorID);
        Assert.Equal(second with { Existed = true }, (await IssueAsync(Api)).Value);
        Assert.Contains(
            first.AccessorID,
            (await IssueAsync(Api with { Rotate = true })).Error?.Text,
            StringComparison.Ordinal
        );

        Assert.Null(await DeleteAsync(first.AccessorID));
        var third = (await IssueAsync(Api with { Rotate = true })).Value;
        Assert.Equal((first.AccessorID, second.AccessorID), (third.AccessorID, third.OlderAccessorID));
        Assert.Equal(third.SecretID, (await IssueAsync(Api)).Value.SecretID);
    }

    [Theory]
    [InlineData("payments-api", "", "")]
    [InlineData("SHOP-api", "", "")]
    [InlineData("shop-API", "", "")]
    [InlineData("shopx", "", "")]
    [InlineData("shop-api", "payments-api", "")]
    [InlineData("shop-api", "shop-x/payments-api", "")]
    [InlineData("", "", "admin")]
    [InlineData("", "", "../team-payments-member")]
    public async Task Grant_outside_of_the_closed_list_is_denied(string service, string id, string role)
    {
        var grant = role.Length > 0 ? Member with { Role = role } : Api with { Service = service, ServiceID = id };

        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(grant)).Error?.Code);
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Request_needs_exactly_one_grant_and_names_without_a_slash()
    {
        TeamGrant[] invalid =
        [
            new(),
            Api with
            {
                Role = "member",
            },
            Api with
            {
                Node = "",
            },
            Api with
            {
                Node = "a/b",
            },
            Member with
            {
                Name = "a\nb",
            },
            Member with
            {
                Rotate = true,
            },
            Member with
            {
                ExpirationTtl = GoDuration.FromSeconds(1),
            },
        ];
        foreach (var grant in invalid)
        {
            Assert.Equal(RpcErrorCode.Invalid, (await IssueAsync(grant)).Error?.Code);
        }

        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task List_names_the_issuer_has_no_secret_and_is_closed_to_other_tokens()
    {
        var member = (await IssueAsync(Member with { ExpirationTtl = GoDuration.FromSeconds(3600) })).Value;
        var ofOperator = await AddTokenAsync(new() { ServiceIdentities = [new() { ServiceName = "shop" }] });
        await AddTokenAsync(new() { ServiceIdentities = [new() { ServiceName = "shopx" }] });

        var tokens = await ListAsync();
        Assert.Equal([member.AccessorID, ofOperator.AccessorID], tokens.Select(static it => it.AccessorID));
        Assert.Equal($"Team shop member \"ci\", issued by \"alice\" ({_shop.AccessorID})", tokens[0].Description);
        Assert.NotNull(tokens[0].ExpirationTime);
        Assert.All(tokens, static it => Assert.Empty(it.SecretID));
        Assert.Equal(tokens, await ListAsync(Root));
        foreach (var secret in (string[])[_payments.SecretID, member.SecretID, ofOperator.SecretID, ""])
        {
            var list = await _server.TryAsync(
                AclMethods.TeamTokenList,
                new() { Token = secret, Team = "shop" },
                TestContext.Current.CancellationToken
            );
            Assert.Equal(RpcErrorCode.PermissionDenied, list.Error?.Code);
            Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Member, secret)).Error?.Code);
            Assert.Equal(RpcErrorCode.PermissionDenied, (await DeleteAsync(member.AccessorID, secret))?.Code);
        }
    }

    [Fact]
    public async Task Team_cannot_delete_administrators_or_the_tokens_of_others()
    {
        var foreign = await AddTokenAsync(new() { Roles = [new() { Name = "team-payments-member" }] });

        foreach (var token in (AclToken[])[foreign, _payments, _shop])
        {
            Assert.Equal(RpcErrorCode.AclObjectNotFound, (await DeleteAsync(token.AccessorID))?.Code);
        }
    }

    [Fact]
    public async Task Token_with_an_added_policy_no_longer_belongs_to_the_team()
    {
        var issued = (await IssueAsync(Api)).Value;
        var extended = new AclToken
        {
            AccessorID = issued.AccessorID,
            ServiceIdentities = [new() { ServiceName = "shop-api" }],
            Policies = [await AddPolicyAsync("extra", """key_prefix "" { policy = "read" }""")],
        };
        await _server.CallAsync(AclMethods.TokenSet, new() { Token = Root, AclToken = extended });

        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Api)).Error?.Code);
        Assert.Empty(await ListAsync());
        Assert.Equal(RpcErrorCode.AclObjectNotFound, (await DeleteAsync(issued.AccessorID))?.Code);
    }

    [Fact]
    public async Task Role_with_an_added_policy_is_issued_only_by_a_holder_of_that_policy()
    {
        var extra = await AddPolicyAsync("extra", """key_prefix "" { policy = "read" }""");
        await ChangeRoleAsync("team-shop-member", it => it with { Policies = [.. it.Policies ?? [], extra] });
        Assert.Contains("the policy extra", (await IssueAsync(Member)).Error?.Text, StringComparison.Ordinal);

        await ChangeRoleAsync("team-shop-admin", it => it with { Policies = [.. it.Policies ?? [], extra] });
        Assert.Null((await IssueAsync(Member)).Error);

        await ChangeRoleAsync(
            "team-shop-member",
            static it => it with { ServiceIdentities = [new() { ServiceName = "db" }] }
        );
        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Member)).Error?.Code);
    }

    [Theory]
    [InlineData("""service "shop-api" { policy = "read" }""")]
    [InlineData("""service "shop-api-sidecar-proxy" { policy = "deny" }""")]
    [InlineData("""service "secret" { policy = "deny" }""")]
    [InlineData("""node "secret" { policy = "deny" }""")]
    public async Task Service_token_does_not_escape_a_rule_of_its_issuer(string rule)
    {
        var limited = await AddTokenAsync(
            new() { Roles = _shop.Roles, Policies = [await AddPolicyAsync("limit", rule)] }
        );

        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Api, limited.SecretID)).Error?.Code);
    }

    [Fact]
    public async Task Token_that_is_not_valid_in_all_datacenters_is_denied_with_the_remedy()
    {
        var here = await AddPolicyAsync("here", """team "shop" { policy = "write" }""", "dc1");
        var elsewhere = await AddPolicyAsync("elsewhere", """team "shop" { policy = "write" }""", "dc2");
        AclToken[] tokens =
        [
            new() { Roles = _shop.Roles, Local = true },
            new() { Roles = [new() { Name = "team-shop-member" }], Policies = [here] },
            new() { Roles = [new() { Name = "team-shop-member" }], Policies = [elsewhere] },
        ];
        foreach (var token in tokens)
        {
            var error = (await IssueAsync(Api, (await AddTokenAsync(token)).SecretID)).Error;
            Assert.Equal(RpcErrorCode.PermissionDenied, error?.Code);
            Assert.Contains("Use a global token", error?.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Cluster_that_allows_by_default_has_no_self_service()
    {
        await _server.DisposeAsync();
        _server = await StartAsync("allow");
        _shop = await AddTeamAsync("shop");

        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Api)).Error?.Code);
        Assert.Equal(RpcErrorCode.PermissionDenied, (await IssueAsync(Api, "")).Error?.Code);
    }

    [Fact]
    public async Task Session_of_another_team_is_hidden_and_keeps_its_lock()
    {
        var id = (await CreateSessionAsync(_payments.SecretID, new() { Teams = ["shop"] })).Value;
        var key = new DirEntry { Key = "payments/lock", Session = id };
        Assert.True(
            await _server.CallAsync(
                KvMethods.Apply,
                new()
                {
                    Token = _payments.SecretID,
                    Op = KvOp.Lock,
                    Entry = key,
                }
            )
        );
        var ofShop = new SessionSpecificRequest { Token = _shop.SecretID, SessionID = id };
        var claimed = new Session
        {
            ID = id,
            Node = "n",
            Teams = ["shop"],
        };
        var destroy = new SessionRequest
        {
            Token = _shop.SecretID,
            Op = SessionOp.Destroy,
            Session = claimed,
        };
        var inTxn = new TxnRequest
        {
            Token = _shop.SecretID,
            Ops =
            [
                new()
                {
                    Session = new() { Verb = TxnVerb.Delete, Session = claimed },
                },
            ],
        };
        var cancellation = TestContext.Current.CancellationToken;

        Assert.Null((await _server.CallAsync(SessionMethods.List, ofShop)).Sessions);
        Assert.Null((await _server.CallAsync(SessionMethods.Get, ofShop)).Sessions);
        Assert.Equal(
            RpcErrorCode.PermissionDenied,
            (await _server.TryAsync(SessionMethods.Renew, ofShop, cancellation)).Error?.Code
        );
        Assert.Equal(
            RpcErrorCode.PermissionDenied,
            (await _server.TryAsync(SessionMethods.Apply, destroy, cancellation)).Error?.Code
        );
        Assert.Single((await _server.CallAsync(TxnMethods.Apply, inTxn)).Errors ?? []);
        Assert.Equal(
            id,
            (await _server.CallAsync(KvMethods.Get, new() { Token = Root, Key = key.Key })).Entries?[0].Session
        );

        // Another token of the owner takes over, as after a rotation.
        var heir = (await AddTokenAsync(new() { Roles = [new() { Name = "team-payments-member" }] })).SecretID;
        var renewed = await _server.CallAsync(SessionMethods.Renew, ofShop with { Token = heir });
        Assert.Equal(["payments"], Assert.Single(renewed.Sessions ?? []).Teams);
        Assert.Empty((await _server.CallAsync(TxnMethods.Apply, inTxn with { Token = heir })).Errors ?? []);
        Assert.Null((await _server.CallAsync(SessionMethods.List, ofShop with { Token = Root })).Sessions);
    }

    [Fact]
    public async Task Session_belongs_to_all_teams_of_its_creator_and_to_none_with_a_session_rule()
    {
        var both = await AddTokenAsync(new() { Roles = [.. _shop.Roles ?? [], .. _payments.Roles ?? []] });
        var denied = await AddTokenAsync(
            new()
            {
                Roles = _shop.Roles,
                Policies = [await AddPolicyAsync("no", """session "n" { policy = "deny" }""")],
            }
        );
        var reader = await AddTokenAsync(new() { Roles = [new() { Name = "team-shop-reader" }] });
        var shared = (await CreateSessionAsync(both.SecretID, new())).Value;
        Assert.Null((await CreateSessionAsync(Root, new() { Teams = ["shop"] })).Error);

        Assert.Null((await _server.CallAsync(SessionMethods.List, new() { Token = _shop.SecretID })).Sessions);
        Assert.Equal(
            shared,
            Assert
                .Single((await _server.CallAsync(SessionMethods.List, new() { Token = both.SecretID })).Sessions ?? [])
                .ID
        );
        Assert.Equal(RpcErrorCode.PermissionDenied, (await CreateSessionAsync(denied.SecretID, new())).Error?.Code);
        Assert.Equal(RpcErrorCode.PermissionDenied, (await CreateSessionAsync(reader.SecretID, new())).Error?.Code);
    }

    [Fact]
    public async Task Session_sets_only_the_checks_of_its_own_team()
    {
        await AddSessionCheckAsync("payments", "leader");

        Assert.Null((await CreateSessionAsync(_shop.SecretID, new() { Name = "leader" })).Error);
        Assert.Equal(HealthStatus.Critical, await ReadCheckStatusAsync("payments"));

        Assert.Null((await CreateSessionAsync(_payments.SecretID, new() { Name = "leader" })).Error);
        Assert.Equal(HealthStatus.Passing, await ReadCheckStatusAsync("payments"));
    }

    [Fact]
    public async Task End_of_a_session_spares_a_later_check_of_another_team_and_its_sessions()
    {
        var earlier = (await CreateSessionAsync(_shop.SecretID, new() { Name = "leader" })).Value;
        await AddSessionCheckAsync("payments", "leader");
        var dependent = new Session { Name = "leader", ServiceChecks = [new() { ID = "leads" }] };
        var id = (await CreateSessionAsync(_payments.SecretID, dependent)).Value;

        await _server.CallAsync(
            SessionMethods.Apply,
            new()
            {
                Token = _shop.SecretID,
                Op = SessionOp.Destroy,
                Session = new() { ID = earlier },
            }
        );

        var sessions = (await _server.CallAsync(SessionMethods.List, new() { Token = Root })).Sessions;
        Assert.Equal(id, Assert.Single(sessions ?? []).ID);
        Assert.Equal(HealthStatus.Passing, await ReadCheckStatusAsync("payments"));
    }

    [Fact]
    public async Task Only_sessions_of_teams_prevent_a_downgrade()
    {
        Assert.Null((await IssueAsync(Api)).Error);
        Assert.Null((await IssueAsync(Member)).Error);
        Assert.Null((await CreateSessionAsync(Root, new())).Error);
        var id = (await CreateSessionAsync(_shop.SecretID, new())).Value;

        var report = await _server.CallAsync(VerificationMethods.DowngradeReport, new() { Token = Root });
        Assert.Equal(
            [
                new()
                {
                    Kind = "session",
                    Name = id,
                    Uses = "Teams",
                },
            ],
            report.Obstacles
        );
        Assert.Contains(id, (await HoldAsync())?.Text, StringComparison.Ordinal);

        await _server.CallAsync(
            SessionMethods.Apply,
            new()
            {
                Token = _shop.SecretID,
                Op = SessionOp.Destroy,
                Session = new() { ID = id },
            }
        );
        Assert.Null(await HoldAsync());
        Assert.Contains(
            "version 2",
            (await CreateSessionAsync(_shop.SecretID, new())).Error?.Text,
            StringComparison.Ordinal
        );

        async Task<RpcError?> HoldAsync() =>
            (
                await _server.TryAsync(
                    VersionMethods.Hold,
                    new()
                    {
                        Token = Root,
                        IsHeld = true,
                        Version = ClusterVersions.V1,
                    },
                    TestContext.Current.CancellationToken
                )
            ).Error;
    }

    private static async Task<RunningServer> StartAsync(string defaultPolicy)
    {
        var acl = new AclSettings
        {
            Enabled = true,
            DefaultPolicy = defaultPolicy,
            InitialManagement = Root,
        };
        var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                PrimaryDatacenter = "dc1",
                Acl = acl,
            }
        );
        while (
            (
                await server.TryAsync(
                    AclMethods.TokenList,
                    new() { Token = Root },
                    TestContext.Current.CancellationToken
                )
            ).Error
                is not null
        )
        {
            await Task.Delay(1, TestContext.Current.CancellationToken);
        }

        await server.AwaitFirstRoundAsync(Root);
        return server;
    }

    /// <summary>Creates the roles with the rules that matter here, and returns an administrator's token.</summary>
    private async Task<AclToken> AddTeamAsync(string team)
    {
        (string Role, string Rules)[] levels =
        [
            ("reader", """service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }"""),
            (
                "member",
                """team "T" { policy = "read" } service "T" { policy = "write" } service_prefix "T-" { policy = "write" } key_prefix "T/" { policy = "write" }"""
            ),
            ("admin", """team "T" { policy = "write" }"""),
        ];
        List<AclLink> policies = [];
        foreach (var (role, rules) in levels)
        {
            var name = new TeamScope(team).NameRole(role);
            policies.Add(await AddPolicyAsync(name, rules.Replace("T", team, StringComparison.Ordinal)));
            await _server.CallAsync(
                AclMethods.RoleSet,
                new()
                {
                    Token = Root,
                    Role = new() { Name = name, Policies = [.. policies] },
                }
            );
        }

        return await AddTokenAsync(new() { Description = "alice", Roles = [new() { Name = $"team-{team}-admin" }] });
    }

    private async Task<AclLink> AddPolicyAsync(string name, string rules, params string[] datacenters)
    {
        var policy = new AclPolicy
        {
            Name = name,
            Rules = rules,
            Datacenters = datacenters,
        };
        return new()
        {
            ID = (await _server.CallAsync(AclMethods.PolicySet, new() { Token = Root, Policy = policy })).ID,
        };
    }

    private async Task ChangeRoleAsync(string name, Func<AclRole, AclRole> change)
    {
        var roles = (await _server.CallAsync(AclMethods.RoleList, new() { Token = Root })).Roles ?? [];
        await _server.CallAsync(
            AclMethods.RoleSet,
            new() { Token = Root, Role = change(roles.Single(it => it.Name == name)) }
        );
    }

    private Task<AclToken> AddTokenAsync(AclToken token) =>
        _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Root,
                AclToken = token,
                Create = true,
            }
        );

    private async Task<RpcResult<TeamToken>> IssueAsync(TeamGrant grant, string? secret = null) =>
        await _server.TryAsync(
            AclMethods.TeamTokenCreate,
            new()
            {
                Token = secret ?? _shop.SecretID,
                Team = "shop",
                Grant = grant,
                InstanceDatacenter = "dc1",
            },
            TestContext.Current.CancellationToken
        );

    private async Task<IReadOnlyList<TeamToken>> ListAsync(string? secret = null) =>
        (
            await _server.CallAsync(AclMethods.TeamTokenList, new() { Token = secret ?? _shop.SecretID, Team = "shop" })
        ).Tokens
        ?? [];

    private async Task<RpcError?> DeleteAsync(string accessor, string? secret = null) =>
        (
            await _server.TryAsync(
                AclMethods.TeamTokenDelete,
                new()
                {
                    Token = secret ?? _shop.SecretID,
                    Team = "shop",
                    AccessorID = accessor,
                },
                TestContext.Current.CancellationToken
            )
        ).Error;

    private async Task AddSessionCheckAsync(string service, string sessionName) =>
        await _server.CallAsync(
            CatalogMethods.Register,
            new()
            {
                Token = Root,
                Node = "n",
                Address = "10.0.0.1",
                Service = new() { Service = service },
                Check = new()
                {
                    CheckID = "leads",
                    ServiceID = service,
                    Type = "session",
                    Status = HealthStatus.Critical,
                    Definition = new() { SessionName = sessionName },
                },
            }
        );

    private async Task<string> ReadCheckStatusAsync(string service)
    {
        var reply = await _server.CallAsync(HealthMethods.ServiceChecks, new() { Token = Root, ServiceName = service });
        return Assert.Single(reply.HealthChecks ?? []).Status;
    }

    private async Task<RpcResult<string>> CreateSessionAsync(string secret, Session session) =>
        await _server.TryAsync(
            SessionMethods.Apply,
            new()
            {
                Token = secret,
                Op = SessionOp.Create,
                Session = session with { Node = "n" },
            },
            TestContext.Current.CancellationToken
        );
}
