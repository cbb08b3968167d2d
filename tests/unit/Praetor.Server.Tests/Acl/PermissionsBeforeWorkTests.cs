using System.Buffers;
using System.Text;
using System.Text.Json;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Mesh.Entries;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Coordinates;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Server.Acl.Login;
using Praetor.Server.Catalog;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Acl;

/// <summary>
/// What callers with few permissions or none can make a server do, and what they learn. The default policy is deny.
/// </summary>
public sealed class PermissionsBeforeWorkTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";

    private static readonly RegisterRequest Hidden = new()
    {
        Node = "hidden",
        Address = "10.0.0.9",
        NodeMeta = Rack("r7"),
    };

    private RunningServer _server = null!; // Set by InitializeAsync.

    public async ValueTask InitializeAsync()
    {
        var acl = new AclSettings
        {
            Enabled = true,
            DefaultPolicy = "deny",
            InitialManagement = Management,
        };
        _server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                Acl = acl,
                RpcHoldTimeout = TimeSpan.FromSeconds(60),
            }
        );
        await _server.CallAsync(
            CatalogMethods.Register,
            Hidden with
            {
                Token = Management,
                Service = new NodeService { Service = "web" },
                Check = new HealthCheck
                {
                    CheckID = "c",
                    ServiceID = "web",
                    Status = HealthStatus.Passing,
                },
            }
        );
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("", true)]
    [InlineData("service 'web' { policy = 'read' }", true)]
    [InlineData("service 'web' { policy = 'read' } node 'hidden' { policy = 'read' }", false)]
    public async Task Services_behind_a_gateway_say_whether_ACLs_have_filtered_them(string rules, bool isFiltered)
    {
        await _server.WriteAsync("terminating-gateway", "exit", "'Services':[{'Name':'web'}]", Management);
        var token = await TokenAsync($"service 'exit' {{ policy = 'read' }} {rules}".Replace('\'', '"'));

        var dump = await _server.CallAsync(
            CatalogMethods.GatewayServiceDump,
            new() { ServiceName = "exit", Token = token }
        );

        Assert.Equal(isFiltered, dump.ResultsFilteredByAcls);
    }

    [Fact]
    public async Task Unauthorized_requests_that_change_nothing_or_must_fail_do_not_reach_the_Raft_log()
    {
        const ulong Rounds = 100;
        var before = await LastIndexAsync();

        for (var round = 0ul; round < Rounds; round++)
        {
            await _server.CallAsync(CatalogMethods.Register, Hidden);
            await _server.CallAsync(
                CatalogMethods.Register,
                new RegisterRequest
                {
                    Node = "hidden",
                    SkipNodeUpdate = true,
                    Checks = [],
                }
            );
            Assert.EndsWith(
                $"invalid session \"{Management}\"",
                (await CreateQueryAsync(Management, "web"))?.Text,
                StringComparison.Ordinal
            );
        }

        // A new leader writes a few entries of its own meanwhile.
        Assert.InRange(await LastIndexAsync(), before, before + (Rounds / 2));
    }

    [Fact]
    public async Task Unnamed_prepared_queries_need_no_permission_up_to_a_size_limit_per_session()
    {
        var session = await _server.CallAsync(
            SessionMethods.Apply,
            new SessionRequest
            {
                Token = Management,
                Op = SessionOp.Create,
                Session = new Session { Node = "hidden" },
            }
        );
        var service = new string('s', 100_000);

        // At once: each must count those that are not applied yet.
        var errors = await Task.WhenAll(
            Enumerable.Range(0, 20).Select(async _ => await CreateQueryAsync(session, service))
        );

        Assert.Equal(2, errors.Count(static error => error is null));
        Assert.Equal(18, errors.Count(static error => error?.Kind == RpcErrorKind.PermissionDenied));
    }

    /// <summary>The class of CVE-2026-87107.</summary>
    [Fact]
    public async Task No_permission_allows_changing_records_imported_from_a_peer()
    {
        var service = new NodeService { Service = "web", PeerName = "east" };
        var check = new HealthCheck
        {
            Node = "hidden",
            CheckID = "c",
            PeerName = "east",
        };
        var removal = new DeregisterRequest
        {
            Token = Management,
            Node = "hidden",
            PeerName = "east",
        };

        var response = await ApplyAsync(
            Management,
            new TxnOp
            {
                Node = new()
                {
                    Verb = TxnVerb.Delete,
                    Node = new Node { Name = "hidden", PeerName = "east" },
                },
            },
            new TxnOp
            {
                Service = new()
                {
                    Verb = TxnVerb.Delete,
                    Node = "hidden",
                    Service = service,
                },
            },
            new TxnOp
            {
                Check = new() { Verb = TxnVerb.Delete, Check = check },
            }
        );

        Assert.Equal(
            Enumerable.Repeat(CatalogRules.PeerNameRejected.Text, 3),
            response.Errors?.Select(static it => it.What)
        );
        Assert.Equal(CatalogRules.PeerNameRejected, (await _server.TryAsync(CatalogMethods.Deregister, removal)).Error);
        Assert.Equal(CatalogRules.PeerNameRejected, CatalogRules.Apply(Hidden with { Service = service }).Error);
        Assert.Equal(CatalogRules.PeerNameRejected, CatalogRules.Apply(Hidden with { Check = check }).Error);
    }

    [Fact]
    public async Task Correct_and_wrong_guesses_at_the_metadata_of_a_hidden_node_get_the_same_responses()
    {
        var token = await TokenAsync("""service "web" { policy = "read" }""");

        Assert.Equal(await RequestAsync(Rack("r8")), await RequestAsync(Rack("r7")));

        async Task<(int?, bool)[]> RequestAsync(SortedList<string, string> meta)
        {
            var list = new DCSpecificRequest { Token = token, NodeMetaFilters = meta };
            var nodes = await _server.CallAsync(CatalogMethods.ListNodes, list);
            var services = await _server.CallAsync(CatalogMethods.ListServices, list);
            var inState = await _server.CallAsync(
                HealthMethods.ChecksInState,
                new ChecksInStateRequest
                {
                    Token = token,
                    State = HealthStatus.Any,
                    NodeMetaFilters = meta,
                }
            );
            var ofService = await _server.CallAsync(
                HealthMethods.ServiceChecks,
                new ServiceSpecificRequest
                {
                    Token = token,
                    ServiceName = "web",
                    NodeMetaFilters = meta,
                }
            );
            var query = new PreparedQuery
            {
                Service = new ServiceQuery { Service = "web", NodeMeta = meta },
            };
            var found = await _server.CallAsync(
                PreparedQueryMethods.ExecuteRemote,
                new PreparedQueryExecuteRemoteRequest { Token = token, Query = query }
            );
            return
            [
                (nodes.Nodes?.Count, nodes.ResultsFilteredByAcls),
                (services.Services?.ContainsKey("web") == true ? 1 : 0, false),
                (inState.HealthChecks?.Count, inState.ResultsFilteredByAcls),
                (ofService.HealthChecks?.Count, ofService.ResultsFilteredByAcls),
                (found.Nodes?.Count, found.ResultsFilteredByAcls),
            ];
        }
    }

    /// <summary>Bug: every operation collected all 8,000 keys, and the hidden ones were dropped at the end.</summary>
    [Fact]
    public async Task Transaction_collects_only_readable_keys_and_limits_repeated_reads()
    {
        for (var directory = 0; directory < 8; directory++)
        {
            await ApplyAsync(
                Management,
                [.. Enumerable.Range(0, 1000).Select(it => Kv(KvOp.Set, $"k/{directory}/{it}"))]
            );
        }

        var token = await TokenAsync("""key "k/0/0" { policy = "write" }""");
        TxnOp[] lists = [.. Enumerable.Repeat(Kv(KvOp.GetTree, "k"), 127)];

        var before = GC.GetAllocatedBytesForCurrentThread();
        var reading = _server.TryAsync(TxnMethods.Read, new TxnReadRequest { Ops = lists, AllowStale = true });
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4 << 20);
        Assert.Empty((await reading).Value.Results!);

        var own = await _server.CallAsync(TxnMethods.Read, new TxnReadRequest { Token = token, Ops = lists });
        Assert.Equal((127, true), (own.Results?.Count, own.ResultsFilteredByAcls));
        foreach (
            var rejected in new[]
            {
                await ApplyAsync(Management, lists),
                await ApplyAsync(token, [Kv(KvOp.Set, "k/0/0"), .. lists]),
            }
        )
        {
            Assert.Equal("Transaction reads the same keys too often", Assert.Single(rejected.Errors!).What);
        }
    }

    /// <summary>Bug: whether a transaction with a write was rejected showed the lengths of hidden values.</summary>
    [Fact]
    public async Task Limits_of_a_transaction_do_not_depend_on_hidden_records()
    {
        var large = new DirEntry { Key = "vault", Value = new byte[450_000] };
        var tagged = new NodeService { Service = "db", Tags = [new string('t', 450_000)] };
        await ApplyAsync(
            Management,
            new TxnOp
            {
                KV = new TxnKvOp { Verb = KvOp.Set, Entry = large },
            }
        );
        await _server.CallAsync(CatalogMethods.Register, Hidden with { Token = Management, Service = tagged });
        var token = await TokenAsync("""key "mine" { policy = "write" }""");
        var check = new HealthCheck
        {
            Node = "hidden",
            CheckID = "d",
            ServiceID = "db",
        };
        var set = Kv(KvOp.Set, "mine");
        // The state ignores the second member of an operation, so it needs no permission.
        var withCheck = set with
        {
            Check = new TxnCheckOp { Verb = TxnVerb.Set, Check = check },
        };
        var get = new TxnOp
        {
            Check = new TxnCheckOp { Verb = TxnVerb.Get, Check = check with { CheckID = "c" } },
        };

        Assert.Null((await ApplyAsync(token, [set, .. Enumerable.Repeat(Kv(KvOp.Get, "vault"), 30)])).Errors);
        Assert.Null((await ApplyAsync(token, [.. Enumerable.Repeat(withCheck, 30)])).Errors);
        Assert.Null((await ApplyAsync(token, [set, .. Enumerable.Repeat(get, 30)])).Errors);
    }

    [Fact]
    public async Task Permission_for_a_name_in_different_case_does_not_apply_to_the_stored_record()
    {
        var token = await TokenAsync(
            """
            node "HIDDEN" { policy = "write" }
            session "HIDDEN" { policy = "write" }
            service "WEB" { policy = "read" }
            """
        );
        var defaults = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "web" });
        await _server.CallAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(defaults) { Token = Management });
        var session = await _server.CallAsync(
            SessionMethods.Apply,
            new SessionRequest
            {
                Token = Management,
                Op = SessionOp.Create,
                Session = new Session { Node = "HIDDEN" },
            }
        );
        var place = new CoordinateUpdateRequest
        {
            Token = token,
            Node = "HIDDEN",
            Coord = new() { Vec = [.. new double[8]] },
        };
        var destroy = new TxnSessionOp
        {
            Verb = TxnVerb.Delete,
            Session = new Session { ID = session },
        };

        string?[] errors =
        [
            (await _server.TryAsync(CoordinateMethods.Update, place)).Error?.Text,
            (await ApplyAsync(token, new TxnOp { Session = destroy })).Errors?[0].What,
            (
                await _server.TryAsync(
                    ConfigEntryMethods.ResolveServiceConfig,
                    new ServiceConfigRequest { Token = token, Name = "WEB" }
                )
            )
                .Error
                ?.Text,
            (
                await _server.TryAsync(
                    DiscoveryChainMethods.Get,
                    new DiscoveryChainRequest { Token = token, Name = "WEB" }
                )
            )
                .Error
                ?.Text,
        ];

        Assert.All(errors, static error => Assert.StartsWith("Permission denied", error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("api", null)]
    [InlineData("db", "db")]
    [InlineData("SECRET", "secret")]
    public async Task Entry_that_routes_to_a_service_needs_the_permission_to_read_it(string target, string? denied)
    {
        var token = await TokenAsync(
            """
            service "web" { policy = "write" }
            service "api" { policy = "read" }
            service "SECRET" { policy = "read" }
            """
        );
        await _server.CallAsync(ConfigEntryMethods.Apply, Write(new() { Name = "secret" }) with { Token = Management });

        var redirect = Write(
            new()
            {
                Name = "web",
                Redirect = new() { Service = target },
            }
        );
        var result = await _server.TryAsync(ConfigEntryMethods.Apply, redirect with { Token = token });

        Assert.Equal(
            denied is null ? null : $"'service:read' on \"{denied}\"",
            result.Error?.Text.Split("lacks permission ")[^1]
        );

        static ConfigEntryRequest Write(ServiceResolver resolver) => new(ConfigEntry.Create(resolver.Kind, resolver));
    }

    /// <summary>Bug: the check was listed among those of the service.</summary>
    [Fact]
    public async Task Node_check_that_sets_ServiceName_needs_permission_for_that_service()
    {
        var request = Hidden with { Token = await TokenAsync("""node "hidden" { policy = "write" }""") };
        var check = new HealthCheck { CheckID = "x", ServiceName = "db" };

        var result = await _server.TryAsync(CatalogMethods.Register, request with { Check = check });

        Assert.Equal(RpcErrorKind.PermissionDenied, result.Error?.Kind);
        await _server.CallAsync(CatalogMethods.Register, request with { Token = Management, Check = check });
        await _server.CallAsync(CatalogMethods.Register, request with { Check = check with { ServiceName = "" } });
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.NegativeInfinity)]
    public async Task NaN_and_infinity_are_rejected_in_requests_and_written_as_null_in_JSON_if_already_stored(
        double number
    )
    {
        var config = new SortedList<string, object?> { ["a"] = new List<object?> { number } };
        var service = new NodeService
        {
            Service = "web",
            Proxy = new ConnectProxyConfig { Config = config },
        };

        var result = await _server.TryAsync(
            CatalogMethods.Register,
            Hidden with
            {
                Token = Management,
                Service = service,
            }
        );

        Assert.Equal("The request has a number that is infinite or NaN", result.Error?.Text);
        var json = new ArrayBufferWriter<byte>();
        await using (var writer = new Utf8JsonWriter(json))
        {
            JsonWrite.Dynamic(writer, config);
        }

        Assert.Equal("""{"a":[null]}""", Encoding.UTF8.GetString(json.WrittenSpan));
    }

    [Theory]
    [InlineData("OIDCClientSecret")]
    [InlineData("oidcclientsecret")]
    [InlineData("ServiceAccountJWT")]
    public void Credential_of_an_auth_method_is_shown_only_to_callers_that_may_see_tokens(string key)
    {
        var method = new AclAuthMethod
        {
            Config = new SortedList<string, object?> { [key] = "secret", ["Host"] = "h" },
        };
        Assert.True(PolicyParser.TryParse("acl = \"read\"", out var rules, out _));

        var seen = AuthMethodHandlers.AsSeen(method, new Authorizer(new RuleSet(rules, allowsByDefault: false), "a"));

        Assert.Equal([AclToken.HiddenSecret, "h"], [seen?.Config?[key], seen?.Config?["Host"]]);
        Assert.Same(method, AuthMethodHandlers.AsSeen(method, Authorizer.ManageAll));
    }

    /// <summary>Bug: permissions were checked against a state that did not have the registration yet.</summary>
    [Fact]
    public async Task Transaction_that_races_with_a_registration_cannot_change_an_instance_of_another_service()
    {
        var web = await TokenAsync("""service "web" { policy = "write" }""");
        for (var i = 0; i < 20; i++)
        {
            var db = new NodeService { ID = $"db{i}", Service = "db" };
            var check = new HealthCheck
            {
                Node = Hidden.Node,
                CheckID = $"x{i}",
                ServiceID = db.ID,
                ServiceName = "web",
            };
            var attack =
                i % 2 == 0
                    ? new TxnOp
                    {
                        Service = new()
                        {
                            Verb = TxnVerb.Delete,
                            Node = Hidden.Node,
                            Service = db with { Service = "web" },
                        },
                    }
                    : new TxnOp
                    {
                        Check = new() { Verb = TxnVerb.Set, Check = check },
                    };

            var registering = _server.CallAsync(
                CatalogMethods.Register,
                Hidden with
                {
                    Token = Management,
                    Service = db,
                }
            );
            await _server.TryAsync(TxnMethods.Apply, new TxnRequest { Token = web, Ops = [attack] });
            await registering;
        }

        var request = new ServiceSpecificRequest { ServiceName = "db", Token = Management };
        var instances = (await _server.CallAsync(HealthMethods.ServiceNodes, request)).Nodes ?? [];
        Assert.Equal(20, instances.Count(static it => it.Checks is null or []));
    }

    /// <summary>
    /// Bug: each proxy got the settings of 20,000 upstreams before permissions were applied, and the sum had no limit.
    /// </summary>
    [Fact]
    public async Task Central_settings_are_merged_only_into_readable_proxies_and_within_a_limit()
    {
        var defaults = new ServiceDefaults
        {
            Kind = ConfigEntryKinds.ServiceDefaults,
            Name = "api",
            Mode = CentralConfig.Transparent,
            UpstreamConfig = new()
            {
                Defaults = new() { EnvoyListenerJson = new string('x', 100_000) },
                Overrides = [.. Enumerable.Range(0, 30).Select(static it => new UpstreamConfig { Name = $"u{it}" })],
            },
        };
        await _server.CallAsync(
            ConfigEntryMethods.Apply,
            new ConfigEntryRequest(ConfigEntry.Create(defaults.Kind, defaults)) { Token = Management }
        );
        var proxy = new NodeService
        {
            Kind = ServiceKinds.ConnectProxy,
            Service = "proxy",
            Port = 1,
            Proxy = new() { DestinationServiceName = "api" },
        };
        for (var i = 0; i < 4; i++)
        {
            await _server.CallAsync(
                CatalogMethods.Register,
                Hidden with
                {
                    Token = Management,
                    Service = proxy with { ID = $"p{i}" },
                }
            );
        }

        var request = new ServiceSpecificRequest { ServiceName = "proxy", MergeCentralConfig = true };
        var ofNode = new NodeSpecificRequest { Node = Hidden.Node, MergeCentralConfig = true };
        Assert.All(await ErrorsAsync(""), Assert.Null);
        Assert.All(
            await ErrorsAsync(Management),
            static it => Assert.Equal("The central settings of these proxies are longer than 8388608 bytes in sum", it)
        );

        async Task<string?[]> ErrorsAsync(string token) =>
            [
                (await _server.TryAsync(HealthMethods.ServiceNodes, request with { Token = token })).Error?.Text,
                (await _server.TryAsync(CatalogMethods.ServiceNodes, request with { Token = token })).Error?.Text,
                (await _server.TryAsync(CatalogMethods.NodeServiceList, ofNode with { Token = token })).Error?.Text,
            ];
    }

    private static SortedList<string, string> Rack(string name) => new() { ["rack"] = name };

    private static TxnOp Kv(string verb, string key) =>
        new()
        {
            KV = new TxnKvOp
            {
                Verb = verb,
                Entry = new DirEntry { Key = key },
            },
        };

    private Task<TxnResponse> ApplyAsync(string token, params TxnOp[] operations) =>
        _server.CallAsync(TxnMethods.Apply, new TxnRequest { Token = token, Ops = operations });

    private async Task<ulong> LastIndexAsync() =>
        (await ApplyAsync(Management, Kv(KvOp.Set, "index"))).Results![0].KV!.ModifyIndex;

    private async Task<RpcError?> CreateQueryAsync(string session, string service)
    {
        var query = new PreparedQuery
        {
            Session = session,
            Service = new ServiceQuery { Service = service },
        };
        return (
            await _server.TryAsync(
                PreparedQueryMethods.Apply,
                new PreparedQueryRequest { Op = PreparedQueryOp.Create, Query = query }
            )
        ).Error;
    }

    private async Task<string> TokenAsync(string rules)
    {
        var policy = await _server.CallAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Management,
                Policy = new AclPolicy { Name = "p", Rules = rules },
            }
        );
        var token = new AclToken { Policies = [new AclLink { ID = policy.ID }] };
        return (
            await _server.CallAsync(
                AclMethods.TokenSet,
                new AclTokenSetRequest
                {
                    Token = Management,
                    Create = true,
                    AclToken = token,
                }
            )
        ).SecretID;
    }
}
