using Aspire.Hosting;
using Aspire.Hosting.Testing;
using Praetor.Testing;

namespace Shop.Tests;

public sealed class ShopTests
{
    [Fact]
    public async Task No_request_fails_while_an_instance_stops_under_load()
    {
        await using var agent = await PraetorTestServer.StartAsync();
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
    public async Task Shop_serves_while_the_agent_is_killed_and_everything_returns()
    {
        await using var agent = new AgentProcess();
        await agent.InitializeAsync();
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
        await Eventually.TrueAsync(async () => (await agent.Client.Agent.ListServicesAsync()).Count == 3);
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
    public async Task Aspire_runs_the_shop_and_links_the_console()
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.AppHost>([
            "--Logging:LogLevel:Default=None",
        ]);
        await using var app = await builder.BuildAsync();
        await app.StartAsync().WaitAsync(Eventually.Limit);
        var praetor = await app
            .ResourceNotifications.WaitForResourceHealthyAsync("praetor")
            .WaitAsync(Eventually.Limit);
        using var http = app.CreateHttpClient("storefront");
        await Eventually.TrueAsync(async () =>
            (await http.GetStringAsync("/")).StartsWith("100 EUR", StringComparison.Ordinal)
        );
        var console = Assert.Single(praetor.Snapshot.Urls, it => it.DisplayProperties.DisplayName == "Console");
        Assert.Contains("<html", await http.GetStringAsync(console.Url));
        http.DefaultRequestHeaders.Host = "rebound.example";
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            http.GetStringAsync(new Uri(new(console.Url), "/v1/catalog/nodes"))
        );
    }

    private static Task QuotesAsync(ShopProcess front, int price, ShopProcess orders) =>
        Eventually.TrueAsync(async () => await front.GetAsync() == $"{price} EUR from process {orders.Id}");
}
