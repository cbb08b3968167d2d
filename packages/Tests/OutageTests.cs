using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests;

public sealed class OutageTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    [Fact]
    public async Task Write_that_was_not_sent_goes_to_the_next_agent_but_a_registration_does_not()
    {
        using var client = CreateClient(new($"http://127.0.0.1:{Ports.Free()}"), agent.Address);
        await client.KeyValue.PutStringAsync("failover", "1");
        await Assert.ThrowsAsync<PraetorUnreachableException>(() =>
            client.Agent.RegisterServiceAsync(new() { Name = "local" })
        );
    }

    [Fact]
    public async Task Read_is_repeated_at_the_next_agent_but_a_sent_write_is_not()
    {
        await using var broken = await ServeAsync(Results.Text("No cluster leader", statusCode: 500).ExecuteAsync);
        using var writer = CreateClient(new(broken.Urls.Single()), agent.Address);
        using var reader = CreateClient(new(broken.Urls.Single()), agent.Address);
        await Assert.ThrowsAsync<PraetorNoLeaderException>(() => writer.KeyValue.PutStringAsync("once", "1"));
        Assert.Null((await reader.KeyValue.GetAsync("once")).Value);
        await writer.KeyValue.PutStringAsync("once", "1");
    }

    [Fact]
    public async Task Error_of_one_request_does_not_send_the_client_back_to_a_failed_agent()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = _ => Gateway.Respond(502, "");
        using var client = CreateClient(gateway.Address, agent.Address);
        await client.KeyValue.GetAsync("stays");
        await Assert.ThrowsAsync<PraetorException>(() =>
            client.KeyValue.PutStringAsync("stays", "1", new() { Datacenter = "mars" })
        );
        await client.KeyValue.PutStringAsync("stays", "1");
        await Assert.ThrowsAsync<PraetorException>(() =>
            client.Sessions.CreateAsync(new() { Ttl = TimeSpan.FromDays(2) })
        );
        await client.KeyValue.PutStringAsync("stays", "2");
    }

    [Theory]
    [InlineData("no-leader", true, true)]
    [InlineData("interrupted", true, false)]
    [InlineData("invalid", false, false)]
    [InlineData("from-the-future", false, false)]
    public async Task Error_code_decides_whether_a_write_is_transient_and_goes_to_the_next_agent(
        string code,
        bool isTransient,
        bool isRepeated
    )
    {
        await using var failing = await ServeAsync(it =>
        {
            it.Response.Headers["X-Praetor-Error"] = code;
            return Gateway.Respond(500, "failed")(it);
        });
        using var client = CreateClient(new(failing.Urls.Single()), agent.Address);

        Assert.Equal(isRepeated, await Record.ExceptionAsync(() => client.KeyValue.DeleteAsync("coded")) is null);
        var failure = await Assert.ThrowsAnyAsync<PraetorException>(() =>
            client.KeyValue.DeleteAsync("coded", new() { AgentAddress = new(failing.Urls.Single()) })
        );
        Assert.Equal((code, isTransient), ($"{failure.ErrorCode}", failure.IsTransient));
    }

    [Fact]
    public async Task Timeout_differs_from_cancellation()
    {
        await using var hanging = await ServeAsync(it => Task.Delay(Timeout.Infinite, it.RequestAborted));
        using var client = CreateClient(new Uri(hanging.Urls.Single()));
        await Assert.ThrowsAsync<PraetorUnreachableException>(() =>
            client.KeyValue.GetAsync("k", new() { Timeout = TimeSpan.FromMilliseconds(50) })
        );
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            client.KeyValue.GetAsync("k", new() { Timeout = TimeSpan.MaxValue }, new(canceled: true))
        );
    }

    [Theory]
    [InlineData(200)]
    [InlineData(404)]
    public async Task Page_of_another_program_is_no_empty_list(int status)
    {
        await using var other = await ServeAsync(Results.Text("<html>", statusCode: status).ExecuteAsync);
        using var client = CreateClient(new Uri(other.Urls.Single()));
        await Assert.ThrowsAsync<PraetorUnreachableException>(() => client.KeyValue.ListAsync("k"));
        await Assert.ThrowsAsync<PraetorUnreachableException>(() => client.KeyValue.PutStringAsync("k", "1"));
    }

    [Fact]
    public async Task Page_of_an_error_is_not_read_to_its_end()
    {
        await using var endless = await ServeAsync(async it =>
        {
            it.Response.StatusCode = 502;
            await it.Response.WriteAsync(new string('x', 5000));
            await Gateway.HangAsync(it);
        });
        using var client = CreateClient(new Uri(endless.Urls.Single()));
        var failure = await Assert.ThrowsAsync<PraetorException>(() => client.KeyValue.ListAsync("k"));
        Assert.Equal(HttpStatusCode.BadGateway, failure.StatusCode);
    }

    // consul#10354; Ecwid/consul-api#77
    [Fact]
    public async Task Path_of_the_address_is_kept()
    {
        await using var echo = await ServeAsync(it => it.Response.WriteAsync($"[\"{it.Request.Path}\"]"));
        using var client = CreateClient(new Uri($"{echo.Urls.Single()}/consul"));
        Assert.Equal(["/consul/v1/catalog/datacenters"], (await client.Catalog.ListDatacentersAsync()).Value);
    }

    [Fact]
    public async Task Watch_follows_the_rules_for_indexes()
    {
        var responses = new Queue<object>([
            0UL,
            7UL,
            7UL,
            3UL,
            new PraetorUnreachableException("away"),
            3UL,
            new PraetorDeniedException("no"),
        ]);
        List<ulong> requested = [],
            yielded = [];
        var watch = agent.Client.WatchAsync(
            (_, query, _) =>
            {
                requested.Add(query.WaitIndex);
                var response = responses.Dequeue();
                return response is ulong index
                    ? Task.FromResult(new QueryResult<int>(0, index))
                    : throw (Exception)response;
            }
        );

        await Assert.ThrowsAsync<PraetorDeniedException>(async () =>
        {
            await foreach (var result in watch)
            {
                yielded.Add(result.Index);
            }
        });

        Assert.Equal([0, 1, 7, 7, 3, 0, 3], requested);
        Assert.Equal([0, 7, 3, 3], yielded);
    }

    [Fact]
    public async Task Watch_pauses_longer_after_each_failure()
    {
        var calls = 0;
        var time = Stopwatch.StartNew();
        var watch = agent.Client.WatchAsync(
            (_, _, _) =>
                ++calls > 4
                    ? Task.FromResult(new QueryResult<int>(0, 1))
                    : throw new PraetorUnreachableException("away")
        );
        await watch.FirstAsync();
        // The shortest pauses are 0.1, 0.2, 0.4 and 0.8 s, and a timer may be a tick early. Load only adds to them.
        Assert.InRange(time.Elapsed, TimeSpan.FromSeconds(1.4), TimeSpan.MaxValue);
    }

    [Fact]
    public async Task Default_handlers_of_the_application_do_not_see_calls_to_the_agent()
    {
        var services = new ServiceCollection();
        services.AddPraetorClient(it => it.Addresses.Add(agent.Address));
        services.ConfigureHttpClientDefaults(it =>
            it.AddHttpMessageHandler(() => new Refusing())
                .ConfigureHttpClient(http => http.DefaultRequestHeaders.Add("X-Api-Key", "secret"))
        );
        await using var provider = services.BuildServiceProvider();
        Assert.Empty(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(PraetorClient.Name).DefaultRequestHeaders
        );
        Assert.Single((await provider.GetRequiredService<PraetorClient>().Catalog.ListDatacentersAsync()).Value);
    }

    private static PraetorClient CreateClient(params Uri[] addresses)
    {
        var options = new PraetorClientOptions { Token = AgentProcess.RootToken };
        Array.ForEach(addresses, options.Addresses.Add);
        return new(options);
    }

    private async Task<WebApplication> ServeAsync(RequestDelegate response)
    {
        var app = Applications.Builder(agent).Build();
        app.Run(response);
        await app.StartAsync();
        return app;
    }

    private sealed class Refusing : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => Task.FromResult(new HttpResponseMessage(HttpStatusCode.BadGateway));
    }
}
