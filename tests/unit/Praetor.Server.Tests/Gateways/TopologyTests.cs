using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Tests.Running;
using Xunit;
using static Praetor.Server.Tests.Running.MeshCalls;

namespace Praetor.Server.Tests.Gateways;

/// <summary>
/// What the proxies of an agent learn about other services and gateways, by calls and by subscriptions.
/// </summary>
public sealed class TopologyTests : IAsyncLifetime
{
    private const string Destination = "'Destination':{'Addresses':['10.9.9.9'],'Port':1}";
    private static readonly NodeService Gateway = new()
    {
        Kind = ServiceKinds.TerminatingGateway,
        Service = "out",
        Port = 1,
    };

    private RunningServer _server = null!; // Set by InitializeAsync.

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartAsync(
            RunningServer.WithMesh with
            {
                Acl = new() { DefaultIntentionPolicy = "deny" },
            }
        );
        await _server.AwaitFirstRoundAsync();
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Upstreams_are_the_services_to_which_any_request_is_allowed()
    {
        foreach (var name in (string[])["web", "denied", "partly", "other"])
        {
            await _server.AddAsync(new() { Service = name });
        }

        await _server.WriteAsync("proxy-defaults", "global", "'Config':{'protocol':'http'}");
        await _server.WriteAsync("service-defaults", "far", Destination);
        await _server.WriteAsync("service-intentions", "*", "'Sources':[{'Name':'web','Action':'allow'}]");
        await _server.WriteAsync("service-intentions", "denied", "'Sources':[{'Name':'*','Action':'deny'}]");
        await _server.WriteAsync(
            "service-intentions",
            "partly",
            "'Sources':[{'Name':'web','Permissions':[{'Action':'allow','HTTP':{'PathExact':'/'}}]}]"
        );

        Assert.Equal("other partly far", await UpstreamsAsync(TopologyMethods.IntentionUpstreams, "web"));
        Assert.Equal("far", await UpstreamsAsync(TopologyMethods.IntentionDestinations, "web"));
        Assert.Equal("", await UpstreamsAsync(TopologyMethods.IntentionUpstreams, "other"));
    }

    [Fact]
    public async Task Blocking_query_for_upstreams_keeps_waiting_after_an_unrelated_intention()
    {
        var request = new ServiceSpecificRequest { ServiceName = "web", MaxQueryTime = GoDuration.FromSeconds(600) };
        await _server.AddAsync(new() { Service = "db" });
        var first = await _server.CallAsync(TopologyMethods.IntentionUpstreams, request);

        var waiting = _server.CallAsync(
            TopologyMethods.IntentionUpstreams,
            request with
            {
                MinQueryIndex = first.Index,
            }
        );
        foreach (var unrelated in (string[])["a", "b", "c"])
        {
            await _server.WriteAsync("service-intentions", unrelated, "'Sources':[{'Name':'other','Action':'allow'}]");
        }

        await _server.WriteAsync("service-intentions", "db", "'Sources':[{'Name':'web','Action':'allow'}]");

        Assert.Equal("db", Assert.Single((await waiting).Services ?? []).Name);
    }

    [Fact]
    public async Task Downstreams_include_clients_of_redirects_and_transparent_proxies_that_an_intention_allows()
    {
        var (caller, transparent) = (BuildProxy("caller"), BuildProxy("free"));
        await _server.AddAsync(
            caller with
            {
                Proxy = caller.Proxy with { Upstreams = [new() { DestinationName = "alias", LocalBindPort = 1 }] },
            }
        );
        await _server.AddAsync(transparent with { Proxy = transparent.Proxy with { Mode = "transparent" } });
        await _server.AddAsync(new() { Service = "free" });
        await _server.WriteAsync("service-resolver", "alias", "'Redirect':{'Service':'db'}");
        await _server.WriteAsync("service-intentions", "db", "'Sources':[{'Name':'free','Action':'allow'}]");

        var db = await _server.CallAsync(TopologyMethods.ServiceTopology, new() { ServiceName = "db" });
        var ofCaller = await _server.CallAsync(TopologyMethods.ServiceTopology, new() { ServiceName = "caller" });

        Assert.Equal(
            "[caller, proxy-registration][free, specific-intention]",
            string.Concat(db.ServiceTopology?.DownstreamSources?.ToList() ?? [])
        );
        Assert.Equal(
            "[alias, routing-config]",
            string.Concat(ofCaller.ServiceTopology?.UpstreamSources?.ToList() ?? [])
        );
    }

    /// <summary>Bug: the local service of the same name was shown as the upstream.</summary>
    [Theory]
    [InlineData("", "", true)]
    [InlineData("dc1", "", true)]
    [InlineData("dc2", "", false)]
    [InlineData("", "east", false)]
    public async Task Upstream_in_another_cluster_is_no_client_of_the_local_service(
        string datacenter,
        string peer,
        bool isClient
    )
    {
        var caller = BuildProxy("caller");
        await _server.AddAsync(
            caller with
            {
                Proxy = caller.Proxy with
                {
                    Upstreams =
                    [
                        new()
                        {
                            DestinationName = "db",
                            Datacenter = datacenter,
                            DestinationPeer = peer,
                            LocalBindPort = 1,
                        },
                    ],
                },
            }
        );

        var db = await _server.CallAsync(TopologyMethods.ServiceTopology, new() { ServiceName = "db" });

        Assert.Equal(isClient, db.ServiceTopology?.DownstreamSources?.Count > 0);
    }

    [Fact]
    public async Task Subscriber_to_mesh_traffic_follows_the_links_and_instances_of_a_terminating_gateway()
    {
        await _server.AddAsync(Gateway);
        await using var events = Subscribe(new() { Topic = SubscriptionTopic.ServiceHealthConnect, Key = "db" });
        Assert.Equal("end", await NextAsync(events));

        await _server.WriteAsync("terminating-gateway", "out", "'Services':[{'Name':'DB'}]");
        Assert.Equal("+out", await NextAsync(events));
        Assert.Single(
            (
                await _server.CallAsync(
                    TopologyMethods.ServiceGateways,
                    new() { ServiceName = "db", ServiceKind = Gateway.Kind }
                )
            ).Nodes
                ?? []
        );
        await _server.AddAsync(Gateway with { ID = "second" });
        Assert.Equal("+second", await NextAsync(events));
        await _server.WriteAsync("terminating-gateway", "out", "'Services':[{'Name':'*'}]");
        Assert.Equal("-out -second", await NextAsync(events));
        await _server.WriteAsync("service-defaults", "db", Destination);
        Assert.Equal("+out +second", await NextAsync(events));
        await _server.WriteAsync("service-defaults", "db");
        Assert.Equal("-out -second", await NextAsync(events));
        await _server.AddAsync(new() { Service = "db" });
        Assert.Equal("+out +second", await NextAsync(events));
        await _server.CallAsync(CatalogMethods.Deregister, new() { Node = "n", ServiceID = "second" });
        Assert.Equal("-second", await NextAsync(events));
    }

    [Fact]
    public async Task Subscribers_to_entries_and_names_get_a_snapshot_and_then_the_changes()
    {
        await _server.WriteAsync("service-defaults", "a");
        await using var all = Subscribe(new() { Topic = SubscriptionTopic.ServiceDefaults, IsWildcard = true });
        await using var one = Subscribe(
            new()
            {
                Topic = SubscriptionTopic.ServiceDefaults,
                Key = "b",
                Index = 1,
            }
        );
        await using var names = Subscribe(new() { Topic = SubscriptionTopic.ServiceList, IsWildcard = true });
        Assert.Equal(
            ["+a", "end", "begin", "end", "+consul", "end"],
            [
                await NextAsync(all),
                await NextAsync(all),
                await NextAsync(one),
                await NextAsync(one),
                await NextAsync(names),
                await NextAsync(names),
            ]
        );

        await _server.CallAsync(ConfigEntryMethods.Delete, new(Entry("service-defaults", "a")));
        await _server.WriteAsync("service-defaults", "b");
        await _server.AddAsync(BuildProxy("web"));
        await _server.AddAsync(new() { Service = "web" });

        Assert.Equal(["-a +b", "+b", "+web"], [await NextAsync(all), await NextAsync(one), await NextAsync(names)]);
    }

    [Fact]
    public async Task Blocking_service_dump_by_kind_returns_when_the_last_instance_changes_its_kind()
    {
        await _server.AddAsync(Gateway);
        var request = new ServiceDumpRequest { ServiceKind = Gateway.Kind, UseServiceKind = true };
        var before = await _server.CallAsync(CatalogMethods.ServiceDump, request);
        var waiting = _server.CallAsync(CatalogMethods.ServiceDump, request with { MinQueryIndex = before.Index });

        await _server.AddAsync(Gateway with { Kind = ServiceKinds.MeshGateway });

        Assert.Single(before.Nodes ?? []);
        Assert.Empty((await waiting.WaitAsync(TimeSpan.FromMinutes(1))).Nodes ?? []);
    }

    /// <summary>Bug: the overview was empty during the first ten seconds of a server.</summary>
    [Fact]
    public async Task First_overview_counts_the_catalog()
    {
        await _server.AddAsync(new() { Service = "db" });

        var overview = await _server.CallAsync(CatalogMethods.Overview, new DCSpecificRequest());

        Assert.Contains(overview.Services ?? [], static it => it.Name == "db");
    }

    [Fact]
    public async Task Manual_virtual_IPv6_address_has_one_owner_in_any_spelling()
    {
        await _server.WriteAsync("service-defaults", "a", "'Protocol':'tcp'");
        await _server.WriteAsync("service-defaults", "b", "'Protocol':'tcp'");
        var request = new ManualVirtualIPsRequest { Service = "a", ManualVIPs = ["fd00::9"] };
        Assert.True((await _server.CallAsync(TopologyMethods.AssignManualVirtualIPs, request)).Found);

        request = request with { Service = "b", ManualVIPs = ["FD00:0::9"] };
        var reply = await _server.CallAsync(TopologyMethods.AssignManualVirtualIPs, request);

        Assert.Equal("a", Assert.Single(reply.UnassignedFrom ?? []).ServiceName.Name);
    }

    private async Task<string> UpstreamsAsync(
        RpcMethod<ServiceSpecificRequest, IndexedServiceList> method,
        string service
    ) =>
        string.Join(
            ' ',
            ((await _server.CallAsync(method, new() { ServiceName = service })).Services ?? []).Select(static it =>
                it.Name
            )
        );

    private IAsyncEnumerator<SubscriptionEvent> Subscribe(SubscribeRequest request) =>
        _server.Subscriptions.SubscribeAsync(request, CancellationToken.None).GetAsyncEnumerator();

    private static async Task<string> NextAsync(IAsyncEnumerator<SubscriptionEvent> events)
    {
        Assert.True(await events.MoveNextAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1)));
        return events.Current switch
        {
            SnapshotBegin => "begin",
            SnapshotEnd => "end",
            InstancesChanged it => FormatChanges(
                it.Changes.Select(static change => (change.Instance.Service?.ID ?? "", change.IsGone))
            ),
            EntriesChanged it => FormatChanges(it.Changes.Select(static change => (change.Entry.Name, change.IsGone))),
            NamesChanged it => FormatChanges(it.Changes),
            var other => $"{other}",
        };

        static string FormatChanges(IEnumerable<(string Name, bool IsGone)> changes) =>
            string.Join(' ', changes.Select(static it => (it.IsGone ? "-" : "+") + it.Name));
    }
}
