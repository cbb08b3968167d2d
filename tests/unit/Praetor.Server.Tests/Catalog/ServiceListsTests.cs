using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class ServiceListsTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const string Nodes = """node_prefix "" { policy = "read" } """;
    private const string Web = """service_prefix "web" { policy = "read" } """;
    private const string Db = """service "db" { policy = "read" } """;

    private RunningServer _server = null!; // Set by InitializeAsync.

    public async ValueTask InitializeAsync()
    {
        var acl = new AclSettings
        {
            Enabled = true,
            DefaultPolicy = "deny",
            InitialManagement = Management,
        };
        _server = await RunningServer.StartAsync(RunningServer.Settings with { Acl = acl });
        await _server.AwaitFirstRoundAsync(Management);
        await RegisterAsync("a", "r1", new() { Service = "web", Tags = ["v1"] });
        await RegisterAsync("b", "r2", new() { Service = "db", Tags = ["v1"] });
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Watchers_with_different_permissions_and_filters_each_get_their_own_list()
    {
        var web = await CreateTokenAsync(await SetPolicyAsync(new() { Name = "web", Rules = Web }));
        var both = await CreateTokenAsync(await SetPolicyAsync(new() { Name = "both", Rules = Web + Db + Nodes }));
        (DCSpecificRequest Request, string List)[] watchers =
        [
            (new() { Token = Management }, "consul: db:v1 web:v1,v2"),
            (new(), ""),
            (new() { Token = web }, "web:v1,v2 (filtered)"),
            (new() { Token = both }, "db:v1 web:v1,v2 (filtered)"),
            (new() { Token = Management, Filter = "v1 in ServiceTags" }, "db:v1 web:v1"),
            (new() { Token = web, Filter = "v1 in ServiceTags" }, "web:v1 (filtered)"),
            (new() { Token = web, Filter = "v2 in ServiceTags" }, "web:v2 (filtered)"),
            (new() { Token = both, NodeMetaFilters = Rack("r1") }, "web:v1 (filtered)"),
            (new() { Token = both, NodeMetaFilters = Rack("r2") }, "db:v1 web:v2 (filtered)"),
            (new() { Token = web, NodeMetaFilters = Rack("r2") }, " (filtered)"),
        ];
        List<Task<IndexedServices>> waiting = [];
        foreach (var (request, _) in watchers.Concat(watchers))
        {
            waiting.Add(ListAsync(request with { MinQueryIndex = (await ListAsync(request)).Index }));
        }

        await RegisterAsync("b", "r2", new() { Service = "web", Tags = ["v2"] });

        Assert.Equal(watchers.Concat(watchers).Select(it => it.List), (await Task.WhenAll(waiting)).Select(Describe));
    }

    [Theory]
    [InlineData("")]
    [InlineData("v1 in ServiceTags")]
    public async Task Tokens_with_the_same_policy_share_a_list_until_the_policy_changes(string filter)
    {
        var policy = await SetPolicyAsync(new() { Name = "p", Rules = Web });
        var first = new DCSpecificRequest { Token = await CreateTokenAsync(policy), Filter = filter };
        var second = first with { Token = await CreateTokenAsync(policy) };
        Assert.Same((await ListAsync(first)).Services, (await ListAsync(second)).Services);

        await SetPolicyAsync(policy with { Rules = Db });

        Assert.Equal("db:v1 (filtered)", Describe(await ListAsync(first)));
    }

    [Fact]
    public async Task Node_change_refreshes_the_cached_filtered_list_but_not_the_unfiltered_list()
    {
        var all = new DCSpecificRequest { Token = Management };
        var inRack = all with { NodeMetaFilters = Rack("r1") };
        var before = await ListAsync(all);
        Assert.Equal("web:v1", Describe(await ListAsync(inRack)));

        await RegisterAsync("b", "r1", service: null);

        Assert.Equal("db:v1 web:v1", Describe(await ListAsync(inRack)));
        Assert.Same(before.Services, (await ListAsync(all)).Services);
    }

    private static string Describe(IndexedServices reply) =>
        string.Join(' ', reply.Services!.Select(static it => $"{it.Key}:{string.Join(',', it.Value!)}"))
        + (reply.ResultsFilteredByAcls ? " (filtered)" : "");

    private static SortedList<string, string> Rack(string name) => new() { ["rack"] = name };

    private Task<IndexedServices> ListAsync(DCSpecificRequest request) =>
        _server.CallAsync(CatalogMethods.ListServices, request);

    private async Task RegisterAsync(string node, string rack, NodeService? service) =>
        await _server.CallAsync(
            CatalogMethods.Register,
            new()
            {
                Token = Management,
                Node = node,
                Address = "10.0.0.1",
                NodeMeta = Rack(rack),
                Service = service,
            }
        );

    private Task<AclPolicy> SetPolicyAsync(AclPolicy policy) =>
        _server.CallAsync(AclMethods.PolicySet, new() { Token = Management, Policy = policy });

    private async Task<string> CreateTokenAsync(AclPolicy policy)
    {
        var token = new AclToken { Policies = [new() { ID = policy.ID }] };
        var request = new AclTokenSetRequest
        {
            Token = Management,
            Create = true,
            AclToken = token,
        };
        return (await _server.CallAsync(AclMethods.TokenSet, request)).SecretID;
    }
}
