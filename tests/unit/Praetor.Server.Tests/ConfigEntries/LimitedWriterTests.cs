using System.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Tests.Running;
using Xunit;
using static Praetor.Server.Tests.Running.MeshCalls;

namespace Praetor.Server.Tests.ConfigEntries;

/// <summary>
/// What the token of one service can make the servers store, compute and tell. The server announces itself as Consul
/// 1.16.
/// </summary>
public sealed class LimitedWriterTests : IAsyncLifetime
{
    private const string Root = "11111111-2222-4333-8444-555555555555";
    private const string Lua =
        "'EnvoyExtensions':[{'Name':'builtin/lua','Arguments':{'Listener':'inbound','Script':'x'}}]";

    private static readonly string Overrides = string.Join(
        ',',
        Enumerable.Range(0, 400).Select(static n => $"{{'Name':'upstream-{n}'}}")
    );

    private RunningServer _server = null!; // Set by InitializeAsync.
    private string _web = "";

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartAsConsulAsync(
            RunningServer.WithMesh with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Root,
                },
                RpcHoldTimeout = TimeSpan.FromSeconds(60),
            }
        );
        const string Rules =
            """service_prefix "web" { policy = "write" intentions = "write" } node "n" { policy = "write" }""";
        var policy = await _server.CallAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Root,
                Policy = new() { Name = "web", Rules = Rules },
            }
        );
        var token = new AclToken { Policies = [new() { ID = policy.ID }] };
        _web = (
            await _server.CallAsync(
                AclMethods.TokenSet,
                new AclTokenSetRequest
                {
                    Token = Root,
                    Create = true,
                    AclToken = token,
                }
            )
        ).SecretID;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Bug: 300 KB of empty records cost the leader 3 s and 600 MiB before the size was checked.</summary>
    [Theory]
    [InlineData(0x80)]
    [InlineData(0xc0)]
    [InlineData(0xa0)]
    public async Task Entry_of_many_empty_records_is_rejected_before_it_is_decoded(byte emptyValue)
    {
        byte[] fields =
        [
            0x82,
            0xa4,
            .. "Name"u8,
            0xa3,
            .. "web"u8,
            0xa6,
            .. "Routes"u8,
            0xdc,
            0xff,
            0xff,
            .. Enumerable.Repeat(emptyValue, 0xffff),
        ];
        var entry = new ConfigEntry(ConfigEntryKinds.ServiceRouter, EncodedRecord.Decode(fields));

        Assert.Equal(
            "The entry has more than 25000 records, which needs mesh:write",
            (await _server.TryWriteAsync(entry, _web))?.Text
        );
    }

    /// <summary>Bug: these two ways passed the count of records, and cost the leader seconds.</summary>
    [Fact]
    public async Task Record_count_limit_also_applies_to_map_values_and_intention_permissions()
    {
        var keys = Enumerable
            .Range(0, 0x7000)
            .SelectMany(static n =>
                (byte[])[0xa3, (byte)(0x40 + (n >> 10)), (byte)(0x40 + ((n >> 5) & 31)), (byte)(0x40 + (n & 31)), 0xc0]
            );
        byte[] fields = [0x82, 0xa4, .. "Name"u8, 0xa3, .. "web"u8, 0xa7, .. "Subsets"u8, 0xde, 0x70, 0x00, .. keys];
        var entry = new ConfigEntry(ConfigEntryKinds.ServiceResolver, EncodedRecord.Decode(fields));

        var ofMap = await _server.TryWriteAsync(entry, _web);
        var ofIntention = await UpsertAsync(
            new() { SourceName = "a", Permissions = [.. Enumerable.Repeat(new PermissionRule(), 25_001)] }
        );

        Assert.Contains("more than 25000 records", ofMap?.Text, StringComparison.Ordinal);
        Assert.Contains("more than 25000 records", ofIntention?.Text, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: it could, and then got a share of the traffic that other services sent to other datacenters and peers.
    /// </summary>
    [Fact]
    public async Task Service_cannot_register_as_a_mesh_gateway()
    {
        var request = new RegisterRequest
        {
            Node = "n",
            Address = "10.0.0.1",
            Service = new()
            {
                Kind = ServiceKinds.MeshGateway,
                Service = "web",
                Port = 1,
            },
        };

        var rejected = await _server.TryAsync(CatalogMethods.Register, request with { Token = _web });

        Assert.Contains("lacks permission 'mesh:write'", rejected.Error?.Text, StringComparison.Ordinal);
        await _server.CallAsync(CatalogMethods.Register, request with { Token = Root });
    }

    /// <summary>
    /// Bug: an entry grew to 30 MB by single intentions, and each later one took every server two seconds.
    /// </summary>
    [Fact]
    public async Task Entry_does_not_grow_beyond_its_limit_by_concurrent_intentions()
    {
        await _server.WriteAsync("service-defaults", "web", "'Protocol':'http'", _web);
        PermissionRule[] large =
        [
            new()
            {
                Action = "deny",
                Http = new() { PathExact = "/" + new string('x', 400_000) },
            },
        ];

        var results = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(n => UpsertAsync(new() { SourceName = $"s{n}", Permissions = large }))
        );

        Assert.Equal(2, results.Count(static error => error is null));
        Assert.Equal(
            2,
            results.Count(static error =>
                error?.Text.StartsWith("The entry would be larger", StringComparison.Ordinal) == true
            )
        );
    }

    /// <summary>Bug: rejected changes stood in the log, and cost each restart their time again.</summary>
    [Fact]
    public async Task Changes_that_the_state_machine_would_reject_do_not_reach_the_Raft_log()
    {
        var before = await LastIndexAsync();
        for (var round = 0; round < 50; round++)
        {
            Assert.Equal(
                "Sources[0].Action must be set to 'allow' or 'deny'",
                (await UpsertAsync(new() { SourceName = "a" }))?.Text
            );
            Assert.Contains(
                "does not permit advanced routing",
                (await _server.TryWriteAsync(Entry("service-router", "web"), _web))?.Text,
                StringComparison.Ordinal
            );
        }

        // A new leader writes a few entries of its own meanwhile.
        Assert.InRange(await LastIndexAsync(), before, before + 40);
    }

    /// <summary>Bug: 450 KB of an entry became 2 GB in a list of intentions.</summary>
    [Fact]
    public async Task Size_limit_counts_intention_metadata_once_for_each_source()
    {
        var meta = string.Join(',', Enumerable.Range(0, 64).Select(static n => $"'{n}':'{new string('v', 500)}'"));
        var sources = string.Join(
            ',',
            Enumerable.Range(0, 100).Select(static n => $"{{'Name':'s{n}','Action':'deny'}}")
        );
        var entry = Entry("service-intentions", "web", $"'Meta':{{{meta}}},'Sources':[{sources}]");
        var match = new IntentionQueryMatch
        {
            Type = "destination",
            Entries = [.. Enumerable.Repeat(new IntentionMatchEntry { Name = "web" }, 64)],
        };

        Assert.StartsWith(
            "JWT and Meta, repeated",
            (await _server.TryWriteAsync(entry, _web))?.Text,
            StringComparison.Ordinal
        );
        Assert.Null(await _server.TryWriteAsync(entry, Root));
        Assert.StartsWith(
            "The intentions are longer",
            (await _server.TryAsync(IntentionMethods.Match, new() { Token = _web, Match = match })).Error?.Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: 403 and 404 told a caller without permissions which intentions exist.</summary>
    [Fact]
    public async Task Read_by_names_does_not_tell_whether_a_hidden_intention_exists()
    {
        await _server.WriteAsync("service-intentions", "db", "'Sources':[{'Name':'a','Action':'deny'}]", Root);
        await _server.WriteAsync("service-intentions", "WEB", "'Sources':[{'Name':'a','Action':'deny'}]", Root);

        Assert.Equal(await ReadAsync(("b", "db")), await ReadAsync(("a", "db")));
        Assert.Equal(await ReadAsync(("b", "web")), await ReadAsync(("a", "web")));

        async Task<RpcError?> ReadAsync((string Source, string Destination) ends) =>
            (
                await _server.TryAsync(
                    IntentionMethods.Get,
                    new()
                    {
                        Token = _web,
                        Exact = new() { SourceName = ends.Source, DestinationName = ends.Destination },
                    }
                )
            ).Error;
    }

    /// <summary>
    /// Bug: the permission was checked for the first name, and the decoded entry, also on a server of Consul, had the
    /// second.
    /// </summary>
    [Fact]
    public async Task Entry_with_two_names_is_rejected()
    {
        var once = Entry("service-intentions", "web", "'Sources':[{'Name':'a','Action':'allow'}]")
            .Content.Encoded.ToArray();
        byte[] twice = [(byte)(once[0] + 1), .. once[1..], 0xa4, .. "Name"u8, 0xa5, .. "vault"u8];

        Assert.Equal(
            "The entry has a key twice",
            (await _server.TryWriteAsync(new("service-intentions", EncodedRecord.Decode(twice)), _web))?.Text
        );
    }

    /// <summary>
    /// Bug: it was stored, and every listing of its kind then failed with status 500, or showed it under another name.
    /// </summary>
    [Theory]
    [InlineData("LastTransitionTime", "a178")]
    [InlineData("TTL", "cfffffffffffffffff")]
    [InlineData("Other", "810101")]
    [InlineData("name", "a26462")]
    public async Task Unknown_field_is_rejected_unless_it_is_empty(string name, string value)
    {
        var entry = Entry("service-defaults", "web");
        var content = entry.Content.WithEncoded(Encoding.UTF8.GetBytes(name), Convert.FromHexString(value));

        Assert.Contains(
            "does not know",
            (await _server.TryWriteAsync(entry with { Content = content }, _web))?.Text,
            StringComparison.Ordinal
        );
        Assert.Null(
            await _server.TryWriteAsync(entry with { Content = content.WithNil(Encoding.UTF8.GetBytes(name)) }, _web)
        );
    }

    /// <summary>Bug: only the top level was checked, and a later version would have obeyed the stored field.</summary>
    [Theory]
    [InlineData("service-defaults", "'MeshGateway':{'Mode':'local'}", "MeshGateway")]
    [InlineData("service-defaults", "'UpstreamConfig':{'Defaults':{'Protocol':'http'}}", "UpstreamConfig.Defaults")]
    [InlineData("service-resolver", "'Subsets':{'v1':{'OnlyPassing':true}}", "Subsets.v1")]
    [InlineData(
        "service-defaults",
        "'Expose':{'Paths':[{'Path':'/a','LocalPathPort':1,'ListenerPort':2}]}",
        "Expose.Paths[]"
    )]
    public async Task Nested_unknown_field_needs_mesh_write_unless_it_is_empty(string kind, string fields, string path)
    {
        var entry = Entry(kind, "web", fields);

        Assert.Contains(
            "does not know",
            (await _server.TryWriteAsync(With("x"), _web))?.Text,
            StringComparison.Ordinal
        );
        Assert.Null(await _server.TryWriteAsync(With(""), _web));
        Assert.Null(await _server.TryWriteAsync(With("x"), Root));

        ConfigEntry With(string value) => entry with { Content = Add(entry.Content, path.Split('.'), value) };

        static EncodedRecord Add(EncodedRecord record, string[] steps, string value)
        {
            if (steps is not [var step, .. var rest])
            {
                return record.With("Later"u8, value);
            }

            var name = Encoding.UTF8.GetBytes(step.TrimEnd('[', ']'));
            return step.EndsWith(']')
                ? record.With(name, [.. record.Records(name).Select(it => Add(it, rest, value))])
                : record.WithEncoded(name, Add(record.Record(name) ?? EncodedRecord.Empty, rest, value).Encoded);
        }
    }

    [Theory]
    [InlineData("service-defaults", "'ExternalSNI':'LONG'")]
    [InlineData("service-router", "'Routes':[{'Destination':{'Namespace':'LONG'}}]")]
    [InlineData("service-splitter", "'Splits':[{'Weight':100,'Service':'webLONG'}]")]
    [InlineData("service-resolver", "'Redirect':{'Datacenter':'LONG'}")]
    [InlineData("service-resolver", "'Failover':{'*':{'Targets':[{'Peer':'LONG'}]}}")]
    [InlineData("service-intentions", "'Sources':[{'Name':'LONG','Action':'deny'}]")]
    public async Task Names_within_an_entry_are_limited(string kind, string fields)
    {
        var entry = Entry(kind, "web", fields.Replace("LONG", new string('x', 1025), StringComparison.Ordinal));

        Assert.Equal("A name in the entry is longer than 1024 bytes", (await _server.TryWriteAsync(entry, _web))?.Text);
    }

    /// <summary>
    /// Bug: 300 subsets with regular expressions cost a server a minute for each change of the instances.
    /// </summary>
    [Theory]
    [InlineData("", 0, 128)]
    [InlineData("Service.ID == a", 0, 128)]
    [InlineData("Service.ID == a", 1024, 16)]
    [InlineData("Service.ID matches a", 0, 16)]
    public async Task Subset_filters_of_a_resolver_share_one_total_limit(string filter, int padding, int max)
    {
        Assert.Null(await WriteAsync(max, _web));
        Assert.StartsWith("The resolver would have", (await WriteAsync(max + 1, _web))?.Text, StringComparison.Ordinal);
        Assert.Null(await WriteAsync(max + 2, Root));
        Assert.Null(await WriteAsync(max + 1, _web));

        Task<RpcError?> WriteAsync(int count, string token)
        {
            var subsets = Enumerable
                .Range(0, count)
                .Select(n => $"'s{n}':{{'Filter':'{filter}{new string('a', padding)}'}}");
            return _server.TryWriteAsync(
                Entry("service-resolver", "web", $"'Subsets':{{{string.Join(',', subsets)}}}"),
                token
            );
        }
    }

    /// <summary>Bug: an entry of 16 KB added 4 MiB to each sidecar of its service.</summary>
    [Theory]
    [InlineData("'UpstreamConfig':{'Defaults':{'Protocol':'LONG'}}", 1000, "each upstream")]
    [InlineData("'UpstreamConfig':{'Overrides':[{'Name':'db','Protocol':'LONG'}]}", 1000, "each upstream")]
    [InlineData("'UpstreamConfig':{'Defaults':{'Protocol':'LONG'},'Overrides':[MANY]}", 600, "each proxy")]
    [InlineData("'Expose':{'Paths':[{'Path':'/LONG','ListenerPort':2,'LocalPathPort':1}]}", 270_000, "each proxy")]
    public async Task Size_of_the_defaults_that_are_merged_into_a_proxy_is_limited(
        string fields,
        int length,
        string where
    )
    {
        var entry = Entry(
            "service-defaults",
            "web",
            fields
                .Replace("LONG", new string('x', length), StringComparison.Ordinal)
                .Replace("MANY", Overrides, StringComparison.Ordinal)
        );

        Assert.Contains(where, (await _server.TryWriteAsync(entry, _web))?.Text, StringComparison.Ordinal);
        Assert.Null(await _server.TryWriteAsync(entry, Root));
        Assert.Null(await _server.TryWriteAsync(entry, _web));
    }

    [Fact]
    public async Task Defaults_with_all_settings_and_400_overrides_fit()
    {
        const string All = """
            'Protocol':'http2','ConnectTimeoutMs':90000,'MeshGateway':{'Mode':'remote'},'BalanceOutboundConnections':'exact_balance',
            'Limits':{'MaxConnections':90000},'PassiveHealthCheck':{'Interval':'10s','BaseEjectionTime':'30s'}
            """;
        var entry = Entry(
            "service-defaults",
            "web",
            $"'UpstreamConfig':{{'Defaults':{{{All}}},'Overrides':[{{'Name':'db',{All}}},{Overrides}]}}"
        );

        Assert.Null(await _server.TryWriteAsync(entry, _web));
    }

    /// <summary>
    /// Bug: a service of an unknown kind named any destination, and a read with merge-central-config showed the
    /// defaults of that service.
    /// </summary>
    [Theory]
    [InlineData("Terminating-Gateway")]
    [InlineData("Connect-Proxy")]
    public async Task Any_service_kind_with_a_proxy_destination_needs_permission_for_that_destination(string kind)
    {
        Assert.Null(await RegisterAsync(BuildProxy("web") with { Kind = kind }));
        Assert.Contains(
            "\"db\"",
            (await RegisterAsync(BuildProxy("db") with { Kind = kind, Service = "web" }))?.Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: a service's token had Envoy append a text of its choice to any file.</summary>
    [Fact]
    public async Task File_of_an_access_log_needs_mesh_write_unless_the_defaults_name_it()
    {
        var proxy = BuildProxy("web");
        await _server.WriteAsync(
            "proxy-defaults",
            "global",
            "'AccessLogs':{'Type':'file','Path':'/var/log/envoy'}",
            Root
        );

        Assert.Null(await LoggingToAsync("/var/log/envoy"));
        Assert.Contains("'mesh:write'", (await LoggingToAsync("/etc/crontab"))?.Text, StringComparison.Ordinal);

        async Task<RpcError?> LoggingToAsync(string path) =>
            await RegisterAsync(
                proxy with
                {
                    Proxy = proxy.Proxy with
                    {
                        AccessLogs = new() { Type = "file", Path = path },
                    },
                }
            );
    }

    [Theory]
    [InlineData(Lua)]
    [InlineData("'upstream_config':{'defaults':{'ENVOY_CLUSTER_JSON':'{}'}}")]
    public async Task Custom_Envoy_code_in_a_config_entry_needs_mesh_write(string fields)
    {
        var entry = Entry("service-defaults", "web", fields);

        Assert.Contains("'mesh:write'", (await _server.TryWriteAsync(entry, _web))?.Text, StringComparison.Ordinal);
        Assert.Null(await _server.TryWriteAsync(entry, Root));
    }

    [Theory]
    [InlineData("envoy_public_listener_json")]
    [InlineData("Envoy_Local_Cluster_J\u017fON")]
    public async Task Envoy_escape_hatch_needs_mesh_write_in_both_Register_and_Txn(string key)
    {
        var config = new SortedList<string, object?> { [key] = "{}" };
        var proxy = BuildProxy("web");
        var own = proxy with { Proxy = proxy.Proxy with { Config = config } };
        var upstream = proxy with
        {
            Proxy = proxy.Proxy with
            {
                Upstreams =
                [
                    new()
                    {
                        DestinationName = "db",
                        LocalBindPort = 1,
                        Config = config,
                    },
                ],
            },
        };
        Assert.Null(await RegisterAsync(proxy));

        var txn = await _server.CallAsync(
            TxnMethods.Apply,
            new()
            {
                Token = _web,
                Ops =
                [
                    new()
                    {
                        Service = new()
                        {
                            Verb = TxnVerb.Set,
                            Node = "n",
                            Service = own,
                        },
                    },
                ],
            }
        );

        Assert.Contains("'mesh:write'", txn.Errors?[0].What, StringComparison.Ordinal);
        Assert.Contains("'mesh:write'", (await RegisterAsync(own))?.Text, StringComparison.Ordinal);
        Assert.Contains("'mesh:write'", (await RegisterAsync(upstream))?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Service_token_may_register_an_Envoy_extension_only_if_it_comes_from_a_config_entry()
    {
        await _server.WriteAsync("service-defaults", "web", Lua, Root);
        var proxy = BuildProxy("web");
        var merged = CentralConfig.Merge(
            proxy.Proxy,
            await _server.CallAsync(ConfigEntryMethods.ResolveServiceConfig, new() { Token = _web, Name = "web" })
        );
        EnvoyExtension[] other =
        [
            new()
            {
                Name = "builtin/lua",
                Arguments = new SortedList<string, object?> { ["Script"] = "y" },
            },
        ];

        Assert.Null(await RegisterAsync(proxy with { Proxy = merged }));
        Assert.NotNull(await RegisterAsync(proxy with { Proxy = merged with { EnvoyExtensions = other } }));
    }

    [Fact]
    public async Task Fields_that_Consul_lacks_are_rejected_while_the_cluster_has_a_Consul_server()
    {
        await _server.WriteAsync("service-defaults", "web", "'Protocol':'http'", _web);
        PermissionRule[] contains =
        [
            new()
            {
                Action = "deny",
                Http = new() { Header = [new() { Name = "h", Contains = "x" }] },
            },
        ];

        Assert.Contains(
            "uses MaxRequestHeadersKB, which needs cluster version 1",
            (await _server.TryWriteAsync(Entry("service-defaults", "web", "'MaxRequestHeadersKB':96"), Root))?.Text,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "uses Contains,",
            (await UpsertAsync(new() { SourceName = "a", Permissions = contains }))?.Text,
            StringComparison.Ordinal
        );
        Assert.Empty((await _server.CallAsync(VerificationMethods.DowngradeReport, new() { Token = Root })).Obstacles!); // A server always lists.
    }

    private async Task<RpcError?> UpsertAsync(Intention intention) =>
        (
            await _server.TryAsync(
                IntentionMethods.Apply,
                new()
                {
                    Token = _web,
                    Op = IntentionRequest.Upsert,
                    Intention = new(intention with { DestinationName = "web" }),
                }
            )
        ).Error;

    private async Task<RpcError?> RegisterAsync(NodeService service) =>
        (
            await _server.TryAsync(
                CatalogMethods.Register,
                new()
                {
                    Token = _web,
                    Node = "n",
                    Address = "10.0.0.1",
                    Service = service,
                }
            )
        ).Error;

    private async Task<ulong> LastIndexAsync() =>
        (
            await _server.CallAsync(
                AclMethods.PolicySet,
                new()
                {
                    Token = Root,
                    Policy = new() { Name = $"p{Guid.NewGuid():N}" },
                }
            )
        ).CreateIndex;
}
