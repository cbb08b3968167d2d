using System.Runtime.Loader;
using Praetor.EndToEnd.Processes;
using Praetor.Testing;

namespace Praetor.Packages.Tests;

public sealed class TestServerTests
{
    [Fact]
    public Task Servers_run_side_by_side_and_share_nothing() =>
        Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(async _ =>
                {
                    await using var server = await PraetorTestServer.StartAsync();
                    Assert.True(await server.Client.KeyValue.TryPutAsync(new() { Key = "first" }));
                    Assert.NotEmpty((await server.Client.Sessions.CreateAsync(new())).Id);
                })
        );

    [Fact]
    public async Task Options_are_applied()
    {
        await using var server = await PraetorTestServer.StartAsync(
            new() { EnableAcls = true, Configuration = "datacenter = \"east\"" }
        );
        await server.Client.KeyValue.PutStringAsync("k", "v", new() { Datacenter = "east" });
        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            server.Client.KeyValue.DeleteAsync("k", new() { Token = "" })
        );
    }

    [Fact]
    public async Task Wrong_configuration_is_named()
    {
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            PraetorTestServer.StartAsync(new() { Configuration = "colour = 1" })
        );
        Assert.Contains("colour", failure.Message);
    }

    [Theory]
    [InlineData("server")]
    [InlineData("serf_lan")]
    [InlineData("http")]
    public async Task Port_is_in_use_until_its_server_is_disposed(string use)
    {
        var port = Ports.Free();
        await using (await PraetorTestServer.StartAsync(new() { HttpPort = port }))
        {
            var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
                PraetorTestServer.StartAsync(new() { Configuration = $"ports {{ {use} = {port} }}" })
            );
            // By these words a start knows that it should try other ports.
            Assert.Contains("in use", failure.InnerException?.Message);
        }

        await using var next = await PraetorTestServer.StartAsync(new() { HttpPort = port });
    }

    [Fact]
    public async Task Broken_invariant_in_a_timer_ends_the_server_and_not_the_process()
    {
        var server = await PraetorTestServer.StartAsync();
        var foundation = AssemblyLoadContext
            .All.Single(it => it.Name == "Praetor")
            .LoadFromAssemblyName(new("Praetor.Foundation"));
        var check = foundation
            .GetType("Praetor.Foundation.Invariant")
            ?.GetMethod("Check")
            ?.CreateDelegate<Action<bool, string>>();
        Assert.NotNull(check);

        using var timer = new Timer(_ => check(false, "broken"), null, 0, Timeout.Infinite);

        await Eventually.TrueAsync(() => server.Completion.IsFaulted);
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(async () => await server.DisposeAsync());
        Assert.Equal("broken", failure.InnerException?.Message);
    }

    [Fact]
    public async Task Name_of_a_web_page_is_rejected()
    {
        await using var server = await PraetorTestServer.StartAsync();
        using var http = new HttpClient { DefaultRequestHeaders = { Host = "rebound.example" } };
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() =>
            http.GetStringAsync($"{server.Address}v1/catalog/nodes")
        );
        Assert.NotNull(failure.StatusCode);
    }
}
