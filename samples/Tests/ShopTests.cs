using Aspire.Hosting;
using Aspire.Hosting.Testing;
using Praetor.Testing;

namespace Shop.Tests;

public sealed class ShopTests
{
    [Fact]
    public async Task No_request_fails_while_an_instance_stops_under_load()
    {
        await using var agent = await StartAgentAsync();
        using ShopProcess front = new("Storefront", agent.Address),
            staying = new("Orders", agent.Address),
            leaving = new("Orders", agent.Address);
        await QuotesAsync(front, 100, staying);
        await QuotesAsync(front, 100, leaving);

        var stopped = leaving.TerminateAsync();
        await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(async _ =>
                {
                    while (!stopped.IsCompleted)
                    {
                        await front.GetAsync();
                    }

                    Assert.EndsWith($" {staying.Id}", await front.GetAsync());
                })
        );
        await stopped;
    }

    [Fact]
    public async Task No_request_fails_when_one_of_two_instances_is_killed_at_20_requests_a_second()
    {
        await using var agent = await StartAgentAsync();
        using ShopProcess front = new("Storefront", agent.Address),
            staying = new("Orders", agent.Address),
            killed = new("Orders", agent.Address);
        await QuotesAsync(front, 100, staying);
        await QuotesAsync(front, 100, killed);

        // The killed instance stays passing for 15 seconds, and the requests go on for 20 seconds after the kill.
        var requests = new List<Task<string>>();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (requests.Count < 440 && await timer.WaitForNextTickAsync())
        {
            requests.Add(front.GetAsync());
            if (requests.Count == 40)
            {
                killed.Kill();
            }
        }

        Assert.All((await Task.WhenAll(requests))[60..], it => Assert.EndsWith($" {staying.Id}", it));
    }

    // eng/test.sh publishes these programs. Those for .NET 8 contain its runtime.
    [Fact]
    [Trait("Needs", "Published")]
    public async Task Shop_runs_on_dotnet_8_and_with_native_aot()
    {
        await using var agent = await StartAgentAsync();
        using ShopProcess front = new("Storefront", agent.Address, "net8.0"),
            worker = new("Worker", agent.Address, "net8.0"),
            older = new("Orders", agent.Address, "net8.0"),
            native = new("Orders", agent.Address, "native");
        await QuotesAsync(front, 100, native);
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "10");
        await QuotesAsync(front, 90, native);
        await QuotesAsync(front, 90, older);
        await Eventually.TrueAsync(async () => await worker.GetAsync() == "leader");
    }

    [Fact]
    public async Task Shop_serves_while_the_agent_is_killed_and_everything_returns()
    {
        await using var agent = new AgentProcess();
        await agent.InitializeAsync();
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "0");
        using ShopProcess front = new("Storefront", agent.Address),
            orders = new("Orders", agent.Address),
            worker = new("Worker", agent.Address);
        await QuotesAsync(front, 100, orders);
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "10");
        await QuotesAsync(front, 90, orders);
        await Eventually.TrueAsync(async () => await worker.GetAsync() == "leader");

        await agent.KillAsync();
        await Eventually.TrueAsync(async () => await worker.GetAsync() == "standby");
        Assert.StartsWith("90 EUR", await front.GetAsync());

        await agent.InitializeAsync();
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "20");
        await Eventually.TrueAsync(async () => (await agent.Client.Agent.ListServicesAsync()).Value.Count == 3);
        await QuotesAsync(front, 80, orders);
        await Eventually.TrueAsync(async () => await worker.GetAsync() == "leader");
    }

    [Fact]
    public async Task Two_workers_elect_one_leader_and_the_other_takes_over()
    {
        await using var agent = await PraetorTestServer.StartAsync();
        using ShopProcess one = new("Worker", agent.Address),
            two = new("Worker", agent.Address);
        await Eventually.TrueAsync(async () => (await agent.Client.Sessions.ListAsync()).Value.Count == 2);
        await Eventually.TrueAsync(async () => await one.GetAsync() != await two.GetAsync());
        var (leader, other) = await one.GetAsync() == "leader" ? (one, two) : (two, one);
        Assert.Equal("standby", await other.GetAsync());
        await leader.TerminateAsync();
        await Eventually.TrueAsync(async () => await other.GetAsync() == "leader");
    }

    [Fact]
    public async Task Aspire_seeds_a_resource_of_any_name_and_links_the_web_ui()
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.AppHost>([
            "--Logging:LogLevel:Default=None",
        ]);
        var agent = builder.Resources.OfType<Aspire.Hosting.ApplicationModel.PraetorResource>().Single();
        builder.CreateResourceBuilder(agent).WithKeyValue("seed", "1");
        await using var app = await builder.BuildAsync();
        await app.StartAsync().WaitAsync(Eventually.Limit);
        var praetor = await app
            .ResourceNotifications.WaitForResourceHealthyAsync("registry")
            .WaitAsync(Eventually.Limit);
        using var http = app.CreateHttpClient("storefront");
        await Eventually.TrueAsync(async () =>
            (await http.GetStringAsync("/")).StartsWith("95 EUR", StringComparison.Ordinal)
        );
        var ui = Assert.Single(praetor.Snapshot.Urls, it => it.DisplayProperties.DisplayName == "Web UI");
        Assert.Contains("<html", await http.GetStringAsync(ui.Url));
        Assert.Equal("1", await http.GetStringAsync(new Uri(new(ui.Url), "/v1/kv/seed?raw")));
        http.DefaultRequestHeaders.Host = "rebound.example";
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            http.GetStringAsync(new Uri(new(ui.Url), "/v1/catalog/nodes"))
        );
    }

    private static async Task<PraetorTestServer> StartAgentAsync()
    {
        var agent = await PraetorTestServer.StartAsync();
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "0");
        return agent;
    }

    private static Task QuotesAsync(ShopProcess front, int price, ShopProcess orders) =>
        Eventually.TrueAsync(async () => await front.GetAsync() == $"{price} EUR from process {orders.Id}");
}
