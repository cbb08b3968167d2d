using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Proxies;
using Praetor.Model.Transactions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Requests;

/// <summary>A small request must not make a server repeat something large many times.</summary>
public sealed class RepeatedContentTests
{
    private static readonly NodeService Web = new()
    {
        ID = "web",
        Service = "web",
        Tags = [new string('t', 450_000)],
    };
    private static readonly RegisterRequest OnNode = new() { Node = "n", Address = "10.0.0.1" };

    /// <summary>Bug: 128 gets of one key or service returned 60 MB.</summary>
    [Theory]
    [InlineData("keys")]
    [InlineData("records")]
    public async Task Transaction_that_reads_the_same_large_record_many_times_is_rejected(string kind)
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, OnNode);
        var (set, get) =
            kind == "keys"
                ? (Key(KvOp.Set, new byte[450_000]), Key(KvOp.Get, null))
                : (Service(TxnVerb.Set, Web), Service(TxnVerb.Get, new NodeService { ID = "WEB" }));
        var rejection = $"Transaction reads the same {kind} too often";

        Assert.Equal(rejection, await ApplyForErrorAsync(server, [set, .. Enumerable.Repeat(get, 8)]));
        Assert.Null(await ApplyForErrorAsync(server, [set, get, get]));
        Assert.Equal(rejection, await ApplyForErrorAsync(server, [.. Enumerable.Repeat(get, 8)]));
        Assert.Null(await ApplyForErrorAsync(server, [get, get]));
    }

    /// <summary>
    /// Bug: each set of a check was returned with the tags of its service, and so was each get after one set.
    /// </summary>
    [Theory]
    [InlineData(TxnVerb.Set)]
    [InlineData(TxnVerb.Get)]
    public async Task Transaction_that_returns_a_check_with_large_service_tags_many_times_is_rejected(string verb)
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, OnNode with { Service = Web });
        var check = new HealthCheck
        {
            Node = "n",
            CheckID = "c",
            ServiceID = "web",
        };
        var set = new TxnCheckOp { Verb = TxnVerb.Set, Check = check };
        var again = new TxnOp { Check = set with { Verb = verb } };

        var error = await ApplyForErrorAsync(server, [new TxnOp { Check = set }, .. Enumerable.Repeat(again, 8)]);

        Assert.Equal("Transaction reads the same records too often", error);
    }

    /// <summary>
    /// Bug: a service that was an upstream in thousands of datacenters counted once, and was merged into each.
    /// </summary>
    [Theory]
    [InlineData(100)]
    [InlineData(1)]
    public async Task Total_size_of_the_resolved_upstream_settings_is_limited(int services)
    {
        await using var server = await RunningServer.StartAsync();
        var names = Enumerable
            .Range(0, 100)
            .Select(it => new PeeredServiceName { ServiceName = new ServiceName { Name = $"s{it % services}" } });
        var request = new ServiceConfigRequest
        {
            Name = "web",
            UpstreamServiceNames = [.. names],
            MeshGateway = new MeshGatewayConfig { Mode = new string('m', 100_000) },
        };

        var result = await server.TryAsync(ConfigEntryMethods.ResolveServiceConfig, request);

        Assert.Equal("The settings of the upstreams are longer than 4194304 bytes", result.Error?.Text);
    }

    private static TxnOp Key(string verb, byte[]? value) =>
        new()
        {
            KV = new TxnKvOp
            {
                Verb = verb,
                Entry = new DirEntry { Key = "k", Value = value },
            },
        };

    private static TxnOp Service(string verb, NodeService service) =>
        new()
        {
            Service = new TxnServiceOp
            {
                Verb = verb,
                Node = "n",
                Service = service,
            },
        };

    private static async Task<string?> ApplyForErrorAsync(RunningServer server, TxnOp[] operations) =>
        (await server.CallAsync(TxnMethods.Apply, new TxnRequest { Ops = operations })).Errors?.Single().What;
}
