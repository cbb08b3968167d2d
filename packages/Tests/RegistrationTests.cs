using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Praetor.Packages.Tests;

public sealed class RegistrationTests(AgentProcess agent) : ApplicationTests(agent)
{
    // Steeltoe#307 and #14: the names that .NET applications have.
    [Theory]
    [InlineData("ClientManager")]
    [InlineData("order_api")]
    public async Task Registered_name_can_be_called(string name)
    {
        await using var app = await StartAsync(name);
        await RespondsAsync(app, $"http://{name}.service.consul", app);
    }

    // Steeltoe#442; Ocelot#350, #954, #1370. The last is the order of the templates' launchSettings.json.
    [Theory]
    [InlineData("any", "http://*:0")]
    [InlineData("four", "http://0.0.0.0:0")]
    [InlineData("both", "https://127.0.0.1:0;http://127.0.0.1:0")]
    public async Task Bound_address_can_be_called(string name, string urls)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=x", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.Now,
            DateTimeOffset.Now.AddDays(1)
        );
        await using var app = await StartAsync(
            name,
            it =>
            {
                it.Configuration["urls"] = urls;
                it.WebHost.UseKestrelHttpsConfiguration()
                    .ConfigureKestrel(kestrel =>
                        kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = certificate)
                    );
            }
        );
        await RespondsAsync(app, $"http://{name}", app);
    }

    // Steeltoe#540; Ocelot#2311
    [Fact]
    public async Task Configured_address_and_port_win()
    {
        await using var app = await StartAsync(
            "mapped",
            it =>
                (it.Configuration["Praetor:Service:Address"], it.Configuration["Praetor:Service:Port"]) = (
                    "10.1.2.3",
                    "9030"
                )
        );
        await Eventually.TrueAsync(async () => await ResolveAsync(app, "http://mapped") is ["http://10.1.2.3:9030"]);
    }

    [Fact]
    public async Task Two_workers_on_one_host_are_two_instances()
    {
        using IHost first = Worker(),
            second = Worker();
        await Task.WhenAll(first.StartAsync(), second.StartAsync());
        await Eventually.TrueAsync(async () => await CountAsync("worker") == 2);

        IHost Worker()
        {
            var builder = Host.CreateEmptyApplicationBuilder(
                new() { Args = [$"--Praetor:Address={Agent.Address}", $"--Praetor:Token={AgentProcess.RootToken}"] }
            );
            builder.AddPraetor("worker");
            return builder.Build();
        }
    }

    // Ocelot#2117
    [Theory]
    [InlineData("url", "http://localhost")]
    [InlineData("Orders.Api", "localhost")]
    public Task Instance_that_nobody_could_call_does_not_start(string name, string address) =>
        Assert.ThrowsAsync<OptionsValidationException>(() =>
            StartAsync(name, it => it.Configuration["Praetor:Service:Address"] = address)
        );

    [Theory]
    [InlineData("HeartbeatInterval")]
    [InlineData("DrainTime")]
    [InlineData("DeregisterCriticalAfter")]
    public async Task Time_without_a_unit_is_rejected(string key)
    {
        var failure = await Assert.ThrowsAsync<OptionsValidationException>(() =>
            StartAsync("days", it => it.Configuration[$"Praetor:Service:{key}"] = "5")
        );
        Assert.Contains($"Praetor:Service:{key}", failure.Message);
    }

    // spring-cloud-consul#691; containerpilot#225
    [Fact]
    public async Task Removed_instance_returns_as_passing()
    {
        await using var app = await StartAsync(
            "removed",
            it => it.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.3"
        );
        await Agent.Client.Agent.DeregisterServiceAsync($"removed-127.0.0.1-{new Uri(app.Urls.Single()).Port}");
        await Eventually.TrueAsync(async () =>
            (await Agent.Client.Health.ListInstancesAsync("removed")).Value is [var only]
            && only.Status == CheckStatus.Passing
        );
    }

    [Fact]
    public async Task Stopping_instance_leaves_its_successor_registered()
    {
        await using var old = await StartAsync("same", Configure);
        await using var next = await StartAsync("same", Configure);
        await RespondsAsync(next, "http://same", next);
        await old.StopAsync();
        Assert.Contains("same", (await Agent.Client.Agent.ListServicesAsync()).Value);

        static void Configure(IHostApplicationBuilder builder)
        {
            builder.Configuration["Praetor:Service:Id"] = "same";
            builder.Configuration["Praetor:Service:DrainTime"] = "00:00:00";
        }
    }

    [Fact]
    public async Task Runs_of_a_check_that_hangs_do_not_pile_up()
    {
        var (runs, result) = (0, new TaskCompletionSource<HealthCheckResult>());
        await using var gateway = await Gateway.StartAsync(Agent);
        await using var app = await StartAsync(
            "hanging",
            it =>
            {
                it.Configuration["Praetor:Address"] = $"{gateway.Address}";
                it.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:00.1";
                it.Services.AddHealthChecks()
                    .AddAsyncCheck(
                        "db",
                        () =>
                        {
                            Interlocked.Increment(ref runs);
                            return result.Task;
                        }
                    );
            }
        );
        await Eventually.TrueAsync(() => runs >= 3);
        gateway.Fault = _ => Gateway.Respond(200, "");
        await gateway.FaultsAsync(4);
        Assert.Equal(3, runs);
        result.SetResult(HealthCheckResult.Healthy());
        await Eventually.TrueAsync(() => runs > 3);
    }

    [Fact]
    public async Task Instance_deregisters_although_it_cannot_look_for_a_successor()
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = it => it.Method == "GET" ? Gateway.Respond(403, "blocked") : null;
        await using var app = await StartAsync(
            "blind",
            it => it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        await app.StopAsync();
        Assert.DoesNotContain((await Agent.Client.Agent.ListServicesAsync()).Value.Values, it => it.Name == "blind");
    }

    // eng/test.sh gives the loopback interface the network 192.0.2.0/24, in which this host's address is 192.0.2.1.
    [Theory]
    [InlineData("container", "192.0.2.2", "192.0.2.1")]
    [InlineData("host", "192.0.2.1", "")]
    [Trait("Needs", "Network")]
    public async Task Application_beside_its_agent_or_in_a_container_registers_the_right_address(
        string name,
        string agentAddress,
        string expected
    )
    {
        await using var gateway = await Gateway.StartAsync(Agent, agentAddress);
        await using var app = await StartAsync(
            name,
            it => (it.Configuration["urls"], it.Configuration["Praetor:Address"]) = ("http://*:0", $"{gateway.Address}")
        );
        Assert.Equal(expected, (await Agent.Client.Health.ListInstancesAsync(name)).Value.Single().Service.Address);
    }

    // The client reaches the agent although its name has no address, as it does over a connection that is still open.
    /// <summary>Bug: no health check ran, and the instance did not deregister.</summary>
    [Fact]
    public async Task Empty_settings_have_their_defaults()
    {
        await using var app = await StartAsync(
            "placeholders",
            it =>
            {
                it.Configuration["Praetor:Service:Id"] = it.Configuration["Praetor:Service:HealthCheckTag"] = "";
                it.Services.AddHealthChecks().AddCheck("db", () => HealthCheckResult.Degraded());
            }
        );

        await Eventually.TrueAsync(async () =>
            (await Agent.Client.Health.ListInstancesAsync("placeholders")).Value is [var only]
            && only.Service.Id.StartsWith("placeholders-", StringComparison.Ordinal)
            && only.Checks.Any(it => it.Status == CheckStatus.Warning)
        );
    }

    /// <summary>Bug: the sidecar connected to 127.0.0.1, so every call failed.</summary>
    [Fact]
    public async Task Sidecar_connects_to_the_address_on_which_the_application_listens()
    {
        await using var app = await StartAsync(
            "bound",
            it =>
                (it.Configuration["urls"], it.Configuration["Praetor:Service:Sidecar"]) = ("http://127.0.0.2:0", "true")
        );

        var query = new HealthInstancesOptions { Filter = "Service.Proxy.LocalServiceAddress == `127.0.0.2`" };
        await Eventually.TrueAsync(async () =>
            (await Agent.Client.Health.ListInstancesAsync("bound-sidecar-proxy", query)).Value.Count == 1
        );
    }

    /// <summary>Bug: the instance stayed critical until it restarted.</summary>
    [Fact]
    [Trait("Needs", "Time")]
    public async Task Health_checks_run_again_a_minute_after_three_runs_have_hung()
    {
        var (runs, never) = (0, new TaskCompletionSource<HealthCheckResult>());
        await using var app = await StartAsync(
            "recovering",
            it =>
            {
                it.Configuration["Praetor:Service:HeartbeatInterval"] = "00:00:01";
                it.Services.AddHealthChecks()
                    .AddAsyncCheck(
                        "db",
                        () =>
                            Interlocked.Increment(ref runs) <= 3
                                ? never.Task
                                : Task.FromResult(HealthCheckResult.Healthy())
                    );
            }
        );

        await Eventually.TrueAsync(() => runs == 3);
        await Task.Delay(TimeSpan.FromMinutes(1));
        await Eventually.TrueAsync(() => runs > 4);
    }

    [Fact]
    public async Task Application_does_not_guess_its_address_when_the_name_of_the_agent_cannot_be_resolved()
    {
        await using var app = await StartCallerAsync(it =>
        {
            (it.Configuration["urls"], it.Configuration["Praetor:Address"]) = ("http://*:0", "http://agent.invalid");
            it.AddPraetor("unresolved")
                .Services.AddPraetorClient(options =>
                    options.ConfigureHandler = handler => handler.Proxy = new WebProxy(Agent.Address)
                );
        });
        await Eventually.TrueAsync(() =>
            app
                .Services.GetFakeLogCollector()
                .GetSnapshot()
                .Any(it => it.Message.Contains("set Praetor:Service:Address", StringComparison.Ordinal))
        );
        Assert.Equal(0, await CountAsync("unresolved"));
    }
}
