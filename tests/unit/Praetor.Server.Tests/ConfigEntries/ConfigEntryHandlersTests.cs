using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;
using Praetor.Model.Encoded;
using Praetor.Model.Json;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.ConfigEntries;

public sealed class ConfigEntryHandlersTests
{
    /// <summary>
    /// The entries of the cluster that the captures come from, and what its agent had on disk for the proxy of web.
    /// </summary>
    private static readonly string[] Captured =
    [
        """{"Kind":"proxy-defaults","Name":"global","Config":{"local_connect_timeout_ms":1000},"MeshGateway":{"Mode":"local"},"TransparentProxy":{"OutboundListenerPort":15001}}""",
        """{"Kind":"service-defaults","Name":"web","Protocol":"http","MaxInboundConnections":100,"LocalConnectTimeoutMs":500,"LocalRequestTimeoutMs":600,"BalanceInboundConnections":"exact_balance","UpstreamConfig":{"Defaults":{"ConnectTimeoutMs":1000,"Limits":{"MaxConnections":5,"MaxPendingRequests":6,"MaxConcurrentRequests":7},"MeshGateway":{"Mode":"local"}},"Overrides":[{"Name":"api","PassiveHealthCheck":{"Interval":"10s","MaxFailures":3,"EnforcingConsecutive5xx":50,"MaxEjectionPercent":20,"BaseEjectionTime":"30s"}}]},"Meta":{"owner":"team"}}""",
        """{"Kind":"service-defaults","Name":"api","Protocol":"http"}""",
        """{"Kind":"service-defaults","Name":"db","Protocol":"tcp","MeshGateway":{"Mode":"remote"},"Mode":"transparent","TransparentProxy":{"DialedDirectly":true}}""",
    ];

    private const string CapturedWeb =
        """{"ProxyConfig":{"balance_inbound_connections":"exact_balance","local_connect_timeout_ms":500,"local_request_timeout_ms":600,"max_inbound_connections":100,"protocol":"http"},"UpstreamConfigs":[{"Upstream":{"ServiceName":{"Name":"*"},"Peer":""},"Config":{"connect_timeout_ms":1000,"limits":{"MaxConcurrentRequests":7,"MaxConnections":5,"MaxPendingRequests":6},"mesh_gateway":{"Mode":"local"}}},{"Upstream":{"ServiceName":{"Name":"api"},"Peer":""},"Config":{"connect_timeout_ms":1000,"limits":{"MaxConcurrentRequests":7,"MaxConnections":5,"MaxPendingRequests":6},"mesh_gateway":{"Mode":"local"},"passive_health_check":{"BaseEjectionTime":30000000000,"EnforcingConsecutive5xx":50,"Interval":10000000000,"MaxEjectionPercent":20,"MaxFailures":3},"protocol":"http"}},{"Upstream":{"ServiceName":{"Name":"db"},"Peer":""},"Config":{"connect_timeout_ms":1000,"limits":{"MaxConcurrentRequests":7,"MaxConnections":5,"MaxPendingRequests":6},"mesh_gateway":{"Mode":"local"},"protocol":"tcp"}},{"Upstream":{"ServiceName":{"Name":"redis"},"Peer":"east"},"Config":{"connect_timeout_ms":1000,"limits":{"MaxConcurrentRequests":7,"MaxConnections":5,"MaxPendingRequests":6},"mesh_gateway":{"Mode":"local"}}}],"MeshGateway":{"Mode":"local"},"Expose":{},"TransparentProxy":{"OutboundListenerPort":15001},"Destination":{},"AccessLogs":{},"Meta":{"owner":"team"},""";

    private const string CapturedDb =
        """{"ProxyConfig":{"local_connect_timeout_ms":1000,"protocol":"tcp"},"UpstreamConfigs":[{"Upstream":{"ServiceName":{"Name":"*"},"Peer":""},"Config":{"mesh_gateway":{"Mode":"remote"}}}],"MeshGateway":{"Mode":"remote"},"Expose":{},"TransparentProxy":{"OutboundListenerPort":15001,"DialedDirectly":true},"Mode":"transparent","Destination":{},"AccessLogs":{},""";

    [Fact]
    public async Task Entry_that_cannot_be_rendered_is_rejected_and_a_stored_one_is_a_finding()
    {
        string? fault = null;
        await using var server = await RunningServer.StartAsync(_ => fault);
        Assert.True(
            await server.CallAsync(ConfigEntryMethods.Apply, Write("""{"Kind":"service-defaults","Name":"old"}"""))
        );
        fault = "Field: wrong";

        var write = await server.TryAsync(
            ConfigEntryMethods.Apply,
            Write("""{"Kind":"service-defaults","Name":"new"}""")
        );
        var reply = await server.CallAsync(FindingMethods.List, new());

        Assert.Equal("Proxies cannot use service-defaults \"new\": Field: wrong", write.Error?.Text);
        var finding = Assert.Single(reply.Findings ?? [], it => it.Kind == FindingKinds.InvalidEntry);
        Assert.Equal(
            ("Proxies cannot use a part of service-defaults \"old\"", fault),
            (finding.Problem, finding.Detail)
        );
    }

    [Fact]
    public async Task Configuration_of_a_proxy_is_resolved_as_Consul_does()
    {
        await using var server = await RunningServer.StartAsync();
        foreach (var text in Captured)
        {
            Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, Write(text)));
        }

        var web = new ServiceConfigRequest
        {
            Name = "web",
            UpstreamServiceNames = [Named("api", peer: ""), Named("db", peer: ""), Named("redis", "east")],
        };
        Assert.StartsWith(CapturedWeb, await ResolveAsync(web), StringComparison.Ordinal);
        Assert.StartsWith(
            CapturedDb,
            await ResolveAsync(new ServiceConfigRequest { Name = "db" }),
            StringComparison.Ordinal
        );

        async Task<string> ResolveAsync(ServiceConfigRequest request) =>
            Encoding.UTF8.GetString(
                GoJson.Encode(await server.CallAsync(ConfigEntryMethods.ResolveServiceConfig, request), GoJson.Compact)
            );
    }

    /// <summary>Bug: the error kept Kubernetes from deleting a custom resource of such a kind.</summary>
    [Theory]
    [InlineData("rate-limit")]
    [InlineData("control-plane-request-limit")]
    public async Task Config_entry_of_an_unsupported_kind_is_not_found(string kind)
    {
        await using var server = await RunningServer.StartAsync();

        Assert.Null((await server.CallAsync(ConfigEntryMethods.Get, new() { Kind = kind, Name = "global" })).Entry);
    }

    [Fact]
    public async Task Unchanged_config_entry_keeps_its_index_and_succeeds_even_with_a_wrong_CAS_index()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write("""{"Kind":"service-defaults","Name":"web","Protocol":"http"}""");
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write));
        var before = await GetAsync(server, "web");

        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write));
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write with { Op = ConfigEntryOp.UpsertCas }));

        Assert.Equal(before.Index, (await GetAsync(server, "web")).Index);
    }

    [Fact]
    public async Task Check_and_set_compares_the_modify_index()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(
            ConfigEntryMethods.Apply,
            Write("""{"Kind":"service-defaults","Name":"web","Protocol":"http"}""")
        );
        var index = (await GetAsync(server, "web")).Entry?.Content.ModifyIndex ?? 0;
        var change = Write("""{"Kind":"service-defaults","Name":"web","Protocol":"grpc"}""", ConfigEntryOp.UpsertCas);

        Assert.False(await server.CallAsync(ConfigEntryMethods.Apply, At(change, index + 1)));
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, At(change, index)));

        var deletion = At(change, index) with { Op = ConfigEntryOp.DeleteCas };
        Assert.False((await server.CallAsync(ConfigEntryMethods.Delete, deletion)).Deleted);
    }

    [Theory]
    [InlineData("")]
    [InlineData(ConfigEntryOp.Delete)]
    [InlineData(ConfigEntryOp.UpsertWithStatusCas)]
    public async Task Apply_treats_an_unexpected_operation_as_an_upsert(string op)
    {
        await using var server = await RunningServer.StartAsync();
        var write = At(Write("""{"Kind":"service-defaults","Name":"web"}""", op), 7);
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write));
        Assert.NotNull((await GetAsync(server, "web")).Entry);
    }

    /// <summary>
    /// In the log, the condition would fail; and a server of Consul would stop at a kind that it does not know.
    /// </summary>
    [Theory]
    [InlineData(ConfigEntryKinds.ServiceDefaults)]
    [InlineData("nope")]
    public async Task Deleting_an_absent_entry_succeeds_whatever_the_condition_is(string kind)
    {
        await using var server = await RunningServer.StartAsync();
        var entry = new ConfigEntry(kind, EncodedRecord.Empty.With("Name"u8, "web"));
        var deletion = At(new ConfigEntryRequest(entry, ConfigEntryOp.DeleteCas), 7);
        Assert.True((await server.CallAsync(ConfigEntryMethods.Delete, deletion)).Deleted);
    }

    [Fact]
    public async Task Deletion_is_validated_against_dependent_config_entries_even_if_the_name_differs_in_case()
    {
        await using var server = await RunningServer.StartAsync();
        await server.WriteAsync("service-defaults", "web", "'Protocol':'http'");
        await server.WriteAsync("service-defaults", "db", "'Protocol':'http'");
        await server.WriteAsync("service-router", "web", "'Routes':[{'Destination':{'Service':'db'}}]");

        var deletion = Write("""{"Kind":"service-defaults","Name":"DB"}""", ConfigEntryOp.Delete);
        var result = await server.TryAsync(ConfigEntryMethods.Delete, deletion);

        Assert.Contains("inconsistent protocols", result.Error?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Protocol_given_as_a_map_is_rejected()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write("""{"Kind":"proxy-defaults","Config":{"protocol":{"a":"b"}}}""");
        Assert.EndsWith(
            "unconvertible type 'map[string]interface {}', value: 'map[a:b]'",
            (await server.TryAsync(ConfigEntryMethods.Apply, write)).Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Entry_with_the_Lambda_extension_is_stored()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write(
            """{"Kind":"service-defaults","Name":"f","EnvoyExtensions":[{"Name":"builtin/aws/lambda","Arguments":{"arn":"arn:aws:lambda:x"}}]}"""
        );
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write));
    }

    [Fact]
    public async Task Lua_needs_no_proxy_type_and_takes_arguments_in_any_case()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write(
            """{"Kind":"proxy-defaults","EnvoyExtensions":[{"Name":"builtin/lua","Arguments":{"listener":"inbound","script":"x=1"}}]}"""
        );
        Assert.True(await server.CallAsync(ConfigEntryMethods.Apply, write));
    }

    [Fact]
    public async Task Unset_limits_are_omitted_from_the_resolved_upstream_config()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write(
            """{"Kind":"service-defaults","Name":"web","UpstreamConfig":{"Defaults":{"Limits":{"MaxConnections":0}}}}"""
        );
        await server.CallAsync(ConfigEntryMethods.Apply, write);
        var resolved = await server.CallAsync(
            ConfigEntryMethods.ResolveServiceConfig,
            new ServiceConfigRequest { Name = "web", UpstreamServiceNames = [Named("db", peer: "")] }
        );
        Assert.Contains(
            "\"limits\":{\"MaxConnections\":0}",
            Encoding.UTF8.GetString(GoJson.Encode(resolved, GoJson.Compact)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_client_that_waits_for_one_entry_is_not_woken_by_others()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(ConfigEntryMethods.Apply, Write("""{"Kind":"service-defaults","Name":"a"}"""));
        var seen = await GetAsync(server, "web");
        Assert.Null(seen.Entry);

        var waiting = GetAsync(server, "web", seen.Index);
        await server.CallAsync(ConfigEntryMethods.Apply, Write("""{"Kind":"service-defaults","Name":"b"}"""));
        await server.CallAsync(ConfigEntryMethods.Apply, Write("""{"Kind":"service-defaults","Name":"web"}"""));

        Assert.Equal("web", (await waiting).Entry?.Name);
    }

    [Theory]
    [InlineData("bound-api-gateway", "Permission denied: only writeable by controller")]
    [InlineData("nope", "invalid config entry kind: nope")]
    public async Task Unknown_or_controller_only_kind_is_rejected(string kind, string rejection)
    {
        await using var server = await RunningServer.StartAsync();
        var request = new ConfigEntryRequest(new ConfigEntry(kind, EncodedRecord.Empty), ConfigEntryOp.Upsert);
        var result = await server.TryAsync(ConfigEntryMethods.Apply, request);
        Assert.Equal(rejection, result.Error?.Text);
    }

    [Fact]
    public async Task Permissive_TLS_needs_the_consent_of_the_mesh_entry()
    {
        await using var server = await RunningServer.StartAsync();
        var write = Write("""{"Kind":"service-defaults","Name":"web","MutualTLSMode":"permissive"}""");
        var result = await server.TryAsync(ConfigEntryMethods.Apply, write);
        Assert.Contains("AllowEnablingPermissiveMutualTLS=false", result.Error?.Text, StringComparison.Ordinal);
    }

    /// <summary>Bug: the router, which needs the protocol of a later entry, held back all later entries.</summary>
    [Fact]
    public async Task Bootstrap_entry_that_is_rejected_does_not_hold_back_the_others()
    {
        string[] texts = ["""{"Kind":"service-router","Name":"web"}""", Captured[1]];
        await using var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                BootstrapEntries = [.. texts.Select(static it => Write(it).Entry)],
            }
        );

        await WaitForEntryAsync(server, ConfigEntryKinds.ServiceRouter);
    }

    /// <summary>Bug: the config entry was missing until the next election or reload.</summary>
    [Fact]
    public async Task Bootstrap_entry_is_created_again_after_a_snapshot_restore()
    {
        var write = Write("""{"Kind":"service-defaults","Name":"web"}""");
        await using var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                BootstrapEntries = [write.Entry],
            }
        );
        await WaitForEntryAsync(server, ConfigEntryKinds.ServiceDefaults);
        await server.CallAsync(ConfigEntryMethods.Delete, write);
        using var archive = new MemoryStream(await server.SaveAsync());

        Assert.Null(await server.Snapshots.RestoreAsync(new() { Op = SnapshotOp.Restore }, archive, default));

        await WaitForEntryAsync(server, ConfigEntryKinds.ServiceDefaults);
    }

    private static async Task WaitForEntryAsync(RunningServer server, string kind)
    {
        var query = new ConfigEntryQuery { Kind = kind, Name = "web" };
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while ((await server.CallAsync(ConfigEntryMethods.Get, query)).Entry is null)
        {
            await Task.Delay(20, deadline.Token);
        }
    }

    [Fact]
    public async Task Proxies_in_the_catalog_are_merged_for_clients_that_ask_for_it()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = "n",
                Address = "10.0.0.1",
                Service = new NodeService
                {
                    Kind = ServiceKinds.ConnectProxy,
                    Service = "web-proxy",
                    Port = 1,
                    Proxy = new ConnectProxyConfig { DestinationServiceName = "web" },
                },
            }
        );
        var request = new ServiceSpecificRequest { ServiceName = "web-proxy", MergeCentralConfig = true };
        var before = await server.CallAsync(HealthMethods.ServiceNodes, request);
        Assert.Null(GetConfig(before));

        var waiting = UntilMergedAsync(before.Index);
        await server.CallAsync(
            ConfigEntryMethods.Apply,
            Write("""{"Kind":"service-defaults","Name":"web","Protocol":"http"}""")
        );

        Assert.Equal("http", (await waiting)["protocol"]);
        var plain = await server.CallAsync(HealthMethods.ServiceNodes, request with { MergeCentralConfig = false });
        Assert.Null(GetConfig(plain));

        // As clients do: the index also moves for other entries, such as those that a new leader writes.
        async Task<IReadOnlyDictionary<string, object?>> UntilMergedAsync(ulong index)
        {
            var wait = request with { MinQueryIndex = index, MaxQueryTime = GoDuration.FromSeconds(60) };
            var reply = await server.CallAsync(HealthMethods.ServiceNodes, wait);
            return GetConfig(reply) ?? await UntilMergedAsync(reply.Index);
        }

        static IReadOnlyDictionary<string, object?>? GetConfig(IndexedCheckServiceNodes reply) =>
            Assert.Single(reply.Nodes ?? []).Service?.Proxy.Config;
    }

    private static Task<ConfigEntryResponse> GetAsync(RunningServer server, string name, ulong index = 0) =>
        server.CallAsync(
            ConfigEntryMethods.Get,
            new ConfigEntryQuery
            {
                Kind = ConfigEntryKinds.ServiceDefaults,
                Name = name,
                MinQueryIndex = index,
                MaxQueryTime = GoDuration.FromSeconds(60),
            }
        );

    private static ConfigEntryRequest At(ConfigEntryRequest request, ulong index) =>
        request with
        {
            Entry = request.Entry with { Content = request.Entry.Content.WithIndexes(0, index) },
        };

    private static ConfigEntryRequest Write(string json, string op = ConfigEntryOp.Upsert)
    {
        var text = (ObjectNode)JsonTree.ReadFirst(Encoding.UTF8.GetBytes(json));
        Assert.True(ConfigEntryText.TryReadKind(text, out var kind, out var fault), fault);
        Assert.True(
            ConfigEntryText.TryRead(ConfigEntryKinds.FindWritable(kind)!, text, out var entry, out fault),
            fault
        );
        return new ConfigEntryRequest(entry, op);
    }

    private static PeeredServiceName Named(string service, string peer) =>
        new()
        {
            ServiceName = new ServiceName { Name = service },
            Peer = peer,
        };
}
