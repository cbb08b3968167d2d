using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Praetor.Packages.Tests;

/// <summary>Applications without a local agent, which list the addresses of three real servers.</summary>
public sealed class ServerListTests : IAsyncLifetime
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();
    private AgentProcess[] _servers = [];

    // These addresses exist only in the test's network namespace, so the test cannot change a host's routing rules.
    public async ValueTask InitializeAsync()
    {
        _servers =
        [
            .. Enumerable
                .Range(11, 3)
                .Select(it => new AgentProcess
                {
                    Mode = "-server",
                    Configuration = $$"""
                        node_name = "s{{it}}"
                        data_dir = "{{_directory.FullName}}/{{it}}"
                        bind_addr = "192.0.2.{{it}}"
                        bootstrap_expect = 3
                        retry_join = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]
                        retry_interval = "1s"
                        ports { server = 8300, serf_lan = 8301 }
                        """,
                }),
        ];
        await Task.WhenAll(_servers.Select(it => it.InitializeAsync().AsTask()));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_servers.Select(it => it.DisposeAsync().AsTask()));
        _directory.Delete(recursive: true);
    }

    [Theory]
    [InlineData("KILL")]
    [InlineData("TERM")]
    [InlineData("STOP")]
    [InlineData("isolate")]
    [Trait("Needs", "Time")]
    [Trait("Needs", "Network")]
    [Trait("Needs", "Consul1.9")]
    public async Task No_call_fails_when_the_first_server_is_lost(string fault)
    {
        // Maintenance of the other nodes puts both instances on the server that will be lost.
        await Task.WhenAll(_servers[1..].Select(it => it.Client.Agent.SetNodeMaintenanceAsync(true)));
        await using WebApplication one = await StartAsync("orders"),
            two = await StartAsync("orders");
        await Eventually.TrueAsync(async () => await ListAsync() is [{ Node.Name: "s11" }, { Node.Name: "s11" }]);
        await Task.WhenAll(_servers[1..].Select(it => it.Client.Agent.SetNodeMaintenanceAsync(false)));
        await using var caller = await StartAsync("storefront");
        var http = caller.Services.GetRequiredService<HttpClient>();
        await Eventually.TrueAsync(async () => await http.GetStringAsync("http://orders") is not "");

        var traffic = Traffic.SendAsync(http, "http://orders", 800);
        await (fault is "isolate" ? IsolateAsync(true) : RunAsync($"kill -{fault} {_servers[0].ProcessId}"));
        try
        {
            Assert.Empty(await traffic);
            Assert.Equal(2, (await ListAsync()).Count(it => it.Status == CheckStatus.Passing));

            // The caller follows the catalog again, and does not only use its last list.
            await using var added = await StartAsync("orders");
            await Eventually.TrueAsync(async () => await http.GetStringAsync("http://orders") == added.Urls.Single());
            await added.StopAsync();
        }
        finally
        {
            await (fault is "isolate" ? IsolateAsync(false) : _servers[0].KillAsync());
        }

        await (fault is "isolate" ? default : _servers[0].InitializeAsync());
        await Eventually.TrueAsync(async () =>
            await ListAsync() is [{ Node.Name: not "s11" }, { Node.Name: not "s11" }]
        );
    }

    // The rule for local addresses normally comes first, so it is moved behind the rules that drop packets.
    private static Task IsolateAsync(bool isIsolated)
    {
        var verb = isIsolated ? "add" : "del";
        var (now, before) = isIsolated ? (100, 0) : (0, 100);
        return RunAsync(
            $"""
            ip rule add pref {now} lookup local
            ip rule del pref {before} lookup local
            ip rule {verb} pref 10 from 192.0.2.11 blackhole
            ip rule {verb} pref 10 to 192.0.2.11 blackhole
            """
        );
    }

    private static async Task RunAsync(string script)
    {
        using var shell = Process.Start("sh", ["-ec", script]);
        await shell.WaitForExitAsync();
        Assert.Equal(0, shell.ExitCode);
    }

    private async Task<IReadOnlyList<ServiceEntry>> ListAsync() =>
        (await _servers[2].Client.Health.ListInstancesAsync("orders")).Value;

    private async Task<WebApplication> StartAsync(string name)
    {
        var builder = Applications.Builder(_servers[0]);
        builder.Configuration["Praetor:Address"] = string.Join(',', _servers.Select(it => it.Address));
        builder.AddPraetor(name);
        var app = builder.Build();
        app.MapGet("/", () => app.Urls.Single());
        await app.StartAsync();
        return app;
    }
}
